// SPDX-License-Identifier: GPL-3.0-or-later
// The handout tells what the main window showed, in the same order and with the same numbers.
#include "engine/runs/document/document.h"
#include "tests/sample.h"
#include "tests/ui/widgets/classroom/seen_parts.h"
#include "tests/ui/widgets/lecture/lecture_fixture.h"
#include "ui/features/course/curriculum.h"
#include "ui/features/course/poll.h"
#include "ui/features/export/handout_pages.h"

#include <QTemporaryDir>

using namespace zab;

class TestHandoutAndWindow : public LectureFixture {
    Q_OBJECT

    /// What the window showed when it stopped.
    struct Seen {
        QString caption;
        QStringList options;  ///< Each begins with its number.
        QStringList roles;
    };
    std::vector<Seen> m_seen;

    /// Returns a text such as "S3 leader" for a server's card, and nothing for any other thing.
    static QString roleOn(const ShapeGroup& thing) {
        static const QRegularExpression role("^(LOOKING|FOLLOWING|LEADING|OBSERVING|DOWN|follower|leader|off)$");
        if (!thing.key.startsWith("server ")) return {};
        for (const Shape& shape : thing.shapes)
            if (shape.text.contains(role)) return QString("S%1 %2").arg(thing.target.server.value).arg(shape.text);
        return {};
    }

    void look() {
        Seen& seen = m_seen.emplace_back(Seen{part<CaptionBar>().forClass().caption, {}, {}});
        if (part<Poll>().takesVotes()) seen.options = tests::optionsOn(*m_window);
        for (const ShapeGroup& thing : stage().scene().things) seen.roles << roleOn(thing);
        seen.roles.removeAll(QString());
    }

    std::vector<Picture> handout() {
        const QTemporaryDir folder;
        QFile file(folder.filePath("lecture.lab"));
        m_window->documents().save(file.fileName());
        ZAB_CHECK(fastForwardUntil([&file] { return file.exists(); }) && file.open(QIODevice::ReadOnly));
        ExportedRun run(OpenDocument{1, std::get<Document>(parseDocument(file.readAll().toStdString(), "a.lab"))});
        return handoutPages(lectureOf(run, {}, Prelude::InWords), {}, QPageSize(QPageSize::A4),
                            [](double) { return true; });
    }

    void checkHandout() {
        static const QRegularExpression pageNumber(R"(^\d+ / \d+$)");
        QString printed;
        std::map<qsizetype, QString> roles;  // Each has its place in the printed text.
        for (const Picture& page : handout())
            for (const ShapeGroup& thing : page.groups) {
                if (const QString role = roleOn(thing); !role.isEmpty()) roles[printed.size()] = role;
                for (const Shape& shape : thing.shapes)
                    if (!shape.text.contains(pageNumber)) printed += tests::squeezed(shape.text);
            }
        qsizetype place = 0, pictures = 0;
        for (const Seen& seen : m_seen) {
            const qsizetype previous = std::exchange(place, printed.indexOf(tests::squeezed(seen.caption), place));
            QVERIFY2(place >= 0, qPrintable(seen.caption));
            std::map<QString, QString> pictured;  // The last picture before a caption is its own.
            for (const auto& [at, role] : roles)
                if (previous <= at && at < place) pictured[role.section(' ', 0, 0)] = role;
            if (!pictured.empty()) {  // A routine result is only a line.
                ++pictures;
                for (const QString& role : seen.roles) QCOMPARE(pictured[role.section(' ', 0, 0)], role);
            }
            place += tests::squeezed(seen.caption).size();
            QString options;
            for (const QString& option : seen.options) options += '(' + option.left(1) + ')' + option.mid(1);
            QCOMPARE(printed.mid(place, options.size()), options);
        }
        QCOMPARE_GT(2 * pictures, std::ssize(m_seen));
    }

private slots:
    void cleanup() {
        dropWindow();
        m_seen.clear();
    }

    void aLessonHasItsCaptionsAndOptions_data() {
        QTest::addColumn<QString>("path");
        for (const CourseLesson& lesson : tests::sampleOf(courseLessons(), 7))
            QTest::addRow("%d", lesson.number) << lesson.path;
    }
    void aLessonHasItsCaptionsAndOptions() {
        QFETCH(QString, path);
        makeWindow();
        playAtFullSpeed();
        QVERIFY(m_window->documents().open(path));
        trigger("present");
        while (progress().beat < progress().beats && !QTest::currentTestFailed()) {
            const int before = progress().beat;
            press(Qt::Key_PageDown);
            if (progress().beat != before) look();
        }
        QVERIFY(std::ranges::any_of(m_seen, [](const Seen& seen) { return !seen.options.isEmpty(); }));
        checkHandout();
    }

    void aSandboxHasItsAnswers() {
        openSandbox();
        const auto playToAnswer = [this] {
            trigger("run.play");
            look();
        };
        click("write");
        look();
        for (const int server : {5, 4, 3}) {
            clickPower(server);
            playToAnswer();
        }
        checkHandout();
    }
};

QTEST_MAIN(TestHandoutAndWindow)
#include "tst_handout_and_window.moc"
