// SPDX-License-Identifier: GPL-3.0-or-later
// Observations of a real ensemble become views that claim no more than was seen.
#include "engine/real_ensemble/incident/incident_observations.h"
#include "engine/real_ensemble/incident/load_incident.h"
#include "engine/real_ensemble/observed/observed_run.h"

#include <QtTest>

using namespace zab;
using namespace zab::real;

class TestObservedRun : public QObject {
    Q_OBJECT

    static Observation seen(WallTime at, Observed what, MyId server, Certainty certainty = Certainty::Logged) {
        return {.at = at, .what = what, .server = server, .evidence = {certainty}};
    }
    static Observation role(WallTime at, MyId server, ServerState state) {
        Observation observation = seen(at, Observed::Role, server);
        observation.state = state;
        return observation;
    }
    static ObservedRun runOf(ObservedInput input) {
        return {std::move(input), [](const Observation& one) { return std::to_string(one.at); }};
    }
    static ObservedRun runOf(std::vector<Observation> observations) {
        return runOf({ViewSource::Logs, {{0}, {7}, {1001}}, std::move(observations)});
    }
    static Incident recorded(const std::string& folder) {
        return loadIncident({ZAB_SOURCE_DIR "/tests/incidents/" + folder}).incident;
    }
    static ClusterView viewAtTime(const ObservedRun& run, WallTime time) {
        return run.viewAt(run.positionAt(msec(time - run.zero())));
    }

private slots:
    void aServerIsUnknownUntilItIsSeen() {
        const ObservedRun run = runOf({role(1500, 7, ServerState::Leading)});
        const ClusterView view = run.viewAt(1);
        QCOMPARE(view.myIds.name(view.servers[1].id), "S7");
        QCOMPARE(view.servers[1].known.state, Certainty::Logged);
        QCOMPARE(view.servers[0].known.state, Certainty::Unknown);
        QVERIFY(!view.leader);  // it does not serve yet
        QCOMPARE(view.now, msec(500));
    }

    void anInferredCrashStaysInferredInTheViewAndTheTrace() {
        const ObservedRun run =
            runOf({role(0, 0, ServerState::Following), seen(10, Observed::Down, 0, Certainty::Inferred)});
        QCOMPARE(run.viewAt(2).servers[0].life, ServerLife::Down);
        QCOMPARE(run.viewAt(2).servers[0].known.state, Certainty::Inferred);
        const Trace trace = run.traceAt(2);
        QCOMPARE(certaintyOf(trace.at(0), trace), Certainty::Logged);
        QCOMPARE(certaintyOf(trace.at(1), trace), Certainty::Inferred);
    }

    void everyPositionOfALongRunShowsItsOwnState() {
        std::vector<Observation> all;
        all.reserve(1000);
        for (int i = 0; i < 1000; ++i) all.push_back(role(i, 7, static_cast<ServerState>(i % 3)));
        const ObservedRun run = runOf(all);
        for (EventId position = 1; position <= run.size(); ++position)
            QCOMPARE(run.viewAt(position).servers[1].state, static_cast<ServerState>((position - 1) % 3));
        QCOMPARE(run.traceAt(300).size(), 300);
        QCOMPARE(run.traceAt(300).known(), 1000);
    }

    void aServerBeyondTheViewsLimitIsLeftOut() {
        ObservedInput input;
        for (MyId id = 1; id <= 20; ++id) {
            input.servers.push_back({id});
            input.observations.push_back(role(id, id, ServerState::Looking));
        }
        QCOMPARE(std::ssize(runOf(input).viewAt(20).servers), kMaxServers);
    }

    void theOverviewStepsOverVotesAndTheElectionViewStopsAtThem() {
        const ObservedRun run = runOf({role(0, 7, ServerState::Looking), seen(1, Observed::Voted, 7),
                                       seen(2, Observed::HeardVote, 7), role(3, 7, ServerState::Leading)});
        QCOMPARE(run.stepFrom(1, StepSize::Normal, true), 4);
        QCOMPARE(run.stepFrom(4, StepSize::Normal, false), 1);
        QCOMPARE(run.stepFrom(1, StepSize::OfElection, true), 2);
        QCOMPARE(run.stepFrom(4, StepSize::Event, true), 4);
    }

    void aFrozenLeaderStillLeadsWhileTheOthersElectANewOne() {
        const Incident incident = recorded("leader-paused/logs");
        const ObservedRun run = runOf(observationsOf(incident).input);
        const ClusterView view = viewAtTime(run, 1797562035000);
        QCOMPARE(view.leader, ServerId{3});
        QCOMPARE(view.servers[1].life, ServerLife::Frozen);
        QCOMPARE(view.servers[1].state, ServerState::Leading);
        QCOMPARE(view.servers[1].known.state, Certainty::Inferred);
        QCOMPARE(view.servers[2].tally, 2);
        QVERIFY(!view.servers[2].known.hasZxid && !view.servers[2].known.hasTree);
        QCOMPARE(viewAtTime(run, mostTellingTime(incident)).servers[1].life, ServerLife::Frozen);
    }

    void dataDirectoriesAddTheTransactionsAndTheTree() {
        const ObservedRun run = runOf(observationsOf(recorded("leader-paused")).input);
        const ServerView last = run.viewAt(run.size()).servers[0];
        QCOMPARE(last.lastLogged.value, 0x200000042);
        QVERIFY(last.known.hasZxid && last.known.hasTree && last.log.back().isDescribed);
        const ServerView early = viewAtTime(run, 1797562021000).servers[0];
        QVERIFY(early.tree.size() < last.tree.size());
    }

    void aLongIncidentLosesItsMinorEventsFirst() {
        const Incident incident = recorded("leader-paused");
        const auto roles = [](const IncidentObservations& list) {
            return std::ranges::count(list.input.observations, Observed::Role, &Observation::what);
        };
        const IncidentObservations all = observationsOf(incident), few = observationsOf(incident, 70);
        QCOMPARE(few.input.observations.size(), 70);
        QCOMPARE(few.omitted, all.input.observations.size() - 70);
        QCOMPARE(roles(few), roles(all));
    }
};

QTEST_GUILESS_MAIN(TestObservedRun)
#include "tst_observed_run.moc"
