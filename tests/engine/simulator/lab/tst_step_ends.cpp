// SPDX-License-Identifier: GPL-3.0-or-later
// Where Next stops, what each step is about, and which view shows it.
#include "engine/script/player/played_run.h"
#include "engine/simulator/lab/step_ends.h"
#include "engine/simulator/lab/step_tracker.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;

class TestStepEnds : public QObject {
    Q_OBJECT

    using enum StepTopic;
    using Topics = std::vector<StepTopic>;

    static constexpr auto kClients = "C1 connect S1\nC2 connect S5\nC3 connect S2\nrun 1s\n";

    /// A running ensemble after these lines.
    void open(const std::string& lines, const std::string& setup = "servers 5") {
        m_run = std::make_unique<PlayedRun>(tests::scriptOf(setup + "\nstart all\nrun 1s\n" + lines + "\n"));
        QVERIFY(m_run->player.play());
    }
    const Lab& lab() const { return m_run->lab; }
    const StepSubject& subject() const { return lab().subject(); }
    bool next(StepSize size = StepSize::Normal) { return m_run->player.stepForward(size) != Unit::Quiet; }
    /// The topics of the steps up to the first with `last`, or until Next has nothing left. None stands for a verdict.
    Topics stepTo(std::optional<StepTopic> last) {
        Topics topics;
        while (topics.size() < 60 && (topics.empty() || topics.back() != last) && next())
            topics.push_back(subject().end == lab().step() ? subject().topic : None);
        return topics;
    }
    bool reaches(StepTopic topic) { return std::ranges::count(stepTo(topic), topic) == 1; }
    std::ptrdiff_t inFlight(MessageType type) const {
        return std::ranges::count(lab().view().packets, type, &PacketView::type);
    }
    static std::vector<ActorId> servers(std::initializer_list<int> ids) {
        std::vector<ActorId> actors;
        for (const int id : ids) actors.emplace_back(ServerId{id});
        return actors;
    }

    std::unique_ptr<PlayedRun> m_run;

private slots:
    void viewsHaveTheirNames() {
        for (const ViewKind kind : kAllViews) QVERIFY(viewNamed(viewName(kind)) == kind);
    }

    void aFailoverIsEightStages() {
        open("crash S5");
        QCOMPARE(subject().view, ViewKind::Overview);
        QVERIFY(stepTo(VoteForSelf) == (Topics{Notice, VoteForSelf}));
        QVERIFY(subject().actors == servers({1, 2, 3, 4}));
        QCOMPARE(subject().view, ViewKind::Election);
        QVERIFY(stepTo(Compare) == Topics{Compare});
        QVERIFY(subject().actors == servers({1, 2, 3}) && subject().election.candidate == ServerId{4});
        QVERIFY(stepTo(Serve) == (Topics{Quorum, Wait, NewEpoch, Synchronize, Serve}));
        QCOMPARE(std::ranges::count(lab().view().servers, true, &ServerView::serving), 4);
    }

    void aFailoverTakesAtMostTenSteps_data() {
        QTest::addColumn<QString>("before");
        QTest::newRow("idle") << "";
        QTest::newRow("clients") << kClients;
        QTest::newRow("open write") << kClients + QString("C1 create /a\nrun 7ms\n");
        QTest::newRow("lock") << kClients + QString("C1-C3 lock /l\nrun 1s\n");
        QTest::newRow("traffic") << "traffic on\nrun 6s\n";
    }
    void aFailoverTakesAtMostTenSteps() {
        QFETCH(QString, before);
        for (int seed = 1; seed <= 12; ++seed) {
            open(before.toStdString() + "crash S5 drop-queued", "servers 5\nseed " + std::to_string(seed));
            int steps = 0;
            while (steps < 30 && !lab().world().leader() && next()) ++steps;
            QVERIFY2(lab().world().leader() && steps >= 7 && steps <= 10,
                     qPrintable(QString("seed %1: %2 steps").arg(seed).arg(steps)));
        }
    }

    void withoutAQuorumTheElectionStallsUntilAServerReturns() {
        open("crash S3 S4 S5");
        QVERIFY(stepTo({}) == (Topics{Notice, VoteForSelf, Compare, Stall}) && subject().verdict != kNoEvent);
        QVERIFY(subject().election.isStalled && subject().election.stage == ElectionStage::Quorum);
        m_run->player.execute(StartServers{{ServerId{3}}});
        QVERIFY(reaches(Serve));
        QVERIFY(!subject().election.isStalled && subject().actors == servers({1, 2, 3}));
    }

    void aWinnerThatCrashesCausesASecondAttempt() {
        open("crash S5");
        QVERIFY(reaches(Quorum));
        m_run->player.execute(CrashServer{ServerId{4}});
        QVERIFY(reaches(Wait) && subject().election.candidate == ServerId{4});
        QVERIFY(reaches(Notice));
        QCOMPARE(subject().election.attempt, 2);
        QVERIFY(reaches(Serve) && subject().election.candidate == ServerId{3});
    }

    void aLateServerJoinsWithoutAnElection() {
        open("crash S5\nrun 1s\nstart S5");
        QVERIFY(stepTo(Serve) == (Topics{Join, Synchronize, CatchUp, Serve}));
        QVERIFY(subject().actors == servers({5}) && subject().election.candidate == ServerId{4});
        QVERIFY(!subject().election.hasPassed(ElectionStage::Wait));
    }

    void aThawedLeaderStepsDownAndJoinsTheNewOne() {
        open("freeze S5");
        QVERIFY(reaches(Serve) && subject().election.candidate == ServerId{4});
        QCOMPARE(std::ranges::count(lab().view().servers, ServerState::Leading, &ServerView::state), 2);
        m_run->player.execute(FreezeServer{ServerId{5}, false});
        QVERIFY(reaches(Notice) && subject().actors == servers({5}));
        QVERIFY(reaches(Join) && subject().election.candidate == ServerId{4});
    }

    void anObserverHasNoPartInTheVoting() {
        open("crash S5", "servers 6\nobservers S6");
        for (const StepTopic topic : {Notice, VoteForSelf, Compare, Quorum, Wait})
            QVERIFY(reaches(topic) && !subject().has(ServerId{6}));
        stepTo({});
        QVERIFY(lab().view().servers[5].serving && subject().election.stage == ElectionStage::Serve);
    }

    void aWriteStopsWhereACrashMakesADifference() {
        open(std::string(kClients) + "C1 create /a");
        QVERIFY(stepTo(Proposed) == (Topics{Forwarded, Proposed}));
        QCOMPARE(inFlight(MessageType::Proposal), 4);
        QVERIFY(next());
        QCOMPARE(inFlight(MessageType::Proposal), 3);
        QVERIFY(stepTo(Committed) == (Topics{Received, Acked, Counted, Committed}));
        QCOMPARE(inFlight(MessageType::Commit), 4);
        QVERIFY(next() && subject().actors == servers({1, 2, 3, 4}));
        QVERIFY(stepTo({}) == Topics{Reply});
    }

    void aQuorumThatDoesNotLastIsNoStep() {
        open(std::string(kClients) + "C1 create /a");
        QVERIFY(reaches(FirstReceived));
        const ServerId newest = subject().actors.front().server();
        m_run->player.execute(powerOff(ServerId{5}));
        QVERIFY(stepTo(Quorum) == (Topics{Notice, VoteForSelf, Compare, Quorum}));
        QVERIFY(subject().election.candidate == newest);
    }

    void aSessionEndsBeforeTheWatchOnItsZnodeFires() {
        open(std::string(kClients) + "C1 create /e ephemeral\nrun 1s\nC3 get /e watch\nrun 1s\nC1 crash");
        QVERIFY(reaches(Expiry));
        QVERIFY(stepTo({}) == (Topics{SessionEnd, WatchFired, Notified}));
    }

    void aFailoversVerdictOutlastsTheClientsThatReturn() {
        open(std::string(kClients) + "C1-C3 lock /l\nrun 1s\ntraffic on\nrun 4s\ncrash S5\nrun 15s");
        QVERIFY(lab().steps()->mainSubject().verdict != kNoEvent);
    }

    void aFaultLeavesTheViewAlone() {
        for (const char* fault : {"crash S4", "cut S2-S5\nC1 set /a \"2\"\nrun 1s\nheal all"}) {
            open(std::string(kClients) + "C1 create /a\nrun 1s\n" + fault);
            QCOMPARE(subject().view, ViewKind::Writes);
            stepTo({});
            QCOMPARE(subject().view, ViewKind::Writes);
        }
    }

    void stepsByVoteHandleOneVoteEach() {
        open("crash S5");
        int votes = 0;
        for (EventId id = lab().trace().size(); next(StepSize::Vote);) {
            std::vector<ActorId> counters;
            for (; id < lab().trace().size(); ++id)
                if (lab().trace().at(id).kind == EventKind::VoteRecorded)
                    counters.push_back(lab().trace().at(id).actor);
            if (counters.empty()) continue;
            const StepSubject detail = detailOf(subject(), StepSize::Vote, lab().trace());
            QVERIFY(detail.isDetail && detail.actors == counters);
            ++votes;
        }
        QVERIFY(votes >= 12);
    }

    void backFromAnActionStopsJustBeforeIt() {
        open("run 2500ms");
        const std::int64_t before = lab().step();
        m_run->player.execute(CrashServer{ServerId{2}});
        m_run->player.stepBack(StepSize::Normal);
        QCOMPARE(lab().step(), before);
        QCOMPARE(lab().world().now(), msec(3500));
    }

    void backAndNextShowTheSameSubjects() {
        for (const char* lines :
             {"C1 create /a\nrun 7ms\ncrash S5", "partition S1 S2 S3 | S4 S5", "traffic on\nrun 5s"})
            for (const StepSize size : {StepSize::Vote, StepSize::Round, StepSize::Normal}) {
                open(std::string(kClients) + lines);
                std::vector<std::pair<std::int64_t, StepSubject>> stops;
                while (stops.size() < 20 && next(size)) stops.emplace_back(lab().step(), subject());
                QVERIFY2(stops.size() >= 4, lines);
                for (std::size_t i = stops.size() - 1; i-- > 0;)
                    QVERIFY2(m_run->player.stepBack(size) && stops[i] == std::pair(lab().step(), subject()), lines);
                for (std::size_t i = 1; i < stops.size(); ++i)
                    QVERIFY2(next(size) && stops[i] == std::pair(lab().step(), subject()), lines);
            }
    }
};

QTEST_APPLESS_MAIN(TestStepEnds)
#include "tst_step_ends.moc"
