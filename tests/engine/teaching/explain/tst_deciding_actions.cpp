// SPDX-License-Identifier: GPL-3.0-or-later
// Replays find the faults that decided an outcome, and a reason names those and no others.
#include "engine/teaching/explain/replays.h"
#include "tests/engine/simulator/verdicts/random_lecture.h"
#include "tests/engine/teaching/explain/told.h"
#include "tests/sample.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestDecidingActions : public QObject {
    Q_OBJECT

    /// The main answer before and after trying.
    static std::pair<QString, QString> reasons(const QString& lines, const QString& name) {
        OwnPlayer run(scriptOf(onFiveServers(lines)));
        run.play();
        const Subject subject = subjectNamed(name);
        const Answer chain = explain(run.own, subject).front();
        return {englishOf(chain, run.own.trace()),
                englishOf(finishSlices(withDecidingActions(run.own, subject, chain)), run.own.trace())};
    }

private slots:
    void anOldFaultThatDecidedIsAdded() {
        const auto [chain, tried] =
            reasons("C1 connect S1; run 1s; cut S4; C1 create /a; run 15s; crash S5; heal all; run 30s", "S3");
        QVERIFY2(chain.startsWith("Why is S3 the leader?") && !chain.contains("cut"), qPrintable(chain));
        QVERIFY2(tried.contains("[cut S4]") && tried.contains("S5 crashed."), qPrintable(tried));
    }

    void aFaultThatDecidedNothingIsDropped() {
        const auto [chain, tried] =
            reasons("C1 connect S1; run 1s; C1 create /a; run 1s; crash S2; run 1s; cut S1; run 15s", "S1");
        QVERIFY2(chain.contains("S2"), qPrintable(chain));
        QVERIFY2(!tried.contains("crashed") && tried.contains("cut"), qPrintable(tried));
    }

    void noCrashOfAGroupIsDropped() {
        const auto [chain, tried] =
            reasons("crash S1; run 1s; crash S2; run 1s; crash S3; run 1s; crash S4; run 12s", "");
        QVERIFY2(tried.contains("S1S2S3S4 have crashed."), qPrintable(tried));
        QCOMPARE(tried, chain);
    }

    void anOutcomeThatNeedsNoFaultKeepsItsReason() {
        const auto [chain, tried] =
            reasons("crash S1; crash S2; crash S3; crash S4; crash S5; run 1s; start all; run 5s", "S5");
        QCOMPARE(tried, chain);
    }

    // Leaving the crash out shifts the random delays, which can turn the race around.
    void anUnrelatedFaultDoesNotDecideARace() {
        for (int seed = 1; seed <= 12; ++seed) {
            const QString lines =
                QString(
                    "servers 5; seed %1; start all; run 1s; C1 connect S1; C2 connect S2; run 1s; crash S3; "
                    "run 1s; C1 create /a; C2 create /a; run 1s")
                    .arg(seed);
            for (const char* client : {"C1", "C2"})
                QVERIFY2(!reasons(lines, client).second.contains("crashed"), qPrintable(lines));
        }
    }

    // Without the wipe, S2 wins only by luck, which the cut shifts.
    void aLuckyReplayMakesNoOtherFaultDecide() {
        const QString tried = reasons(
                                  "servers 3; seed 91004; start all; run 1s; C1 connect S1; C3 connect S1; cut C1-S1; "
                                  "run 15s; crash S3; wipe S3; start S3; run 15s",
                                  "S2")
                                  .second;
        QVERIFY2(tried.contains("[wipe S3]") && !tried.contains("cut"), qPrintable(tried));
    }

    void aRealClientIsNotReplayed() {
        OwnPlayer run(scriptOf(onFiveServers("crash S5; run 1s")));
        QVERIFY(run.play());
        const auto always = [](const Lab&) { return true; };
        QCOMPARE(why::Replays(run.own, 0, always).faults().size(), 1U);
        QVERIFY(run.own
                    .execute(RealOpen{
                        .client = ClientId{201}, .server = ServerId{1}, .address = "127.0.0.1:5", .timeoutMs = 9000})
                    .empty());
        QVERIFY(why::Replays(run.own, 0, always).faults().empty());
    }

    void tryingLeavesTheRunAndTheQuestionAsTheyAre() {
        for (const std::uint64_t seed : tests::seedsToTry(4, 60)) {
            RandomLecture run(seed);
            for (int i = 0; i < 10; ++i) {
                run.act();
                for (const SimTime end = run.own.world().now() + run.pause(); run.own.stepInput(end);) {}
            }
            const std::int64_t step = run.own.step();
            for (const char* name : {"", "S1", "C1", "/a"}) {
                const Answer chain = explain(run.own, subjectNamed(name)).front();
                const Answer tried = finishSlices(withDecidingActions(run.own, subjectNamed(name), chain));
                QVERIFY2(tried.question == chain.question && !tried.facts.empty(), qPrintable(run.place()));
                for (const Fact& fact : tried.facts)
                    QVERIFY(isWellFormed(fact.clause) && fact.event < run.own.trace().size());
            }
            QCOMPARE(run.own.step(), step);
        }
    }
};

QTEST_GUILESS_MAIN(TestDecidingActions)
#include "tst_deciding_actions.moc"
