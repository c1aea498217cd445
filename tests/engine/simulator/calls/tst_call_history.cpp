// SPDX-License-Identifier: GPL-3.0-or-later
// The clients' history and its verdict: small cases from lectures, and random runs against a judge that tries every
// order.
#include "engine/simulator/calls/history_verdict.h"
#include "engine/simulator/calls/one_child.h"
#include "tests/engine/script_of.h"
#include "tests/engine/simulator/calls/every_order.h"
#include "tests/engine/simulator/calls/random_calls.h"
#include "tests/sample.h"

#include <QtTest>

using namespace zab;

class TestCallHistory : public QObject {
    Q_OBJECT

    using Kind = HistoryVerdict::Kind;
    using Cause = HistoryVerdict::Cause;
    using Indexes = std::vector<std::size_t>;

    struct Judged {
        explicit Judged(const Lab& lab)
            : history(callHistoryOf(lab.trace())), verdict(verdictOn(history, lab.trace(), lab.view().variants)) {}
        CallHistory history;
        HistoryVerdict verdict;
    };

    static Lab labAfter(const std::string& text) {
        const Script script = tests::scriptOf(text);
        Lab lab(script.scenario);
        bool hasFailed = false;
        for (const Statement& statement : script.statements) carryOut(statement, lab, hasFailed);
        return lab;
    }
    /// S3 leads, C1 uses it, and C2 uses S1. The price is 10.
    static Lab shopAfter(const std::string& lines) {
        return labAfter(
            "servers 3\nstart all\nrun 1s\nC1 connect S3\nC2 connect S1\nC3 connect S2\nrun 1s\n"
            "C1 create /price \"10\"\nrun 1s\n" +
            lines);
    }
    static constexpr const char* kSlowWrite = "link S1-S3 latency 400ms\nC1 set /price \"20\"\nrun 50ms\n";

    static QByteArray repeat(std::uint64_t seed) {
        return QStringLiteral("repeat with: ZAB_SEED=%1 ./lab test tst_call_history").arg(seed).toUtf8();
    }
    /// Returns what is wrong with the verdict, or nothing.
    static QString faultOf(const CallHistory& history, const HistoryVerdict& verdict) {
        const tests::EveryOrder judge(history);
        if (verdict.kind == Kind::NotChecked) return "it is not checked";
        if (judge.explains(judge.replies()) != (verdict.kind == Kind::Linearizable)) return "the verdict is wrong";
        if (verdict.kind == Kind::Linearizable) return judge.isValid(verdict.order) ? "" : "the order explains nothing";
        const std::set conflict(verdict.conflict.begin(), verdict.conflict.end());
        if (judge.explains(conflict)) return "an order explains the conflict";
        for (const std::size_t call : conflict) {
            std::set<std::size_t> fewer = conflict;
            fewer.erase(call);
            if (!judge.explains(fewer)) return "the conflict has a reply too many";
        }
        return verdict.cause < Cause::UncommittedRead ? "" : "a correct ensemble has broken its promises";
    }

private slots:
    void aStaleReadAfterTheReplyIsAConflict() {
        const Judged run(shopAfter(std::string(kSlowWrite) + "C2 get /price\nrun 50ms\n"));
        QCOMPARE(run.verdict.kind, Kind::NotLinearizable);
        QCOMPARE(run.verdict.conflict, Indexes({1, 2}));
        QCOMPARE(run.verdict.witness, 1);
        QCOMPARE(run.verdict.cause, Cause::ServerBehind);
        QCOMPARE(run.history.calls[2].ops.front().result.value, "10");
        QVERIFY(run.history.calls[2].saw == run.history.calls[0].zxid);
        QVERIFY(run.history.calls[2].missed == run.history.calls[1].zxid);
    }

    void aStaleReadIsNoConflictUntilSomebodyHasSeenTheWrite() {
        const std::string unanswered = "delay C1 by 100ms\nlink S1-S3 latency 400ms\nC1 set /price \"20\"\nrun 130ms\n";
        const Judged unseen(shopAfter(unanswered + "C2 get /price\nrun 20ms\n"));
        QVERIFY(unseen.history.calls.back().missed != Zxid());
        QCOMPARE(unseen.verdict.kind, Kind::Linearizable);
        const Judged seen(shopAfter(unanswered + "C3 get /price\nrun 20ms\nC2 get /price\nrun 20ms\n"));
        QCOMPARE(seen.verdict.kind, Kind::NotLinearizable);
        QCOMPARE(seen.verdict.witness, 2);
    }

    void aConflictHasTheWriteRatherThanACorrectRead() {
        const Judged run(shopAfter(std::string(kSlowWrite) + "C3 get /price\nrun 20ms\nC2 get /price\nrun 20ms\n"
                                                             "C2 sync /price\nC2 get /price\nrun 2s\n"));
        QCOMPARE(run.verdict.conflict, Indexes({1, 3}));
    }

    void aSyncHelpsUnlessItsLeaderIsReplaced() {
        const std::string read = "C2 sync /price\nC2 get /price\nrun 2s\n";
        QCOMPARE(Judged(shopAfter(kSlowWrite + read)).verdict.kind, Kind::Linearizable);
        const Judged old(
            shopAfter("partition S3 | S1 S2\nrun until leader S2 within 30s\nrun 50ms\nC4 connect S1\n"
                      "C4 set /price \"20\"\nrun until C4 reply OK\nC1 sync /price\nC1 get /price\nrun 20ms\n"));
        QCOMPARE(old.verdict.kind, Kind::NotLinearizable);
        QCOMPARE(old.verdict.cause, Cause::SyncAtOldLeader);
    }

    void aWriteWithALostReplyMayTakeEffectOrNot() {
        for (const auto& [fault, value] : {std::pair("reply", "20"), std::pair("request", "10")}) {
            const Judged run(shopAfter(std::string("on C1 setData lose ") + fault +
                                       "\nC1 set /price \"20\"\nrun 3s\nC2 get /price\nrun 1s\n"));
            QCOMPARE(run.history.calls[1].outcome, HistoryCall::Outcome::Unknown);
            QCOMPARE(run.history.calls[2].ops.front().result.value, value);
            QCOMPARE(run.verdict.kind, Kind::Linearizable);
        }
    }

    void anExpiryIsAWriteOfTheEnsemble() {
        const Judged run(shopAfter("C3 create /e ephemeral\nrun 1s\nC3 crash\nrun 20s\nC2 exists /e\nrun 1s\n"));
        QVERIFY(run.history.calls[2].isOfEnsemble());
        QCOMPARE(run.verdict.order, Indexes({0, 1, 2, 3}));
    }

    void aVersionCountsOnlyWhereAWriteExpectsOne() {
        const std::string read = "C2 get /price\nrun 1s\n";
        QCOMPARE(Judged(shopAfter(read)).history.calls[1].ops.front().result.version, -1);
        QCOMPARE(
            Judged(shopAfter(read + "C2 set /price \"9\" version 0\n")).history.calls[1].ops.front().result.version, 0);
    }

    void lostDataAndADisabledRuleAreNamed() {
        const Judged wiped(
            shopAfter("crash all\nwipe S1 S2 S3\nstart all\nrun 2s\nC4 connect S1\n"
                      "C4 create /price \"30\"\nrun 1s\n"));
        QCOMPARE(wiped.verdict.kind, Kind::NotLinearizable);
        QCOMPARE(wiped.verdict.cause, Cause::Fault);
        QVERIFY(wiped.verdict.lostData != kNoEvent);
        QFile demo(ZAB_SOURCE_DIR "/resources/exhibits/rule-client-not-ahead.lab");
        QVERIFY(demo.open(QIODevice::ReadOnly));
        const Judged back(labAfter(demo.readAll().toStdString()));
        QCOMPARE(back.verdict.cause, Cause::Fault);
        QVERIFY(!back.verdict.variants.holds(Seal::ClientNotAhead));
    }

    void theSpanReachesBackToWhatItsReadsSawButNotForever() {
        const auto afterWrites = [](int count) {
            std::string lines = "C1 create /other\nrun 50ms\n";
            for (int i = 0; i < count; ++i) lines += "C1 set /other \"x\"\nrun 50ms\n";
            return Judged(shopAfter(lines + "C2 get /price\nrun 50ms\n"));
        };
        QCOMPARE(afterWrites(20).history.calls.size(), 23);
        const Judged far = afterWrites(300);
        QCOMPARE(far.history.calls.size(), 12);
        QCOMPARE(findBy(far.history.start, std::string("/price"), &StartingZnode::path)->value, "10");
        QCOMPARE(far.verdict.kind, Kind::Linearizable);
    }

    void aWriteThatWasMissedTooLongAgoIsNotGuessedAt() {
        const Judged run(
            shopAfter("cut S1-S3\nC1 set /price \"20\"\nC1 load outstanding 5 total 400\nrun 2s\n"
                      "C2 get /price\nrun 50ms\n"));
        QCOMPARE(run.history.calls.back().ops.front().result.value, "10");
        QCOMPARE(run.verdict.kind, Kind::NotChecked);
    }

    void goingBackShowsTheEarlierHistoryAndAnotherFutureItsOwn() {
        Lab lab = shopAfter(kSlowWrite);
        const std::int64_t written = lab.step();
        const auto read = [&lab](int client) {
            lab.execute(ClientCall{ClientId{client}, Request(OpCode::GetData, "/price")});
            for (const SimTime end = lab.world().now() + msec(20); lab.stepInput(end);) {}
        };
        read(2);
        const std::int64_t end = lab.step();
        lab.seek(written);
        QCOMPARE(Judged(lab).history.calls.size(), 2);
        lab.seek(end);
        QCOMPARE(Judged(lab).verdict.kind, Kind::NotLinearizable);
        lab.seek(written);
        read(3);
        QCOMPARE(Judged(lab).history.calls.back().client.value, 3);
        QCOMPARE(Judged(lab).verdict.kind, Kind::Linearizable);
    }

    void theVerdictIsThatOfTryingEveryOrder() {
        constexpr std::size_t kMostCalls = 8;
        int histories = 0, conflicts = 0;
        for (const std::uint64_t seed : tests::seedsToTry(2000, 110'000)) {
            const Judged run(labAfter(tests::RandomCalls(seed).script(5 + static_cast<int>(seed % 4))));
            if (run.history.calls.size() > kMostCalls) continue;
            const QString fault = faultOf(run.history, run.verdict);
            QVERIFY2(fault.isEmpty(), fault.toUtf8() + "; " + repeat(seed));
            ++histories;
            conflicts += run.verdict.kind == Kind::NotLinearizable ? 1 : 0;
            // Only long histories need the short cut, so it is tried here on its own.
            CallSet known;
            for (const std::size_t call : tests::EveryOrder(run.history).replies()) known.set(call);
            QVERIFY2(!isImpossibleForOneChild(run.history, known) || !run.verdict.conflict.empty(), repeat(seed));
        }
        qInfo("%d of %d histories are not linearizable.", conflicts, histories);
        // A sample may fall a little short of the fifth.
        QVERIFY(histories < 1000 || conflicts * (tests::triesAll() ? 5 : 6) >= histories);
    }

    void writesAloneAreLinearizable() {
        for (const std::uint64_t seed : tests::seedsToTry(60, 5000))
            QVERIFY2(Judged(labAfter(tests::RandomCalls(seed, false).script(30))).verdict.kind == Kind::Linearizable,
                     repeat(seed));
    }

    void fiftyCallsAreAlwaysChecked() {
        constexpr std::uint64_t kWithRefusedWritesWithoutReply = 2813;
        std::vector<std::uint64_t> seeds = tests::seedsToTry(40, 3000);
        seeds.push_back(kWithRefusedWritesWithoutReply);
        for (const std::uint64_t seed : seeds) {
            const Lab lab = labAfter(tests::RandomCalls(seed).script(50));
            const HistoryVerdict verdict = verdictOn(callHistoryOf(lab.trace(), 0), lab.trace(), {});
            QVERIFY2(verdict.kind == Kind::Linearizable || verdict.cause < Cause::UncommittedRead, repeat(seed));
        }
    }

    void aLockWithALaggingWaiterIsChecked() {
        std::string lines = "C4-C9 connect S1\nrun 1s\nlink S1-S3 latency 300ms\n";
        for (int client = 1; client <= 9; ++client) lines += "C" + std::to_string(client) + " lock /l\nrun 100ms\n";
        const Lab lab = shopAfter(lines + "run 3s\nC1 release /l\nrun 50ms\nC2 children /l\nrun 50ms\n");
        const CallHistory history = callHistoryOf(lab.trace(), 0);
        const HistoryVerdict verdict = verdictOn(history, lab.trace(), {});
        QCOMPARE(verdict.kind, Kind::NotLinearizable);
        QCOMPARE(verdict.conflict.size(), 2);
        QCOMPARE(history.calls[verdict.conflict.front()].op, OpCode::Delete);
    }
};

QTEST_APPLESS_MAIN(TestCallHistory)
#include "tst_call_history.moc"
