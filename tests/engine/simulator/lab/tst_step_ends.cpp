// SPDX-License-Identifier: GPL-3.0-or-later
// Where Next rests in the Election and Writes views, and with the step sizes vote, exchange and round.
#include "engine/simulator/lab/step_ends.h"
#include "engine/zookeeper/zab/rules.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;

class TestStepEnds : public QObject {
    Q_OBJECT

    using Events = std::vector<Event>;

    static constexpr auto kElection = "servers 5\nseed 7\nstart all\nrun 1s\n";
    static constexpr auto kSettled = "servers 5\nseed 5\nstart all\nrun until quiet\nC1 connect S1\nrun until quiet\n";

    /// The events of each step through a script.
    static std::vector<Events> stepsOf(const std::string& script, StepSize size) {
        tests::OwnPlayer player(tests::scriptOf(script));
        std::vector<Events> steps;
        while (!player.atEnd()) {
            EventId id = player.own.trace().size();
            if (player.stepForward(size) == Unit::Failed) qFatal("the script has failed");
            Events& step = steps.emplace_back();
            for (; id < player.own.trace().size(); ++id) step.push_back(player.own.trace().at(id));
        }
        return steps;
    }

    static bool isVoteArrival(const Event& e) {
        return e.kind == EventKind::PacketDelivered && e.message == MessageType::Notification;
    }

    /// There are such events, and a step ends with the input of each.
    template <class Predicate>
    static bool restsAtEach(const std::vector<Events>& steps, Predicate matches) {
        int found = 0;
        for (const Events& step : steps) {
            const auto first = std::ranges::find_if(step, matches);
            if (first == step.end()) continue;
            const auto isArrival = [](const Event& e) { return e.kind == EventKind::PacketDelivered; };
            if (first->time != step.back().time || std::any_of(first + 1, step.end(), isArrival)) return false;
            ++found;
        }
        return found > 0;
    }

    static std::vector<std::uint64_t> votesInFlight(const Lab& lab) {
        std::vector<std::uint64_t> votes;
        for (const PacketView& packet : lab.view().packets)
            if (packet.type == MessageType::Notification) votes.push_back(packet.sequence);
        return votes;
    }

private slots:
    void viewsHaveTheirNamesAndSteps() {
        for (const ViewKind kind : kAllViews) QVERIFY(viewNamed(viewName(kind)) == kind);
        QCOMPARE(stepSizeOf(ViewKind::Election), StepSize::OfElection);
        QCOMPARE(stepSizeOf(ViewKind::Writes), StepSize::OfWrites);
        QCOMPARE(stepSizeOf(ViewKind::Logs), StepSize::OfLogs);
        QCOMPARE(stepSizeOf(ViewKind::Tree), StepSize::OfTree);
        QCOMPARE(stepSizeOf(ViewKind::Cap), StepSize::Milestone);
    }

    void aVoteStepDeliversOneVote() { QVERIFY(restsAtEach(stepsOf(kElection, StepSize::Vote), isVoteArrival)); }

    void anExchangeDeliversEveryVoteThatWasInFlight() {
        tests::OwnPlayer player(tests::scriptOf(kElection));
        int exchanges = 0;
        while (!player.atEnd()) {
            const std::vector<std::uint64_t> before = votesInFlight(player.own);
            player.stepForward(StepSize::Exchange);
            if (before.empty()) continue;
            const std::vector<std::uint64_t> after = votesInFlight(player.own);
            QVERIFY(std::ranges::find_first_of(after, before) == after.end());
            ++exchanges;
        }
        QVERIFY2(exchanges >= 2 && exchanges <= 6, QByteArray::number(exchanges));
    }

    void aRoundStepPassesAllVotesAndEndsAtTheDecision() {
        const std::vector<Events> steps = stepsOf(kElection, StepSize::Round);
        const auto hasVotes = [](const Events& step) { return std::ranges::any_of(step, isVoteArrival); };
        QCOMPARE(std::ranges::count_if(steps, hasVotes), 1);
        const Events& round = *std::ranges::find_if(steps, hasVotes);
        QCOMPARE(std::ranges::count(round, EventKind::LeaderElected, &Event::kind), 1);
    }

    void electionRestsAtEachVoteThatIsCountedOrRepliedTo() {
        const auto steps = stepsOf(std::string(kSettled) + "cut S3-S5\ncrash S5\nrun 1s\n", StepSize::OfElection);
        QVERIFY(restsAtEach(steps, [](const Event& e) { return e.kind == EventKind::VoteRecorded; }));
        QVERIFY(restsAtEach(steps, [](const Event& e) { return e.rule == RuleId::NotificationLookingAnswered; }));
    }

    void electionPassesWhatClientsDo() {
        tests::OwnPlayer player(tests::scriptOf(std::string(kSettled) + "C1 create /a\ncrash S5\nrun 5s\n"));
        QVERIFY(player.play());
        const Trace& trace = player.own.trace();
        int ofClients = 0;
        for (EventId id = 0; id < trace.size(); ++id) {
            const Event& e = trace.at(id);
            if (e.kind == EventKind::Command || (!e.actor.isClient() && e.kind != EventKind::Committed)) continue;
            QVERIFY(!stopsStep(StepSize::OfElection, e, trace));
            ofClients += stopsStep(StepSize::Milestone, e, trace) ? 1 : 0;
        }
        QVERIFY(ofClients > 0);
    }

    void writesRestsAtEachAckAndAtALocalRead() {
        const auto steps =
            stepsOf(std::string(kSettled) + "C1 create /a\nrun 1s\nC1 get /a\nrun 1s\n", StepSize::OfWrites);
        QVERIFY(restsAtEach(steps, [](const Event& e) { return e.kind == EventKind::AckCounted; }));
        QVERIFY(restsAtEach(steps, [](const Event& e) { return e.rule == RuleId::AckAlreadyCommitted; }));
        QVERIFY(restsAtEach(steps, [](const Event& e) { return e.rule == RuleId::ReadLocal; }));
    }

    void backRestsWhereNextDid() {
        for (const StepSize size : {StepSize::Vote, StepSize::Round, StepSize::OfElection, StepSize::OfWrites}) {
            tests::OwnPlayer player(
                tests::scriptOf(std::string(kSettled) + "C1 create /a\nrun 1s\ncrash S5\nrun 1s\n"));
            std::vector<std::int64_t> rests{0};
            while (!player.atEnd()) {
                player.stepForward(size);
                rests.push_back(player.own.step());
            }
            while (player.stepBack(size)) QVERIFY(std::ranges::count(rests, player.own.step()) > 0);
            QCOMPARE(player.own.step(), 0);
        }
    }
};

QTEST_APPLESS_MAIN(TestStepEnds)
#include "tst_step_ends.moc"
