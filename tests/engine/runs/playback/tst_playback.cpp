// SPDX-License-Identifier: GPL-3.0-or-later
// Playback with a clock that the test moves: how fast it plays, where it waits, and where it stops.
#include "engine/runs/playback/playback.h"
#include "engine/simulator/lab/step_topics.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;

namespace {

constexpr const char* kLongElection = "servers 9\nstart all\nrun 10s\n";
constexpr const char* kTwoCaptions = "servers 3\nsay \"0123456789\"\nstart all\nrun 1s\nsay \"two\"\nrun 1s\n";
constexpr const char* kWhoLeads = R"(servers 3
start all
ask "Who leads?"
option "S1" holds leader S1
option "S3" holds leader S3
run 1s
reveal "S3"
run 1s
say "The end"
)";

/// A Playback, and all that it needs.
struct Deck {
    explicit Deck(const std::string& script) {
        branches.open(tests::scriptOf(script));
        branches.answerQuestions([] { return false; });
    }
    /// Lets that much real time pass, in slices of 10 ms. As in the window, the picture of a step moves for a second.
    void pass(int ms) {
        for (int i = 0; i < ms / 10; ++i) {
            nowUs += 10'000;
            if (playback.run()) movedUs = nowUs;
            if (static_cast<double>(nowUs - movedUs) * playback.speed() >= 1e6) playback.endMotion(step());
        }
    }
    /// Puts a second run of the same script beside the shown one.
    void compareWithItself() {
        branches.openBeside(branches.shown().player.script());
        const int second = branches.shownId();
        branches.show(BranchInfo::kLesson, false);
        branches.compare(second);
    }
    const Lab& lab() const { return branches.shown().lab; }
    std::int64_t step() const { return lab().step(); }
    int captions() const { return branches.shown().player.saysDone(); }
    bool isAt(Asking::Stage stage) const {
        const std::optional<Asking> asking = branches.askingOf(branches.shownId());
        return asking && asking->stage == stage;
    }

    Branches branches;
    std::int64_t nowUs = 0, movedUs = 0;
    std::vector<Notice> notices;
    Playback playback{branches, [this] { return nowUs; }, [this](Notice said) { notices.push_back(std::move(said)); }};
};

}  // namespace

class TestPlayback : public QObject {
    Q_OBJECT

private slots:
    void onePressPlaysTheMotionUpToTheNextCaption() {
        Deck deck(kTwoCaptions);
        deck.playback.nextCaption(false);
        deck.playback.playToCaption();
        deck.pass(1000);
        QVERIFY(deck.playback.isPlaying() && deck.captions() == 1 && deck.step() > 1);
        deck.pass(25'000);
        QVERIFY(!deck.playback.isPlaying());
        QCOMPARE(deck.captions(), 2);
        QCOMPARE(deck.lab().world().now().us, 1'000'000);
    }

    void playWaitsForThePictureNoLongerThanThatMoves() {
        const auto secondsTaken = [](bool isPictureStill) {
            Deck deck(kTwoCaptions);
            deck.playback.nextCaption(false);
            for (deck.playback.playToCaption(); deck.playback.isPlaying(); deck.pass(100))
                if (isPictureStill) deck.playback.endMotion(deck.step());
            return deck.nowUs / 1'000'000;
        };
        QVERIFY(secondsTaken(true) + 4 <= secondsTaken(false));
    }

    void playStopsWhereNextDoes() {
        const std::string script = "servers 5\nstart all\nrun 1s\nC1 connect S1\nrun 1s\nC1 create /a\n";
        Deck played(script), stepped(script);
        std::set<std::int64_t> ofPlay, ofNext;
        played.playback.playScript();
        for (played.playback.play(false); played.playback.isPlaying();) {
            played.pass(10);
            ofPlay.insert(played.step());
        }
        for (stepped.playback.playScript(); stepped.step() < played.step();) {
            stepped.playback.stepForward(StepSize::Normal);
            if (stepped.lab().subject().topic != StepTopic::FirstReceived) ofNext.insert(stepped.step());
        }
        QVERIFY(ofPlay == ofNext && ofPlay.size() >= 7);
    }

    void aSecondPressSkipsTheRestOfTheMotion() {
        Deck deck(kTwoCaptions);
        deck.playback.nextCaption(false);
        deck.playback.playToCaption();
        deck.pass(500);
        deck.playback.playToCaption();
        deck.pass(10);
        QVERIFY(!deck.playback.isPlaying());
        QCOMPARE(deck.captions(), 2);
    }

    void showMePlaysPastCaptionsToTheAnswer() {
        std::string script = kWhoLeads;
        Deck deck(script.insert(script.find("run 1s"), "run 5ms\nsay \"On the way\"\n"));
        deck.playback.nextCaption(false);
        deck.branches.answerQuestions([] { return false; });
        deck.playback.next(StepSize::Normal);
        deck.pass(60'000);
        QVERIFY(deck.isAt(Asking::Stage::Revealed) && !deck.playback.isPlaying());
    }

    void theUsersPaceReturnsAfterAGoal() {
        Deck deck("servers 3\nstart all\nrun until leader\nC1 connect S1 timeout 6s\nrun 1s\nC1 crash\n");
        deck.playback.playScript();
        deck.playback.setPacing({Pacing::Mode::Events, 1}, false);
        const auto line = parseLine("run until no session C1", deck.lab().scenario());
        deck.playback.playUntil(std::get<RunUntil>(std::get<Statement>(line).what), "goal",
                                Pacing{Pacing::Mode::VirtualTime, 4});
        deck.pass(1000);
        QVERIFY(deck.playback.isPlaying());
        deck.pass(2000);
        QVERIFY(!deck.playback.isPlaying());
        const SimTime before = deck.lab().world().now();
        deck.playback.play(false);
        deck.pass(600);
        QVERIFY(deck.lab().world().now() - before <= msec(150));
    }

    void playsTwiceAsFarAtTwiceTheRate() {
        const auto stepsAfter = [](int ms, double rate) {
            Deck deck(kLongElection);
            deck.playback.setPacing({Pacing::Mode::Events, rate}, false);
            deck.playback.play(false);
            deck.pass(ms);
            return deck.step();
        };
        QVERIFY(stepsAfter(4000, 4) >= 16 && stepsAfter(4000, 4) > stepsAfter(2000, 4));
        QVERIFY(std::abs(stepsAfter(4000, 4) - stepsAfter(2000, 8)) <= 1);
    }

    void hurriesThroughHeldPacketsAndPausesAtTheVerdict() {
        Deck deck("servers 5\nstart all\nrun 1s\npartition S1 S2 S3 | S4 S5\nrun 30s\nheal all\n");
        deck.playback.playScript();
        deck.playback.play(false);
        deck.pass(15'000);
        QVERIFY(!deck.playback.isPlaying() && deck.lab().subject().verdict != kNoEvent);
        QCOMPARE(std::ranges::count(deck.lab().view().servers, true, &ServerView::serving), 5);
    }

    void aCountdownCanBeWatched() {
        Deck deck("servers 5\nstart all\nrun 1500ms\nfreeze S5\n");
        deck.playback.playScript();
        deck.playback.play(false);
        for (int second = 0; second < 3; ++second) {
            const SimTime before = deck.lab().world().now();
            deck.pass(1000);
            QVERIFY(deck.lab().world().now() > before && !deck.lab().view().countdowns.empty());
        }
        deck.pass(6000);
        QCOMPARE(deck.lab().view().servers[0].state, ServerState::Looking);
    }

    void trafficPlaysOnThroughAFailover() {
        Deck deck("servers 5\nstart all\nrun 1s\ntraffic on\nrun 4s\ncrash S5\n");
        deck.playback.playScript();
        deck.playback.play(false);
        deck.pass(5000);
        QVERIFY(!deck.lab().world().leader() && !deck.playback.flows());
        deck.pass(55'000);
        QVERIFY(deck.playback.isPlaying());
        QVERIFY(deck.playback.subjectOf(deck.branches.shown()).verdict != kNoEvent);
    }

    void noLessonTakesMoreThanThirtyPresses_data() {
        QTest::addColumn<QString>("path");
        for (const QFileInfo& file : QDir(ZAB_SOURCE_DIR "/resources/lessons").entryInfoList({"*.lab"}))
            QTest::newRow(qPrintable(file.baseName())) << file.filePath();
    }
    // Even for someone who presses Next again instead of watching each answer play.
    void noLessonTakesMoreThanThirtyPresses() {
        QFETCH(QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        Deck deck(file.readAll().toStdString());
        const bool goesByCaptions = QFileInfo(path).fileName().startsWith("story-");
        const std::optional<StepSize> size = goesByCaptions ? std::nullopt : std::optional(StepSize::Normal);
        for (int presses = 0; presses < 30; ++presses) deck.playback.next(size);
        QCOMPARE(deck.captions(), deck.branches.shown().player.says());
        const std::int64_t end = deck.step();
        deck.playback.next(StepSize::Normal);
        QCOMPARE(deck.step(), end);
        QVERIFY(english(deck.notices.back().text).find("end of the lesson") != std::string::npos);
    }

    void keepsTimeToScale() {
        Deck deck(kLongElection);
        deck.playback.setPacing({Pacing::Mode::VirtualTime, 0.25}, true);
        deck.playback.play(false);
        deck.pass(2000);
        QCOMPARE(deck.lab().world().now(), msec(500));
    }

    void doesNotMakeUpForAPauseOrAStall() {
        Deck deck(kLongElection);
        deck.playback.setPacing({Pacing::Mode::VirtualTime, 1}, true);
        deck.playback.play(false);
        deck.pass(100);
        deck.playback.pause();
        deck.pass(5000);
        QCOMPARE(deck.lab().world().now(), msec(100));
        deck.playback.play(false);
        deck.pass(100);
        QCOMPARE(deck.lab().world().now(), msec(200));
        deck.nowUs += 5'000'000;
        deck.playback.run();
        QCOMPARE(deck.lab().world().now(), msec(300));
    }

    void waitsAtACaptionForAsLongAsReadingTakes() {
        Deck deck(kTwoCaptions);
        deck.playback.setPacing({.unlimited = true}, true);
        deck.playback.play(false);
        deck.pass(10);
        deck.playback.beginReading(deck.step(), 2600, false);
        deck.pass(2580);
        QVERIFY(deck.playback.isPlaying());
        QCOMPARE(deck.captions(), 1);
        QCOMPARE(deck.lab().world().now(), SimTime());
        deck.pass(30);
        QCOMPARE(deck.captions(), 2);
    }

    void aReadingPauseCanBeEndedOrSwitchedOff() {
        Deck deck(kTwoCaptions);
        deck.playback.setPacing({.unlimited = true}, true);
        deck.playback.play(false);
        deck.pass(100);
        QCOMPARE(deck.captions(), 1);
        deck.playback.showAction();
        deck.pass(10);
        QCOMPARE(deck.captions(), 2);

        Deck hurried(kTwoCaptions);
        hurried.playback.setPacing({.unlimited = true}, false);
        hurried.playback.play(false);
        hurried.pass(10);
        QVERIFY(!hurried.playback.isPlaying());
        QCOMPARE(hurried.lab().world().now(), sec(2));
        QCOMPARE(std::ranges::count(hurried.notices, Notice::Kind::LessonEnded, &Notice::kind), 1);
    }

    void stopsAtAQuestionAndAtItsAnswer() {
        Deck deck(kWhoLeads);
        deck.playback.play(false);
        deck.pass(60'000);
        QVERIFY(!deck.playback.isPlaying() && deck.isAt(Asking::Stage::Open));
        const std::int64_t asked = deck.step();

        deck.playback.next(StepSize::Normal);
        deck.pass(1000);
        QVERIFY(deck.playback.isPlaying() && deck.isAt(Asking::Stage::Playing));
        deck.pass(20'000);
        QVERIFY(!deck.playback.isPlaying() && deck.isAt(Asking::Stage::Revealed));

        deck.playback.stepBack(StepSize::Normal);
        QVERIFY(deck.isAt(Asking::Stage::Open));
        QCOMPARE(deck.step(), asked);
    }

    void nextOnTheWayToAnAnswerSkipsToIt() {
        Deck deck(kWhoLeads);
        deck.playback.nextCaption(false);
        deck.playback.next({});
        deck.pass(500);
        deck.playback.next({});
        QVERIFY(!deck.playback.isPlaying() && deck.isAt(Asking::Stage::Revealed));
    }

    void aFailedExpectationStopsPlayAndSaysWhy() {
        Deck deck("servers 3\nstart all\nrun 1s\nexpect leader S1\nrun 1s\n");
        deck.playback.setPacing({.unlimited = true}, true);
        deck.playback.play(false);
        deck.pass(100);
        QVERIFY(!deck.playback.isPlaying() && !deck.playback.hasFailed());
        QCOMPARE(deck.lab().world().now(), sec(1));
        QCOMPARE(deck.notices.size(), std::size_t{1});
        QCOMPARE(deck.notices.front().kind, Notice::Kind::Stopped);
        QVERIFY(english(deck.notices.front().text).find("S1") != std::string::npos);
    }

    void aFailedRunDoesNotPlayUntilItIsReset() {
        Deck deck(kLongElection);
        deck.playback.play(false);
        deck.pass(1000);
        deck.playback.fail();
        const std::int64_t failedAt = deck.step();
        deck.playback.pause();
        deck.playback.play(false);
        deck.pass(1000);
        QVERIFY(deck.playback.hasFailed() && !deck.playback.isPlaying());
        QCOMPARE(deck.step(), failedAt);

        deck.playback.reset();
        QVERIFY(!deck.playback.hasFailed() && !deck.playback.isPlaying());
        deck.playback.play(false);
        deck.pass(1000);
        QVERIFY(deck.step() > failedAt);
    }

    void twoEqualRunsTakeTheStepsOfOne_data() {
        QTest::addColumn<StepSize>("size");
        QTest::newRow("packet") << StepSize::Packet;
        QTest::newRow("phase") << StepSize::Phase;
        QTest::newRow("key moment") << StepSize::Normal;
    }
    void twoEqualRunsTakeTheStepsOfOne() {
        QFETCH(StepSize, size);
        const auto forward = [size](Deck& deck) { deck.playback.stepForward(size); };
        const auto back = [size](Deck& deck) { deck.playback.stepBack(size); };
        compareMoves({forward, forward, forward, back, forward});
    }

    void twoEqualRunsSeekAndPlayLikeOne() {
        const auto next = [](Deck& deck) { deck.playback.nextCaption(false); };
        const auto play = [](Deck& deck) {
            deck.playback.setPacing({Pacing::Mode::VirtualTime, 0.25}, false);
            deck.playback.play(false);
            deck.pass(1000);
        };
        compareMoves({next, play, next, [](Deck& deck) { deck.playback.previousCaption(); },
                      [](Deck& deck) { deck.playback.seekCaption(2); },
                      [](Deck& deck) { deck.playback.paused().seekTime(msec(100)); },
                      [](Deck& deck) { deck.playback.playScript(); }});
    }

    void aLoopPlaysOnce_data() {
        QTest::addColumn<QString>("faults");
        for (const char* faults : {"fill S5;C1 create /a", "link S3-S4 latency 1s;crash S1;run 3s;fill S5;C1 create /a",
                                   "fsync all dataDir 30s;crash S5"})
            QTest::newRow(faults) << QString(faults).replace(';', '\n');
    }
    void aLoopPlaysOnce() {
        QFETCH(QString, faults);
        const std::string script = "servers 5\nstart all\nrun 1s\nC1 connect S3\nrun 1s\n" + faults.toStdString();
        Deck watched(script), fastest(script);
        fastest.playback.setPacing({.unlimited = true}, false);
        for (Deck* deck : {&watched, &fastest}) {
            deck->playback.playScript();
            // The write has its own result, before the loop begins.
            while ((deck->playback.isPlaying() || deck->step() < 500) && deck->nowUs < 60'000'000) {
                deck->playback.play(false);
                deck->pass(10);
            }
            QVERIFY(!deck->playback.isPlaying() && deck->step() > 500);
        }
        QVERIFY(watched.nowUs > 15'000'000);  // The first attempt has its usual pace.
        QCOMPARE(watched.step(), fastest.step());
        // After the result, there is nothing to skip to.
        watched.playback.play(false);
        watched.pass(1000);
        QVERIFY(watched.step() < fastest.step() + 100);
    }

private:
    /// After each move, both compared runs are where a single one is.
    static void compareMoves(const std::vector<std::function<void(Deck&)>>& moves) {
        Deck one(kTwoCaptions), two(kTwoCaptions);
        two.compareWithItself();
        const SimulatedSource& both = two.playback.simulated();
        QVERIFY(two.branches.both());
        for (const auto& move : moves) {
            const std::int64_t before = one.step();
            move(one);
            move(two);
            QVERIFY(one.step() != before);
            QCOMPARE(two.captions(), one.captions());
            for (const PlayedRun* run : {&both.shown(), &both.other()}) {
                QCOMPARE(run->lab.instant().steps, one.lab().instant().steps);
                QCOMPARE(run->lab.world().now().us, one.lab().world().now().us);
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestPlayback)
#include "tst_playback.moc"
