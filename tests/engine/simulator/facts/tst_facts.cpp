// SPDX-License-Identifier: GPL-3.0-or-later
// Everything that tells who can commit agrees with the one owner of that fact, and a wrong read fails a check.
#include "engine/simulator/facts/reach.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/clauses.h"
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/sample.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestFacts : public QObject {
    Q_OBJECT

private slots:
    void theViewAndTheOutagesAgreeOnWhoCanCommit() {
        for (const std::uint64_t seed : tests::seedsToTry(10, 120)) {
            RandomLecture run(seed);
            for (int i = 0; i < 30; ++i) {
                run.act();
                for (const SimTime end = run.own.world().now() + run.pause(); run.own.stepInput(end);) {}
                const ClusterView view = run.own.view();
                const ServerId leader = Reach(run.own.world()).workingLeader;
                const bool isInOutage = view.commits.outagesSince({}, view.now).present.has_value();
                QVERIFY2(std::ranges::any_of(view.servers, &ServerView::canCommit) == static_cast<bool>(leader),
                         qPrintable(run.place()));
                QVERIFY2(leader || isInOutage, qPrintable(run.place()));
                // Under traffic, an outage lasts until the first commit.
                QVERIFY2(!leader || !isInOutage || view.traffic.isOn, qPrintable(run.place()));
            }
        }
    }

    void observersMakeNoQuorum() {
        OwnPlayer run(scriptOf("servers 5\nobservers S1 S2\nstart all\nrun 1s\npartition S1 S2 S3 | S4 S5\nrun 30s\n"));
        QVERIFY(run.play());
        for (const ServerView& s : run.own.view().servers) QCOMPARE(s.reachesQuorum, s.id.value > 3);
    }

    void readingAnEventAsAnotherKindFails() {
        Event commit;
        commit.kind = EventKind::Committed;
        QVERIFY(fields::Write{commit}.zxid() == Zxid());
        QVERIFY_THROWS_EXCEPTION(BrokenPromise, fields::Call{commit}.xid());
    }

    void givingASentenceOtherValuesFails() {
        const Zxid write = Zxid::make(1, 4);
        QVERIFY(isWellFormed(clauseOf(ClauseId::Lost, write, ServerId{4})));
        QVERIFY_THROWS_EXCEPTION(BrokenPromise, clauseOf(ClauseId::Lost, ServerId{4}, write));
        QVERIFY_THROWS_EXCEPTION(BrokenPromise, clauseOf(ClauseId::Lost, write));
    }
};

QTEST_GUILESS_MAIN(TestFacts)
#include "tst_facts.moc"
