// SPDX-License-Identifier: GPL-3.0-or-later
// The clients' history: bars overlap as their calls did, the verdict is drawn with its evidence, and all can be read.
#include "tests/engine/simulator/calls/random_calls.h"
#include "tests/ui/views/view_fixture.h"
#include "ui/words/narration/history_words.h"

using namespace zab;

class TestHistoryView : public ViewFixture {
    Q_OBJECT

    static tests::Moment shopAfter(const std::string& lines) {
        return tests::momentAfter(
            "servers 3\nstart all\nrun 1s\nC1 connect S3\nC2 connect S1\nrun 1s\n"
            "C1 create /price \"10\"\nrun 1s\n" +
            lines);
    }
    static constexpr const char* kStaleRead =
        "link S1-S3 latency 400ms\nC1 set /price \"20\"\nrun 50ms\nC2 get /price\nrun 50ms\n";

    static tests::Moment randomMoment(std::uint64_t seed, int calls) {
        const Script script = tests::scriptOf(tests::RandomCalls(seed).script(calls));
        Lab lab(script.scenario);
        bool hasFailed = false;
        for (const Statement& statement : script.statements) carryOut(statement, lab, hasFailed);
        tests::Moment moment =
            tests::momentOf(lab, QStringLiteral("calls%1").arg(seed), QStringLiteral("ZAB_SEED=%1").arg(seed));
        moment.cluster.question.first = 0;
        return moment;
    }
    static const ShapeGroup* barOf(const StageScene& scene, const HistoryCall& call) {
        return thingWithKey(scene, keyOf("call", call.sent));
    }
    static QString verdictIn(const StageScene& scene) {
        const ShapeGroup* box = thingWithKey(scene, keyOf("verdict"));
        return box ? textOf(*box) : QString();
    }

private slots:
    void aStaleReadPointsBackAndTheVerdictSaysWhy() {
        const tests::Moment moment = shopAfter(kStaleRead);
        const StageScene scene = sceneOf(ViewKind::History, moment);
        QCOMPARE(verdictIn(scene),
                 "Not linearizable: C1's “set /price 20” had ended before C2's “get /price” began, and C2 got “10”. "
                 "ZooKeeper allows that: S1 had not applied write 1.4 yet, and C2's session saw nothing older than it "
                 "had seen before.");
        const CallHistory history = callHistoryOf(moment.trace);
        const HistoryCall &write = history.calls[1], &read = history.calls[2];
        QCOMPARE(textOf(*barOf(scene, read)), "get /price → 10 from S1");
        QVERIFY(barOf(scene, read)->isFocus && barOf(scene, write)->isFocus &&
                !barOf(scene, history.calls[0])->isFocus);
        const QPolygonF way = thingWithKey(scene, keyOf("way to line", read.sent))->shapes.front().points;
        QVERIFY(way.last().x() < barOf(scene, write)->bounds.left());
        QVERIFY(textOf(scene).contains("link S1–S3 takes 400 ms"));
    }

    void theVerdictIsHiddenWhileAQuestionIsOpen() {
        tests::Moment moment = shopAfter(kStaleRead);
        moment.cluster.question.isOpen = true;
        const StageScene scene = sceneOf(ViewKind::History, moment);
        QCOMPARE(verdictIn(scene), "");
        QVERIFY(std::ranges::none_of(thingsOf(scene, HitKind::Moment), &ShapeGroup::isFocus));
        QCOMPARE(verdictIn(sceneOf(ViewKind::History, shopAfter(std::string(kStaleRead) + "ask \"Is it?\"\n"))), "");
    }

    void aFailedWriteIsNamedWithItsErrorAndAGoneClientKeepsItsName() {
        tests::Moment moment = shopAfter(
            "C3 connect S2\nrun 1s\nlink S1-S3 latency 900ms\ndelay C1 by 300ms\nC1 create /n\nrun 350ms\n"
            "C3 create /n\nrun 50ms\nC2 exists /n\nrun 50ms\n");
        moment.cluster.clients.pop_back();
        const StageScene scene = sceneOf(ViewKind::History, moment);
        QVERIFY2(verdictIn(scene).contains("had returned “NODEEXISTS”"), qPrintable(verdictIn(scene)));
        QCOMPARE(textOf(*thingWithKey(scene, keys::card(ClientId{3}))), "C3");
    }

    void aBarSaysThatItHasNoReply() {
        QVERIFY(textOf(sceneOf(ViewKind::History, shopAfter("C1 set /price \"20\"\n"))).contains("→ no reply yet"));
        const tests::Moment lost = shopAfter("on C1 setData lose reply\nC1 set /price \"20\"\nrun 3s\n");
        QVERIFY(textOf(sceneOf(ViewKind::History, lost)).contains("→ outcome unknown"));
    }

    void anAnswerLeadsWithTheNotificationAndKeepsTheOrder() {
        const tests::Moment moment = shopAfter(
            "C2 exists /price watch\nrun 1s\nC1 delete /price\nC1 create /price \"30\"\nrun 1s\nC2 get /price\nrun 1s\n");
        QCOMPARE(
            historyAnswer(callHistoryOf(moment.trace), 300),
            "C2 was notified that /price was deleted. The calls, as sent: C1 create /price 10; C2 exists /price watch → yes; "
            "C1 delete /price, create /price 30; C2 is notified, get /price → 30.");
    }

    void barsOverlapExactlyIfTheirCallsDidAndPointsLieOnThem() {
        for (const std::uint64_t seed : tests::seedsToTry(40, 2000)) {
            const tests::Moment moment = randomMoment(seed, 6);
            const StageScene scene = sceneOf(ViewKind::History, moment, kLargeSize);
            const CallHistory history = callHistoryOf(moment.trace, 0);
            for (const HistoryCall& a : history.calls)
                for (const HistoryCall& b : history.calls)
                    if (barOf(scene, a) && barOf(scene, b))
                        QVERIFY2((barOf(scene, a)->bounds.right() < barOf(scene, b)->bounds.left()) ==
                                     (a.ended != kNoEvent && a.ended < b.sent),
                                 whereIs(moment));
            double last = 0;
            for (const std::size_t index : verdictOn(history, moment.trace, {}).order) {
                const HistoryCall& call = history.calls[index];
                const ShapeGroup* point = thingWithKey(scene, keyOf("point", call.sent));
                if (!point || !barOf(scene, call)) continue;
                const double x = point->shapes.back().points.boundingRect().center().x();
                const QRectF bar = barOf(scene, call)->bounds;
                QVERIFY2(x > std::exchange(last, x) && x >= bar.left(), whereIs(moment));
                QVERIFY2(x <= bar.right() || call.outcome != HistoryCall::Outcome::Known, whereIs(moment));
            }
        }
    }

    void aConflictIsLabeledInALongHistoryAndScrollingKeepsTheVerdict() {
        int conflicts = 0;
        for (const std::uint64_t seed : tests::seedsToTry(12, 300)) {
            tests::Moment moment = randomMoment(seed, 40);
            const StageScene scene = sceneOf(ViewKind::History, moment);
            const CallHistory history = callHistoryOf(moment.trace, 0);
            const std::vector<std::size_t> conflict = verdictOn(history, moment.trace, {}).conflict;
            for (const std::size_t call : conflict.size() <= 3 ? conflict : std::vector<std::size_t>()) {
                const ShapeGroup* bar = barOf(scene, history.calls[call]);
                QVERIFY2(bar && !textOf(*bar).isEmpty(), whereIs(moment));
            }
            conflicts += conflict.empty() ? 0 : 1;
            moment.options.sequenceStart = history.first;
            const StageScene scrolled = sceneOf(ViewKind::History, moment);
            QVERIFY2(barOf(scrolled, history.calls.front()) || history.calls.front().isOfEnsemble(), whereIs(moment));
            QCOMPARE(verdictIn(scrolled), verdictIn(scene));
        }
        QVERIFY(conflicts > 0 || qEnvironmentVariableIsSet("ZAB_SEED"));
    }

    void theUnfoldedSequenceCoversTheSameCalls() {
        tests::Moment moment = shopAfter("C1 create /other\nrun 1s\nC2 get /other\nrun 1s\n");
        QVERIFY(!textOf(sceneOf(ViewKind::Sequence, moment, kLargeSize)).contains("/price"));
        moment.options.isUnfolded = true;
        QVERIFY(textOf(sceneOf(ViewKind::Sequence, moment, kLargeSize)).contains("/price"));
    }

    void everyHistoryCanBeRead() {
        tests::Moments moments{shopAfter(kStaleRead), shopAfter("traffic on\nrun 20s\ncrash S3\nrun 3s\n"),
                               shopAfter("C3-C30 connect\nrun 1s\nC3-C30 lock /l\nrun 1s\n"),
                               shopAfter("C1 load outstanding 60 total 200\nrun 30ms\n"),
                               tests::momentAfter("servers 15\nstart all\nrun 1s\n")};
        for (const std::uint64_t seed : tests::seedsToTry(8, 200))
            moments.push_back(randomMoment(seed, seed % 4 == 0 ? 30 : 7));
        expectLegible(ViewKind::History, moments);
    }
};

QTEST_MAIN(TestHistoryView)
#include "tst_history_view.moc"
