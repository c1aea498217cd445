// SPDX-License-Identifier: GPL-3.0-or-later
// What a caption names is drawn, and gets room first, in the view that ZabLab chooses. With ZAB_PICTURES=FOLDER, each
// screen with a fault is saved.
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/sample.h"
#include "tests/ui/views/audit/subjects.h"
#include "tests/ui/widgets/questions/path_window.h"
#include "ui/features/course/guide.h"
#include "ui/features/course/skills.h"
#include "ui/widgets/files/share_codes.h"

using namespace zab;

class TestSubjects : public PathWindow {
    Q_OBJECT

    void look(const QString& where) {
        rest();
        if (!stage().isVisible()) return;
        ++m_captions;
        const tests::SubjectRules rules(
            stage().scene(), view(), caption(),
            poll().takesVotes() ? poll().question()->evidence.spots : std::vector<Evidence::Spot>());
        const QStringList faults = rules.namedButNotDrawn() + rules.roomGivenAway();
        const QString name = QString("%1-%2-step%3").arg(m_place, where).arg(view().step);
        if (faults.isEmpty() || std::exchange(m_lastFault, name) == name) return;
        qWarning("%s in %s: %s, under \"%s\"", qPrintable(name), shell().mode.layout().view.c_str(),
                 qPrintable(faults.join("; ")), qPrintable(caption()));
        ++m_faults;
        if (const QString folder = qEnvironmentVariable("ZAB_PICTURES"); !folder.isEmpty()) {
            m_window->setUpdatesEnabled(true);
            m_window->grab().save(folder + '/' + name + ".png");
            m_window->setUpdatesEnabled(false);
        }
    }
    void lookAtEachCaption(const QString& where) {
        for (int beat = -1; beat != progress().beat; shell().bench.client.nextBeat(), rest()) {
            beat = progress().beat;
            look(where);
            if (beat == progress().beats) return;
        }
    }
    void follow(const QString& link) {
        QVERIFY(part<ShareCodes>().open('#' + link));
        rest();
    }
    void give(const std::string& line) {
        const auto parsed = parseLine(line, m_window->client().scenario());
        if (const auto* statement = std::get_if<Statement>(&parsed)) m_window->client().runAtOnce(*statement);
    }

    QString m_place, m_lastFault;
    int m_captions = 0, m_faults = 0;

private slots:
    void initTestCase_data() {
        QTest::addColumn<QString>("place");
        QTest::addColumn<QSize>("size");
        const auto add = [](const char* place, QSize size) { QTest::newRow(place) << place << size; };
        add("laptop", {1366, 768});
        add("presenting", {1366, 768});
        add("upright", {375, 553});
        add("sideways", {667, 331});
    }
    void init() {
        const QFETCH_GLOBAL(QString, place);
        const QFETCH_GLOBAL(QSize, size);
        useFreshSettings();
        m_place = place;
        m_captions = m_faults = 0;
        WindowFixture::makeWindow(size);
        playAtFullSpeed();
        trigger("sandbox.open");
        if (place == u"presenting") {
            trigger("present");
            m_window->showNormal();  // The test's screen is smaller than a projector's.
            m_window->resize(size);
        }
        stage().setAnimated(false);
        m_window->setUpdatesEnabled(false);  // Painting would take most of the time.
    }
    void cleanup() {
        dropWindow();
        QVERIFY(m_captions > 0);
        QVERIFY2(m_faults == 0, qPrintable(QString("%1 of %2 captions; repeat with: ZAB_ALL=1 ./lab test tst_subjects")
                                               .arg(m_faults)
                                               .arg(m_captions)));
    }

    void lessonsAndStories() {
        QFileInfoList files;
        for (const char* folder : {"lessons", "questions"})
            files << QDir(QString(ZAB_SOURCE_DIR "/resources/") + folder).entryInfoList({"*.lab"});
        for (const QFileInfo& file : tests::sampleOf(files, 8)) {
            QVERIFY(shell().documents.open(file.filePath()));
            rest();
            lookAtEachCaption(file.baseName());
        }
    }

    void claims() {
        for (const GuideEntry& claim : tests::sampleOf(guideClaims(), 10)) {
            const QString id = QString::fromUtf8(claim.id);
            follow("guide=" + id);
            if (button("guess0")) click("guess0");
            else press(Qt::Key_PageDown);
            lookAtEachCaption(id);
        }
    }

    void problems() {
        for (const Skill skill : allSkills())
            for (const std::uint64_t seed : tests::seedsToTry(1, 5)) {
                const QString id = QString::fromUtf8(skillId(skill));
                follow(QString("problem=%1&seed=%2").arg(id).arg(seed));
                lookAtEachCaption(id + QString::number(seed));
            }
    }

    /// A challenge's picture has to show every client, because any of them may have to be moved.
    void challenges() {
        for (int number = 1; number <= std::ssize(courseChallenges()); ++number) {
            follow(QString("challenge=%1").arg(number));
            look(QString("challenge%1").arg(number));
            for (const ClientView& client : view().clients)
                QVERIFY2(stage().scene().find({.kind = HitKind::Client, .client = client.id}) || !client.alive,
                         qPrintable(QString("challenge %1 has no C%2").arg(number).arg(client.id.value)));
        }
    }

    void sandboxes() {
        for (const std::uint64_t seed : tests::seedsToTry(4, 24)) {
            tests::Improvisation lecturer(seed, 3 + 2 * static_cast<int>(seed % 3));
            m_window->documents().open(tests::scriptOf(lecturer.opening()));
            m_window->client().playScript();
            rest();
            if (seed % 4 == 0) give("traffic on");
            for (int act = 0; act < 4; ++act) {
                give(lecturer.act(view().leader));
                for (int press = 0; press < 8; ++press) {
                    look(QString("seed%1").arg(seed));
                    action("run.next").trigger();
                }
                rest();
            }
        }
    }
};

QTEST_MAIN(TestSubjects)
#include "tst_subjects.moc"
