// SPDX-License-Identifier: GPL-3.0-or-later
// Every frame that the window shows is a true moment of the run. With ZAB_PICTURES=FOLDER, the first frame with each
// kind of fault is written there.
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/sample.h"
#include "tests/ui/widgets/stage/film_fixture.h"
#include "tests/ui/widgets/stage/frame_rules.h"
#include "tests/ui/widgets/stage/told_events.h"
#include "ui/drawing/paint/picture.h"
#include "ui/drawing/paint/stage_painter.h"

using namespace zab;

class TestFrames : public FilmFixture {
    Q_OBJECT

    void judgeFrame() {
        const TraceFeed& feed = m_window->feed();
        const qsizetype known = m_rules.faults.size();
        const StageScene& shown = picture();
        // In a comparison, the caption names a difference, and no event.
        const EventId told =
            progress().comparison ? kNoEvent : m_told.eventOf(captionOfClass()).value_or(feed.trace().size());
        m_rules.see({shown, StageViewAccess::of(stage()).scene, view(), feed.trace(), captionOfClass(), told,
                     feed.movement().flows});
        if (m_rules.faults.size() == known || !qEnvironmentVariableIsSet("ZAB_PICTURES")) return;
        StagePainter painter;
        const QString name = QString::fromUtf8(QTest::currentDataTag()).replace(u'/', u'-');
        imageOf(pictureOf(shown, Theme::light()), 1, painter)
            .save(QStringLiteral("%1/%2-step%3.png").arg(qEnvironmentVariable("ZAB_PICTURES"), name).arg(view().step));
    }
    void judge(int limitMs) {
        film(limitMs, [this] { judgeFrame(); });
        // A step that follows another too quickly has no motion to judge.
        if (!stage().isMoving()) AnimationTimer::skip(std::chrono::milliseconds(300));
    }
    void expectNoFault(const QString& repeatBy) {
        for (const QString& kind : m_rules.faults.keys())
            qWarning("%s (%s)", qPrintable(kind), qPrintable(m_rules.faults[kind]));
        QVERIFY2(m_rules.faults.isEmpty(), qPrintable("repeat with: " + repeatBy + " ./lab test tst_frames"));
    }

    tests::FrameRules m_rules;
    tests::ToldEvents m_told;
    int m_landings = 0;

private slots:
    void init() {
        makeFilmedWindow();
        m_rules = {};
        m_told = {};
        connect(&m_window->feed(), &TraceFeed::batchArrived, this,
                [this] { m_told.noteBatch(m_window->feed(), StepSize::Normal, caption()); });
    }
    void cleanup() {
        m_landings += m_rules.landings;
        dropWindow();
    }
    void cleanupTestCase() const {
        QVERIFY(m_landings > 0 || qEnvironmentVariableIsSet("ZAB_SEED") || qEnvironmentVariableIsSet("ZAB_LAB"));
    }

    void aShippedScriptPlaysTruly_data() {
        QTest::addColumn<QString>("path");
        QStringList paths;
        for (const char* folder : {"lessons", "questions", "claims", "scenarios", "exhibits"})
            for (const QFileInfo& file : QDir(QString(ZAB_SOURCE_DIR "/resources/") + folder).entryInfoList({"*.lab"}))
                paths << folder + ('/' + file.fileName());
        std::vector<QString> chosen = tests::sampleOf(paths, 40);
        const QString onQueues = paths.filter("one-queue-each").front();
        if (std::ranges::count(chosen, onQueues) == 0) chosen.push_back(onQueues);
        if (qEnvironmentVariableIsSet("ZAB_LAB")) chosen = {qEnvironmentVariable("ZAB_LAB")};
        for (const QString& path : chosen) QTest::newRow(qPrintable(path)) << path;
    }
    void aShippedScriptPlaysTruly() {
        constexpr int kLongestMs = 240'000;
        QFETCH(QString, path);
        if (qEnvironmentVariableIsSet("ZAB_SEED")) return;
        QFile file(QDir(ZAB_SOURCE_DIR "/resources").filePath(path));
        QVERIFY(file.open(QIODevice::ReadOnly));
        open(file.readAll().toStdString());
        m_window->client().nextBeat();
        judge(kLongestMs);
        // Next and Play take turns, so that both meet every kind of step.
        const int endMs = m_nowMs + kLongestMs;
        for (int press = 0; progress().beat < progress().beats && m_nowMs < endMs; ++press) {
            if (press % 8 == 7) m_window->client().ask(Play{true});
            else action("run.next").trigger();
            judge(endMs - m_nowMs);
        }
        expectNoFault("ZAB_LAB=" + path);
    }

    /// A reader has to be able to follow these without their captions. Each names the part of its run that is filmed.
    void aSceneForReadersPlaysTruly_data() {
        QTest::addColumn<QString>("path");
        for (const QFileInfo& file : QDir(ZAB_SOURCE_DIR "/tests/ui/widgets/stage/scenes").entryInfoList({"*.lab"}))
            QTest::newRow(qPrintable(file.baseName())) << file.filePath();
    }
    void aSceneForReadersPlaysTruly() {
        QFETCH(QString, path);
        if (qEnvironmentVariableIsSet("ZAB_SEED") || qEnvironmentVariableIsSet("ZAB_LAB")) return;
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString script = QString::fromUtf8(file.readAll());
        const QRegularExpressionMatch part = QRegularExpression(R"(# film: ([\d.]+)s\.\.([\d.]*))").match(script);
        QVERIFY(part.hasMatch());
        const auto timeOf = [&part](int group) { return SimTime{qRound64(part.captured(group).toDouble() * 1e6)}; };
        openPlayed(script.toStdString());
        const SimTime end = part.captured(2).isEmpty() ? view().now : timeOf(2);
        action("present").trigger();
        m_window->showNormal();  // The test's screen is smaller than a projector's.
        m_window->resize(1366, 768);
        m_window->client().ask(SeekToTime{timeOf(1)});
        nextFrame();
        AnimationTimer::skip(std::chrono::minutes(1));
        nextFrame();
        m_rules.skipTo(view());
        for (const int endMs = m_nowMs + 240'000; view().now < end && m_nowMs < endMs;) {
            if (!progress().playing) m_window->client().play();
            judge(1000);
        }
        QVERIFY(view().now >= end && m_rules.landings > 0);
        expectNoFault({});
    }

    void aRandomSandboxPlaysTruly_data() {
        QTest::addColumn<qulonglong>("seed");
        for (const qulonglong seed : tests::seedsToTry(7, 140)) QTest::addRow("seed%llu", seed) << seed;
    }
    void aRandomSandboxPlaysTruly() {
        constexpr std::array kViews{"", "writes", "overview", "election", "all", "tree", "logs", "locks", ""};
        constexpr int kOfActionMs = 12'000;
        QFETCH(qulonglong, seed);
        if (qEnvironmentVariableIsSet("ZAB_LAB")) return;
        tests::Improvisation lecturer(seed, 3 + 2 * static_cast<int>(seed % 2));
        openPlayed(lecturer.opening());
        if (const std::string name = kViews.at(seed % kViews.size()); !name.empty()) shell().show(name);
        if (seed % 4 == 0) give("traffic on");
        if (seed % 5 == 2) give("link S1-S" + std::to_string(view().leader.value) + " latency 300ms");
        judge(kOfActionMs);
        for (int act = 0; act < 5; ++act) {
            if (act == 0) give("C1 set /a \"one\"");
            give(act == 0 ? "C2 set /a \"two\"" : lecturer.act(view().leader));
            judge(kOfActionMs);
            for (int press = 0; press < 3; ++press) {
                action("run.next").trigger();
                judge(kOfActionMs);
            }
            m_window->client().play();
            judge(kOfActionMs);
            m_window->client().pause();
            judge(kOfActionMs);
        }
        expectNoFault(QStringLiteral("ZAB_SEED=%1").arg(seed));
    }
};

QTEST_MAIN(TestFrames)
#include "tst_frames.moc"
