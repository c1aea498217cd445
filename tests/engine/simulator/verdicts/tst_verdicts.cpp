// SPDX-License-Identifier: GPL-3.0-or-later
// Verdicts and countdowns in random runs. With -v1, each action and verdict is printed.
#include "tests/engine/simulator/verdicts/clause_check.h"
#include "tests/engine/simulator/verdicts/clause_english.h"
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/sample.h"

#include <QtTest>

#include <set>

using namespace zab;
using namespace zab::tests;

namespace {

void tell(const RandomLecture& run, const QString& text) {
    if (QCoreApplication::arguments().contains("-v1")) qInfo("%s: %s", qPrintable(run.place()), qPrintable(text));
}

struct VerdictAudit {
    QStringList faults;
    std::map<ClauseId, int> seen;
    int verdicts = 0;

    void watch(std::uint64_t seed) {
        RandomLecture run(seed);
        m_unjudged.clear();
        m_events = run.own.trace().size();
        for (int i = 0; i < 30; ++i) {
            const EventId action = run.own.trace().size();
            m_unjudged[action] = QString::fromStdString(run.act());
            tell(run, "> " + m_unjudged[action]);
            look(run);
            if (run.random.below(3) == 0) playOut(run);
            for (const SimTime end = run.own.world().now() + run.pause(); run.own.stepInput(end);) look(run);
        }
        playOut(run);
    }

private:
    void look(const RandomLecture& run) {
        const Trace& trace = run.own.trace();
        const Verdict* verdict = trace.verdictAt(trace.size() - 1);
        if (std::exchange(m_events, trace.size()) == trace.size() || !verdict) return;
        ++verdicts;
        QStringList sentences;
        for (const Clause& clause : verdict->clauses) {
            ++seen[clause.id];
            sentences << wholeEnglishOf(clause);
            if (sentences.last().contains(QRegularExpression("%|\\blab\\b")) ||
                !ClauseCheck::isTrueInExperiment(run.own, clause, verdict->actions.front()))
                faults << run.place() + ": false: " + sentences.last();
        }
        tell(run, sentences.join(' '));
        if (sentences.size() > 2 || sentences.join(' ').count(". ") > 1) faults << run.place() + ": too long";
        for (const EventId action : verdict->actions) m_unjudged.erase(action);
    }

    void playOut(RandomLecture& run) {
        const bool waited = run.own.awaitsVerdict();
        for (const SimTime end = run.own.world().now() + sec(170); run.own.awaitsVerdict() && run.own.stepInput(end);)
            look(run);
        const Verdict* last = run.own.trace().verdictAt(run.own.trace().size() - 1);
        if (run.own.awaitsVerdict() || (waited && !(last && last->isResult)))
            faults << run.place() + ": no last verdict";
        for (const auto& [action, line] : std::exchange(m_unjudged, {}))
            faults << run.place() + ": no verdict for " + line;
    }

    std::map<EventId, QString> m_unjudged;
    EventId m_events = 0;
};

bool fulfills(const Event& e, const Countdown& countdown, const World& world) {
    using Kind = Countdown::Kind;
    if (countdown.kind == Kind::SessionExpires) {
        const Client& client = world.clients()[static_cast<std::size_t>(countdown.owner.client().value - 1)]->client;
        return e.kind == EventKind::SessionExpired && e.actor == countdown.peer &&
               fields::Session{e}.session() == client.lastSession();
    }
    if (e.actor != countdown.owner) return false;
    switch (countdown.kind) {
        case Kind::GivesUpOnLeader: return e.rule == RuleId::LeaderReadTimeout && e.peer == countdown.peer;
        case Kind::StepsDown: return e.kind == EventKind::QuorumLost;
        case Kind::StopsWaiting: return e.rule == RuleId::JoinTimeout;
        default:
            return (e.rule == RuleId::ClientHeardNothing || e.rule == RuleId::ClientConnectTimesOut) &&
                   e.peer == countdown.peer;
    }
}

/// When it really happens if nothing is done; kNever if that is not soon after its deadline.
SimTime timeOf(const Countdown& countdown, const Lab& lab) {
    World world = lab.world();
    Trace trace;
    for (EventId id = 0; world.nextDue() <= countdown.deadline + sec(3);)
        for (world.fireNext(trace); id < trace.size(); ++id)
            if (fulfills(trace.at(id), countdown, lab.world())) return world.now();
    return kNever;
}

std::vector<Verdict> verdictsIn(const Trace& trace) {
    std::vector<Verdict> all;
    for (const Verdict* v = trace.lastVerdict(trace.size()); v; v = trace.lastVerdict(v->event)) all.push_back(*v);
    return all;
}

}  // namespace

class TestVerdicts : public QObject {
    Q_OBJECT

private slots:
    void everyActionGetsATrueVerdict() {
        VerdictAudit audit;
        std::vector<std::uint64_t> seeds = tests::seedsToTry(20, 60);
        if (seeds.size() > 1) seeds.push_back(10012);  // A write that was never proposed outlives its experiment.
        for (const std::uint64_t seed : seeds) audit.watch(seed);
        const std::size_t kinds = audit.seen.size();
        const int vague = audit.seen[ClauseId::StillOpen] + audit.seen[ClauseId::StillNoLeader];
        qInfo("%d verdicts, %d without a reason, %zu kinds of clause", audit.verdicts, vague, kinds);
        for (const QString& fault : audit.faults) qWarning("%s", qPrintable(fault));
        QVERIFY(audit.faults.isEmpty());
        QVERIFY(seeds.size() < 60 || (kinds >= 65 && vague * 100 < audit.verdicts));
    }

    void theCheckRefutes() {
        const RandomLecture run(2);
        const Zxid write = Zxid::make(1, 4);
        for (const Clause& clause :
             {clauseOf(ClauseId::Lost, write, ServerId{5}), clauseOf(ClauseId::LacksAcks, write, 2, 3),
              clauseOf(ClauseId::TookOver, ServerId{4}, ServerId{5}), clauseOf(ClauseId::Expired, ClientId{1}, 0)})
            QVERIFY2(!ClauseCheck(run.own, 0, clause).isTrue(), qPrintable(englishOf(clause)));
    }

    void theCheckRefutesWhatWasNeverAtStake() {
        using enum ClauseId;
        OwnPlayer run(scriptOf("servers 3\nstart all\nrun 1s\nC1 connect\nC1 create /a\nrun 1s\nC1 close\nrun 1s\n"));
        QVERIFY(run.play());
        const ClientId client{1};
        const std::string path = "/a";
        std::vector<Clause> wrong{clauseOf(StillLeads, ServerId{1}), clauseOf(NoSessionCanExpire),
                                  clauseOf(ZnodeCannotChange, path), clauseOf(ZnodeIsMissing, path, ServerId{3}),
                                  clauseOf(CallbackWaited, client, path, sec(1))};
        for (const ClauseId id : {SessionIsAlive, OldSessionIsAlive, OldSessionLost, CuratorGaveUp})
            wrong.push_back(clauseOf(id, client));
        for (const ClauseId id : {KeptPlace, WatchIsOpen, WatchLate, WatchSpentOnReturn, CallbackWaits})
            wrong.push_back(clauseOf(id, client, path));
        for (const Clause& clause : wrong)
            QVERIFY2(!ClauseCheck::isTrueInExperiment(run.own, clause), qPrintable(englishOf(clause)));
    }

    void areTheSameAfterGoingBack() {
        RandomLecture run(8);
        Lab& lab = run.own;
        std::vector<std::tuple<std::int64_t, std::vector<Verdict>, bool>> stops;
        for (int i = 0; i < 30; ++i) {
            run.act();
            for (const SimTime end = lab.world().now() + run.pause(); lab.stepInput(end);) {}
            stops.emplace_back(lab.step(), verdictsIn(lab.trace()), lab.awaitsVerdict());
        }
        for (int i = 0; i < 30; ++i) {
            const auto& [step, verdicts, awaits] = stops[static_cast<std::size_t>(run.random.below(30))];
            lab.seek(step);
            QVERIFY(verdictsIn(lab.trace()) == verdicts);
            QCOMPARE(lab.awaitsVerdict(), awaits);
        }
        const RandomLecture fresh(8);
        lab.seek(fresh.own.step());
        lab.forgetFuture();
        for (int i = 0; i < 1000; ++i) lab.stepInput();
        QVERIFY(verdictsIn(lab.trace()) == verdictsIn(fresh.own.trace()));
    }

    void countdownsAppear_data() {
        QTest::addColumn<QString>("actions");
        QTest::addColumn<QString>("owners");
        QTest::newRow("healthy") << "run 5s"
                                 << "";
        QTest::newRow("harmless cut") << "cut S1-S2"
                                      << "";
        QTest::newRow("crashed leader") << "crash S5"
                                        << "";
        QTest::newRow("frozen leader") << "freeze S5"
                                       << "S1 S2 S3 S4";
        QTest::newRow("minority") << "partition S1 S2 S3 | S4 S5"
                                  << "S1 S2 S3 S5";
        QTest::newRow("stuck write") << "partition S1 S2 S3 | S4 S5\nC1 create /a\nrun 50ms"
                                     << "C1 S1 S2 S3 S5";
        QTest::newRow("healed in time") << "cut S5\nrun 1s\nheal all"
                                        << "";
        QTest::newRow("healed, but TCP retries too late") << "cut S1\nrun 8s\nheal all"
                                                          << "S1";
        QTest::newRow("slow clock") << "clock S1 50%\ncut S1"
                                    << "S1";
        QTest::newRow("crashed client") << "C1 crash"
                                        << "C1";
        QTest::newRow("client cut off") << "cut C1"
                                        << "C1 C1";
        QTest::newRow("no leader, no expiry") << "C1 crash\ncrash S3\ncrash S4\ncrash S5\nrun 1s"
                                              << "";
        QTest::newRow("initLimit") << "crash S5\nrun 100ms\ncrash S1\ncrash S2\ncrash S3\nrun 5s\nC1 crash"
                                   << "S4";
    }
    void countdownsAppear() {
        QFETCH(QString, actions);
        OwnPlayer run(
            scriptOf("servers 5\nstart all\nrun 1s\nC1 connect S4\nrun 100ms\n" + actions.toStdString() + "\n"));
        QVERIFY(run.play());
        QStringList owners;
        for (const Countdown& countdown : run.own.view().countdowns) {
            owners << QString::fromStdString(zab::toString(countdown.owner));
            QCOMPARE(timeOf(countdown, run.own).us, countdown.deadline.us);
        }
        owners.sort();
        QTEST(owners.join(' '), "owners");
    }

    void countdownsComeTrue() {
        int count = 0, wrong = 0;
        std::vector<std::uint64_t> seeds = tests::seedsToTry(60, 60);
        // After a heal, a follower's ACK and its report of a session are still held up.
        if (seeds.size() > 1) seeds.insert(seeds.end(), {328, 40028});
        // A dropped packet has broken the only follower's connection, and the CLOSE is still in flight.
        if (seeds.size() > 1) seeds.push_back(578457865);
        for (const std::uint64_t seed : seeds) {
            RandomLecture run(seed);
            for (int i = 0; i < 20; ++i) {
                tell(run, "> " + QString::fromStdString(run.act()));
                for (const SimTime end = run.own.world().now() + run.pause(); run.own.stepInput(end);) {}
                for (const Countdown& c : countdownsOf(run.own.world())) {
                    ++count;
                    QVERIFY(c.start <= run.own.world().now() && run.own.world().now() < c.deadline);
                    const SimTime time = timeOf(c, run.own);
                    if (time == c.deadline) continue;
                    ++wrong;
                    qWarning() << run.place() << "kind" << static_cast<int>(c.kind) << "of"
                               << zab::toString(c.owner).c_str() << "is due at" << c.deadline.us / 1000
                               << "and comes at" << (time == kNever ? -1 : time.us / 1000);
                }
            }
        }
        qInfo("%d countdowns", count);
        QCOMPARE(wrong, 0);
    }

    void aReplacedLeaderIsNotTheLeader() {
        for (const std::string fault : {"freeze S5", "clock S5 50%\ncut S5"}) {
            OwnPlayer run(scriptOf("servers 5\nstart all\nrun 1s\n" + fault + "\n"));
            QVERIFY(run.play());
            QList<int> leaders{run.own.view().leader.value};
            while (run.own.stepInput(sec(13))) {
                const ClusterView view = run.own.view();
                if (view.leader.value != leaders.last()) leaders << view.leader.value;
                QVERIFY(view.leader.value != 5 || view.servers[3].state != ServerState::Leading);
            }
            QCOMPARE(leaders, QList<int>({5, 0, 4}));
        }
    }
};

QTEST_GUILESS_MAIN(TestVerdicts)
#include "tst_verdicts.moc"
