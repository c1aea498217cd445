// SPDX-License-Identifier: GPL-3.0-or-later
// Play at 1× in the window, on the test clock: how long each caption and each action takes, and which views Auto shows.
#include "tests/engine/teaching/badges/improvisation.h"
#include "tests/sample.h"
#include "tests/ui/widgets/stage/film_fixture.h"
#include "ui/words/narration/reading_time.h"

using namespace zab;

class TestCaptionTimes : public FilmFixture {
    Q_OBJECT

    struct Caption {
        QString text;
        int ms = 0;
    };
    struct Showing {
        std::vector<Caption> captions;  ///< without the last one, which stays
        std::vector<ViewKind> views;
        int ms = 0;  ///< until the last caption came on
    };

    /// Plays up to the next pause or the limit. The caption that is there at first has been read, unless it is new.
    Showing play(int limitMs) {
        const QString known = captionOfClass();
        m_window->client().play();
        Showing showing;
        const int startMs = m_nowMs;
        Caption shown{known, readingTimeMs(known)};
        bool isFirst = true;
        film(limitMs, [&] {
            shown.ms += kFrameMs;
            if (showing.views.empty() || showing.views.back() != stage().kinds().front())
                showing.views.push_back(stage().kinds().front());
            if (captionOfClass() == shown.text) return;
            const Caption before = std::exchange(shown, {captionOfClass()});
            if (!std::exchange(isFirst, false)) showing.captions.push_back(before);
            showing.ms = m_nowMs - startMs;
        });
        return showing;
    }

    /// A caption may come on and go off anywhere within a frame.
    static QString firstTooShort(const Showing& showing) {
        for (const Caption& one : showing.captions)
            if (!one.text.isEmpty() && one.ms + kFrameMs < readingTimeMs(one.text))
                return QStringLiteral("'%1' stays for %2 ms").arg(one.text).arg(one.ms);
        return {};
    }

    static constexpr const char* kSandbox =
        "servers 5\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\nC1 create /a\nrun 1s\n";

private slots:
    void init() { makeFilmedWindow(); }
    void cleanup() { dropWindow(); }

    void aCaptionsTimeFollowsItsWordsInBothLanguages() {
        QCOMPARE(readingTimeMs("S5 crashed."), 1500);
        QCOMPARE(readingTimeMs("S1, S2, S3, and S4 logged 1.3 and sent an ACK."), 3 * 100 + 8 * 200);
        QCOMPARE(readingTimeMs("S1、S2 把 1.3 记入日志，并且向它们的 leader 发送了 ACK。"), 100 + 4 * 200 + 14 * 120);
    }

    void noCaptionOfALessonIsTooShort_data() {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("language");
        QFileInfoList files;
        for (const char* folder : {"lessons", "scenarios"})
            files << QDir(QString(ZAB_SOURCE_DIR "/resources/") + folder).entryInfoList({"*.lab"});
        bool isChinese = false;
        for (const QFileInfo& file : tests::sampleOf(files, 12))
            QTest::newRow(qPrintable(file.baseName()))
                << file.filePath() << ((isChinese = !isChinese) ? "zh_CN" : "en");
    }
    void noCaptionOfALessonIsTooShort() {
        QFETCH(QString, path);
        QFETCH(QString, language);
        m_look.setLanguage(language);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        open(file.readAll().toStdString());
        m_window->client().nextBeat();
        film(10'000, [] {});
        for (int plays = 0; progress().beat < progress().beats; ++plays) {
            QVERIFY(plays < 100);
            QCOMPARE(firstTooShort(play(600'000)), QString());
        }
    }

    void noCaptionOfARandomSandboxIsTooShort() {
        for (const std::uint64_t seed : tests::seedsToTry(4, 120)) {
            tests::Improvisation lecturer(seed, 3 + 2 * static_cast<int>(seed % 3));
            dropWindow();
            makeFilmedWindow();
            stage().setAnimated(seed % 3 != 0);  // Captions get their time with Reduce motion too.
            openPlayed(lecturer.opening());
            if (seed % 4 == 0) give("traffic on");
            for (int act = 0; act < 6; ++act) {
                give(lecturer.act(view().leader));
                const QString fault = firstTooShort(play(30'000));
                QVERIFY2(fault.isEmpty(),
                         qPrintable(QStringLiteral("%1; repeat with: ZAB_SEED=%2 ./lab test tst_caption_times")
                                        .arg(fault)
                                        .arg(seed)));
                m_window->client().pause();
                film(10'000, [] {});
            }
        }
    }

    void anActionHasFewCaptionsAndOneView_data() {
        QTest::addColumn<QString>("setUp");
        QTest::addColumn<QString>("line");
        QTest::addColumn<int>("captions");
        QTest::addColumn<int>("leastSeconds");
        QTest::addColumn<int>("mostSeconds");
        const QString locked = "C1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\n";
        QTest::newRow("write") << "" << "C1 set /a \"x\"" << 5 << 8 << 10;
        QTest::newRow("create") << "" << "C1 create /b" << 5 << 8 << 10;
        QTest::newRow("read") << "" << "C1 get /a" << 2 << 2 << 4;
        QTest::newRow("watch") << "" << "C2 get /a watch" << 2 << 2 << 4;
        QTest::newRow("watched write") << "C2 get /a watch\nrun 1s\n" << "C1 set /a \"x\"" << 6 << 8 << 14;
        QTest::newRow("watched child") << "C2 children /a watch\nrun 1s\n" << "C1 create /a/b" << 6 << 8 << 14;
        QTest::newRow("write after a lock") << locked << "C1 set /a \"x\"" << 5 << 8 << 10;
        QTest::newRow("new waiter") << "C1 lock /l\nrun 1s\n" << "C2 lock /l" << 2 << 2 << 12;
        QTest::newRow("release") << locked << "C1 release /l" << 3 << 5 << 8;
    }
    void anActionHasFewCaptionsAndOneView() {
        QFETCH(QString, setUp);
        QFETCH(QString, line);
        QFETCH(int, captions);
        QFETCH(int, leastSeconds);
        QFETCH(int, mostSeconds);
        openPlayed(kSandbox + setUp.toStdString());
        give(line.toStdString());
        const Showing showing = play(30'000);
        QVERIFY(!progress().playing);
        QCOMPARE(firstTooShort(showing), QString());
        QCOMPARE(std::ssize(showing.captions), captions);
        QCOMPARE(showing.views.size(), 1U);
        QCOMPARE(showing.ms, std::clamp(showing.ms, 1000 * leastSeconds, 1000 * mostSeconds));
    }

    void anElectionTakesTwentyToTwentyFiveSeconds() {
        openPlayed(kSandbox);
        give("crash S5");
        const Showing showing = play(60'000);
        QCOMPARE(firstTooShort(showing), QString());
        QCOMPARE(showing.ms, std::clamp(showing.ms, 20'000, 25'000));
    }

    void underTrafficAnElectionCanBeFollowed() {
        openPlayed("servers 5\nstart all\nrun 1s\ntraffic on\nrun 5s\n");
        const SimTime start = view().now;
        play(20'000);
        const auto hops = (view().now - start).us / view().traffic.delay.us;
        QCOMPARE(hops, std::clamp<std::int64_t>(hops, 10, 33));
        give("crash S5");
        int votingMs = 0;
        film(40'000, [&] {
            const auto isTally = [](const ShapeGroup& thing) { return thing.target.kind == HitKind::Tally; };
            if (std::ranges::any_of(picture().things, isTally)) votingMs += kFrameMs;
        });
        // The votes stay for their four captions, which take about ten seconds, depending on the moment of the crash.
        QVERIFY(votingMs >= 9'000);
        QVERIFY(view().leader && progress().playing);
    }

    void aPauseShowsTheStepsOwnCaption() {
        openPlayed(kSandbox);
        give("C1 set /a \"x\"");
        play(800);
        QVERIFY(captionOfClass().startsWith("C1"));
        m_window->client().pause();
        film(5000, [] {});
        QCOMPARE(captionOfClass(), "S1 forwarded the request to the leader, S5.");
    }

    void aLessonsCaptionDoesNotOutlastARepair() {
        open(
            "servers 3\nstart all\nrun 1s\nC1 connect S3\nrun 1s\ncut S1-S3\nsay \"S1 is cut off.\"\nheal all\n"
            "C1 create /a\nrun until quiet\nask \"Is it there?\"\noption \"Yes\" holds znode /a on S3\n"
            "option \"No\" holds otherwise\nrun 1s\nreveal \"It is.\"\n");
        m_window->client().nextBeat();
        film(5000, [] {});
        QCOMPARE(captionOfClass(), "S1 is cut off.");
        m_window->client().play();
        int framesOfWrite = 0;
        film(60'000, [&] {
            if (!std::ranges::any_of(picture().things, isMessageThing)) return;
            ++framesOfWrite;
            QVERIFY(captionOfClass() != "S1 is cut off.");
        });
        QVERIFY(framesOfWrite > 0);
    }

    void aKeyThatSkipsTheLastMotionDoesNotPassItsCaption() {
        open(
            "servers 3\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nsay \"a\"\nC1 get /\nrun until quiet\nsay \"b\"\nsay \"c\"\n");
        m_window->client().nextBeat();
        film(5000, [] {});
        m_window->client().ask(Play{true});
        do nextFrame();
        while (progress().playing);
        QVERIFY(captionOfClass() != "b");
        action("run.next").trigger();
        film(5000, [] {});
        QCOMPARE(captionOfClass(), "b");
    }
};

QTEST_MAIN(TestCaptionTimes)
#include "tst_caption_times.moc"
