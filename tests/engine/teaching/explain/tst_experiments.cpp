// SPDX-License-Identifier: GPL-3.0-or-later
// The result answers the last action, the story and the promise give the reason, and experiments end where they should.
#include "engine/teaching/explain/deciding_actions.h"
#include "engine/teaching/explain/subject_explanation.h"
#include "tests/engine/simulator/verdicts/clause_check.h"
#include "tests/engine/teaching/explain/told.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestExperiments : public QObject {
    Q_OBJECT

    /// A ~ stands for a second in which nobody acts.
    static Script lectureOf(QString lines) {
        if (!lines.startsWith("servers")) lines.prepend("C1 connect S1; C2 connect S2~");
        return scriptOf(onFiveServers(lines.replace('~', "; run 1s; ")));
    }

    /// A * stands for any text.
    static bool matches(const QString& text, const QString& pattern) {
        return text.contains(QRegularExpression('^' + QRegularExpression::escape(pattern).replace("\\*", ".*")));
    }

    static void add(const char* lines, const char* result, const char* promise = "") {
        QTest::newRow(lines) << lines << result << promise;
    }

    static void addSessionsAndLocks() {
        add("C1 lock /l~crash S3~start S3~crash S5; run 5s", "S4 took over from S5, *. Writes stopped for");
        add("C1 lock /l~crash S5; run 5s",
            "S4 took over from S5, winning a tie with S3 *. C1 still holds /l, because its session survived.",
            "PromisesEphemerals");
        add("C1 create /e ephemeral~crash all~start all; run 9s",
            "S5 was elected again, *. /e is still there, because C1's session survived.", "PromisesEphemerals");
        add("C1 create /e ephemeral~crash all; C1 crash; run 60s; start all; run 20s",
            "C1's session expired, so /e was deleted.", "NoPromiseOfTimelyExpiry");
        add("C1 create /e ephemeral~C1 crash~C1 connect; run 20s",
            "C1's old session expired, so the /e that it had created was deleted. C1 is connected again, with a new session.",
            "PromisesEphemerals");
        add("C1 create /e ephemeral~cut C1~heal all; run 9s", "C1 kept its session *. /e is still there",
            "PromisesEphemerals");
        add("C1 create /e ephemeral~cut C1; run 20s; heal all; run 9s",
            "C1 now knows that its session is over. C1's session expired", "PromisesEphemerals");
        add("cut S1-S2~", "Neither S1 nor S2 follows the other, *. S5 keeps leading");
        add("C1 create /e ephemeral~crash S5; run 9s; C1 exists /e~", "C1 found /e on *. /e is still there, because",
            "PromisesEphemerals");
        add("C1 create /e ephemeral~C1 crash~C3 connect; C3 create /e~", "C3 got NODEEXISTS, *. /e was ephemeral");
        add("crash S3 S4 S5~C3 connect S1 read-only; run 5s", "C3 cannot connect: *, and readonlymode.enabled is off.");
        add("C1 connect S5~cut S5; force timeout S1 S2 S3 S4~C1 create /a~",
            "Write 1.3 is stuck: *, which S5 cannot get now");
        add("C1 create /a~C1 set /a \"x\"; run 6ms; crash S5 drop-queued; run 5s; C2 set /a \"y\"~", "C2 wrote “y”");
        add("crash S3 S4~C1 create /a~crash S2; run 3s; start S2 S3 S4; run 5s",
            "S5 was elected again, winning a tie with S2", "PromisesDurability");
        add("C1 create /p~C1 crash; run 20s", "C1's session expired *. /p is still there, because a persistent");
        add("C1 lock /l~C2 lock /l~freeze C1; run 20s", "C1 and C2 both think *. C1's session expired",
            "NoPromiseToHolder");
        add("C1 lock /l~C2 lock /l~freeze C1; run 20s; thaw C1; run 9s",
            "C1 is back, but it has lost /l, because its session had ended. C2 holds /l now", "NoPromiseToHolder");
        add("C1 lock /l~cut C1; run 20s; heal all; run 20s", "C1 is back, but it has lost /l", "NoPromiseToHolder");
        add("C3 connect~C1 lock /l~C2 lock /l~C3 lock /l~C2 crash; C1 release /l; run 20s",
            "C1 released the lock on /l. C3 holds /l now, but it had to wait * for C2's session to expire.",
            "PromisesEphemerals");
        add("C3 connect~C1 lock /l~C2 lock /l~C3 lock /l~C2 crash; run 20s; C1 release /l~",
            "C1 released the lock on /l. C3 holds /l now, because it was next in line.", "PromisesEphemerals");
        add("C3 connect~C1 lock /l~C2 lock /l~C3 lock /l~C2 crash; run 20s",
            "C2's session expired, *. C3 looked at the line for /l again, and now watches C1's znode.",
            "PromisesEphemerals");
    }

    static void addWhatNeverArrived() {
        add("servers 3; set jute.maxbuffer 64; start all~C1 connect S1~C1 create /a \"far too long for this limit\"; run 3s",
            "S1 closed C1's connection, because a request was larger than jute.maxbuffer");
        add("C1 auth digest \"u:p\"; C1 create /s acl \"auth::cdrwa\"; C1 create /s/k \"y\"~C2 get /s~C2 get /s/k~",
            "C2 read /s/k", "NoPromiseOfSubtreeAcl");
        add("C1 create /e ephemeral~crash all; C1 crash; run 60s; start all; run 3s",
            "S5 was elected again, *. C1 crashed, but its znode /e is still there.", "NoPromiseOfTimelyExpiry");
        add("C2 exists /f watch~cut C2; disconnect C2~C1 create /f~C1 delete /f~heal all; run 5s",
            "The notification about /f never reached C2", "PromisesWatchOrder");
        add("C1 create /a~C2 watch /a persistent~cut C2; disconnect C2~C1 set /a \"x\"~heal all; run 5s",
            "The notification about /a never reached C2", "PromisesWatchOrder");
        add("C1 create /a~C2 get /a watch~cut C2; disconnect C2~C1 set /a \"x\"~heal all; run 5s",
            "C2's watch fired: *, but C2 was notified only when it reconnected *. C2 kept its session",
            "PromisesWatchOrder");
        add("C1 create /a~C2 get /a watch~C1 set /a \"x\"~crash S5; run 5s; C1 set /a \"y\"~", "C1 wrote “y”",
            "NoPromiseOfEveryChange");
    }

private slots:
    void theResultAnswersTheLastAction_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("result");
        QTest::addColumn<QString>("promise");
        addSessionsAndLocks();
        addWhatNeverArrived();
        add("fsync S1 505ms~fsync S2 505ms~fsync S3 505ms~fsync S4 505ms~",
            "Writes will take about 500 ms longer *. An fsync on S1S2S3S4 now takes 505 ms, and the fastest quorum");
        add("fsync S1 500ms~", "Commits will be no slower");
        add("fsync all 505ms~fsync all 5ms~", "Writes will commit about 500 ms sooner.");
        add("C1 connect S5~fsync S1 S2 S3 3s; C1 create /a; run 5s", "C1's write took 30");
        add("fill S2; C1 create /a~", "S2's disk was full, *. C1 created /a");
        add("cut S1~", "S1 * cut off from * not noticed.");
        add("C1 create /a~C1 get /a watch~crash S5; run 9s", "S4 took over *. C1's watch on /a is still set",
            "PromisesWatchOrder");
        add("C1 create /a~C2 get /a watch~C1 set /a \"x\"~C1 set /a \"y\"~", "C2 was not notified again: *",
            "NoPromiseOfEveryChange");
        add("C1 create /a~C2 get /a watch~expire C2; run 9s; C1 set /a \"x\"~",
            "C2 was not notified, because its watch did not outlast its session");
        add("C1 create /a \"old\"~cut S2; C1 set /a \"new\"~C2 get /a~",
            "C2 read an old value of /a, “old”, because S2", "NoPromiseOfFreshRead");
        add("C1 create /a~link S3 latency 200ms; C1 set /a \"new\"; run 50ms; C3 connect S3; C3 get /a~",
            "C3 read /a from S3: “new”. S3 had to catch up on write 1.4 first, because C3's new session is a write");
        add("C1 create /a~link S3 latency 200ms; C1 create /b; run 50ms; C3 connect S3; C3 get /a~",
            "C3 read /a from S3: no data. S3 replied from its own tree");
        add("cut S2; C1 create /a~C1 connect S2; run 3s", "S2 refused C1, because C1 had seen", "PromisesNoGoingBack");
        add("C2 connect S5~C1 create /a; C2 create /a~",
            "C2 created /a, because its request reached the leader first. C1 got NODEEXISTS", "PromisesOneOrder");
        add("C1 create /a; run 6ms; crash S5 drop-queued; run 5s", "Write 1.3 was lost in a crash *. C1 got only",
            "PromisesNoReturn");
        add("C1 create /a; run 9ms; crash S5; run 5s", "Write 1.3 survived", "NoPromiseOfFailure");
        add("fsync all lies; C1 create /a~crash all; start all; run 5s",
            "/a is gone, *. Write 1.3 was lost, *, because a disk lost", "PromisesDurability");
        add("C1 crash; run 20s; C2 create /p~", "C2 created /p *. Write 1.4 was committed");
        add("cut S1~heal all; run 3s", "S1 were back before a timeout");
        add("C1 children /~crash S5; run 5s", "S4 took over *. Writes stopped");
        add("crash S5; run 9s; start S5; run 9s", "S5, the old leader, now follows S4.");
        add("C1 create /v~C1 multi create /m | check /v version 7~",
            "C1's multi request was rejected *. Operation 2 of 2 failed");
        add("servers 5; observers S4 S5; start all~crash S1 S2; run 9s", "No leader *; observers do not count.",
            "NoPromiseOfHeadCount");
        add("servers 3; set readonlymode.enabled yes; start all~cut S1; run 20s",
            "S1 cannot reach S3, and can serve only read-only clients. S3 keeps leading");
        add("start eureka; C1 provide /s \"a:1\"~C2 lookup /s every 1s; run 70s; partition S2 C2 | S1 S3 S4 S5 C1; run 20s",
            "C2 gets no reply from ZooKeeper, and a possibly old list from Eureka.");
    }

    void theResultAnswersTheLastAction() {
        QFETCH(QString, lines);
        QFETCH(QString, result);
        OwnPlayer run(lectureOf(lines));
        QVERIFY(run.play());
        QStringList sentences;
        for (const Clause& clause : resultOf(run.own).clauses) sentences << wholeEnglishOf(clause);
        QVERIFY2(matches(sentences.join(' '), result), qPrintable(sentences.join(' ')));
        const Explanation explanation = explanationOf(run.own, {});
        QTEST(explanation.promise ? QString::fromUtf8(publicNameOf(explanation.promise->id)) : QString(), "promise");
        for (const ChangeLine& line : explanation.changes)
            QVERIFY2(!explain(run.own, line.subject).front().isGeneric(), qPrintable(englishOf(line.clause)));
    }

    void whatWasAtStakeHasATrueLine_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("told");
        QTest::addColumn<QString>("untold");
        add("C1 create /a~C2 get /a watch~cut S2; C1 set /a \"x\"~",
            "/a changed, but C2's watch notification has not arrived.");
        add("C1 create /a~C2 get /a watch~crash S2; C1 set /a \"x\"; run 5s; C1 set /a \"y\"~",
            "C2 was not notified again: its watch on /a fired when it reconnected");
        add("C1 create /a~C2 get /a watch~crash S2; C1 set /a \"x\"; run 5s; C2 close~C1 set /a \"y\"~", "C1 wrote “y”",
            "did not outlast its session");
        add("C1 create /a~C2 children /a watch~C1 delete /a~C2 close~C1 create /a~C1 create /a/b~", "C1 created /a/b",
            "did not outlast its session");
        add("C1 create /a~C2 get /a watch~crash S3 S4 S5~", "No session can expire*/a cannot be changed");
        add("C1 lock /l~C2 lock /l~crash S3~",
            "C1 still holds /l. C2 still has its znode under /l.*C1's session is still alive.");
        add("C1 create /e ephemeral~crash S1; run 5s", "S5 is still the leader.");
        add("C3-C4 connect~C1 create /a~C1 create /b~crash S5; run 5s", "C3's session survived");
        add("C1 elect /e~crash S3 S4 S5; run 30s; start S3; run 4s",
            "C1's library, Curator, gave up its session*The servers have not ended C1's old session*C1 is the elected client for /e now",
            "C1's session survived");
        add("servers 3; start all~C1 connect~C1 create /a~crash all; wipe S1; wipe S2; wipe S3; C1 crash; "
            "start all; C1 connect; run 5s",
            "C1's old session was lost", "has been deleted");
        add("C1 lock /l read~C2 lock /l read~C1 crash; run 15s", "C2 still holds /l.", "next in line");
        add("C3 connect~C1 lock /l write~C3 lock /l read~C2 lock /l read~C1 crash; run 15s",
            "C2 holds /l now, because readers share*C3 holds /l now, because it was next in line.");
        add("C3 connect~C1 lock /l write~C3 lock /l read~C2 lock /l read~C1 release /l~",
            "C2 holds /l now, because readers share*C3 holds /l now, because it was next in line.");
        add("C2 callback 30s; C2 exists /a watch; C2 exists /b watch~C1 create /a; C1 create /b~",
            "C2's notification about /b is waiting");
        add("C2 callback 30s; C2 exists /a watch; C2 exists /b watch~C1 create /a; C1 create /b; run 31s",
            "C2's notification about /b waited *, but C2's session survived.", "is waiting");
        add("C1 connect S5~C1 create /a~C1 set /a \"x\"; C2 set /a \"y\" version 7~", "C2 got BADVERSION",
            "reached the leader first");
        add("servers 3; disk S1 log 1.1-1.2; disk S2 S3 log 1.1-1.4; say \"This is the starting state.\"; start all~",
            "S1 joined S3 and got the missing writes in a DIFF.", "S2 joined");
        add("crash S1~C2 create /a~crash S5 S4~start S1; run 9s", "S1 joined S3 and got the missing writes in a DIFF.");
        add("traffic on; run 8s; crash S5~crash S4; run 12s", "on this slowed network");
        add("C1 lock /l read~C2 lock /l read~C1 release /l~", "C2 holds the read lock on /l.");
        add("on create fail with NODEEXISTS; C1 create /a~", "C1's create request was rejected", "already existed");
    }

    void whatWasAtStakeHasATrueLine() {
        QFETCH(QString, lines);
        QFETCH(QString, told);
        QFETCH(QString, untold);
        OwnPlayer run(lectureOf(lines));
        QVERIFY(run.play());
        QString all;
        for (const ChangeLine& line : whatChanged(run.own)) {
            if (line.rank == Rank::Hidden || line.rank == Rank::Reason) continue;
            all += wholeEnglishOf(line.clause) + ' ';
            QVERIFY2(ClauseCheck::isTrueInExperiment(run.own, line.clause), qPrintable(all));
        }
        for (const QString& part : told.split('*')) QVERIFY2(all.contains(part), qPrintable(all));
        QVERIFY2(untold.isEmpty() || !all.contains(untold), qPrintable(all));
    }

    void aZnodeThatAnotherLeaderCreatedIsNotCalledDeleted() {
        QFile lesson(ZAB_SOURCE_DIR "/resources/lessons/20-rolling-change.lab");
        QVERIFY(lesson.open(QIODevice::ReadOnly));
        OwnPlayer run(scriptOf(lesson.readAll().toStdString()));
        QVERIFY(run.play());
        const auto idOf = [](const ChangeLine& line) { return line.clause.id; };
        QCOMPARE(std::ranges::count(whatChanged(run.own), ClauseId::ZnodeDeleted, idOf), 0);
        QCOMPARE(std::ranges::count(whatChanged(run.own), ClauseId::SessionGone, idOf), 0);
        QCOMPARE(std::ranges::count(whatChanged(run.own), ClauseId::ZnodeIsMissing, idOf), 1);
    }

    void aLateNotificationCompletesTheResultOfItsWrite() {
        OwnPlayer run(lectureOf("C2 exists /a watch~link S2-S5 latency 500ms~C1 create /a; run 3s"));
        QVERIFY(run.play());
        const Verdict& last = *run.own.trace().lastVerdict(run.own.trace().size());
        QVERIFY(last.isResult && last.isRoutine);
        QCOMPARE(std::ranges::count(last.clauses, ClauseId::Notified, &Clause::id), 1);
    }

    void anExperimentBegins_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("first");
        const auto add = [](const char* lines, const char* first) { QTest::newRow(lines) << lines << first; };
        add("C1 create /a~C1 create /b~C2 get /b~crash S5~start S5~", "C1 create /b");
        add("C1 create /a; C2 create /a~crash S5~", "crash S5");
        add("C1 create /a~C3 connect~C3 lock /l~", "C3 connect");
        add("C1 create /a; C2 create /a~C2 get /a watch~", "C2 get /a watch");
        add("C1 create /a~C3 connect~C1 set /a \"x\"; C3 set /a \"y\"~C1 get /a~", "C3 connect");
        add("crash S5~start S5~crash S3~crash S2~C1 create /a~", "crash S3");
        add("crash S3~C1 create /a~crash S4~", "crash S4");
        add("crash S3~start S3~C1 create /a~", "C1 create /a");
        add("C1 crash; run 20s; C2 create /a~", "C2 create /a");
        add("clock S3 99%~clock S3 100%~fsync S2 lies~fsync S2 honest~", "fsync S2 lies");
    }

    void anExperimentBegins() {
        QFETCH(QString, lines);
        OwnPlayer run(lectureOf(lines));
        QVERIFY(run.play());
        const Trace& trace = run.own.trace();
        QTEST(QString::fromStdString(trace.text(trace.at(run.own.view().experiment.first).text)), "first");
    }

    void aStoryCountsWhatItLeavesOut() {
        std::string script = "servers 3\nstart all\nrun until quiet\nC1-C2 connect\n";
        for (int round = 0; round < 8; ++round)
            for (const char* write : {"create", "delete"})
                script += std::string("C2 exists /a watch\nrun until quiet\nC1 ") + write + " /a\nrun until quiet\n";
        OwnPlayer run(scriptOf(script));
        QVERIFY(run.play());
        const std::vector<StoryLine> story = storyOf(run.own, subjectNamed("C2"));
        QVERIFY(std::ranges::any_of(story, [](const StoryLine& line) { return line.leftOut > 0; }));
        QCOMPARE(story.back().leftOut, 0);
    }

    void aStoryTellsOnlyThisExperiment() {
        OwnPlayer run(lectureOf("crash S3~start S3~cut S3-S4~crash S5; run 3s"));
        QVERIFY(run.play());
        Answer story{clauseOf(ClauseId::WhyHappened)};
        for (const StoryLine& line : storyOf(run.own, subjectNamed("S3"))) story.facts.push_back(line.fact);
        const QString told = englishOf(story, run.own.trace());
        QVERIFY2(matches(told,
                         "Why did this happen? [cut S3-S4] [crash S5] [LeaderConnectionLost] S3 learned of S4 through"),
                 qPrintable(told));
    }

    void aReasonSaysWhatHasBeenUndone() {
        OwnPlayer run(lectureOf("crash S5~start S5~"));
        QVERIFY(run.play());
        QVERIFY(matches(wholeEnglishOf(explain(run.own, subjectNamed("S4")).front().facts.front().clause),
                        "There was an election, because S5 crashed (* restarted since)."));
    }

    void aServerIsDownOnlyOnce() {
        OwnPlayer run(lectureOf("crash S1 S2~start S1; crash S3; run 3s"));
        QVERIFY(run.play());
        const auto saysDown = [](const ChangeLine& line) {
            return line.clause.id == ClauseId::Down && line.rank < Rank::Hidden;
        };
        QCOMPARE(std::ranges::count_if(whatChanged(run.own), saysDown), 1);
    }

    void tooFewVotersComeWithAllWhoAreDown() {
        OwnPlayer run(scriptOf(onFiveServers(
            R"(C1 connect S1; run 1s; C1 create /a; run 1s; crash S2 S3; C1 set /a "x"; run 20ms; crash S4; run 1s)")));
        QVERIFY(run.play());
        const std::vector<ChangeLine> lines = whatChanged(run.own);
        const auto down =
            std::ranges::find(lines, ClauseId::Down, [](const ChangeLine& line) { return line.clause.id; });
        QVERIFY(down != lines.end());
        QCOMPARE(std::get<ServerSet>(down->clause.values.front()).count(), 3);
    }

    void aReasonNamesTheWholeAction_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("subject");
        QTest::addColumn<QString>("reason");
        const auto add = [](const char* lines, const char* subject, const char* reason) {
            QTest::newRow(lines) << lines << subject << reason;
        };
        add("C1 create /e ephemeral~cut C1; run 20s", "C1",
            "Why did C1's session end? C1's links to S1S2S3S4S5 were cut.");
        add("C1 create /e ephemeral~crash all; C1 crash; run 60s; start all; run 3s", "/e",
            "Why is /e still there? S1S2S3S4S5 crashed");
        add("servers 5; set reconfigEnabled yes; set superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"; start all~"
            "crash S2~start S2~C1 connect S1; C1 auth digest \"super:test\"~C1 reconfig remove S5; run 9s",
            "S1", "Why does S1 follow S2? [DesignatedWithoutElection]");
    }

    void aReasonNamesTheWholeAction() {
        QFETCH(QString, lines);
        QFETCH(QString, subject);
        QFETCH(QString, reason);
        OwnPlayer run(lectureOf(lines));
        QVERIFY(run.play());
        const Subject asked = subjectNamed(subject);
        const Answer answer = finishSlices(withDecidingActions(run.own, asked, explain(run.own, asked).front()));
        QVERIFY2(matches(englishOf(answer, run.own.trace()), reason), qPrintable(englishOf(answer, run.own.trace())));
    }

    void theFirstStartIsNoExperiment() {
        OwnPlayer run(lectureOf("servers 3; start S1; start S2; start S3~"));
        QVERIFY(run.play());
        QVERIFY(whatChanged(run.own).empty());
        QCOMPARE(storyOf(run.own, subjectNamed("S3")).front().fact.clause.id, ClauseId::StartedTogether);
    }

    void theLeaderChecksAFailedWrite() {
        OwnPlayer run(lectureOf("C1 create /a~C2 create /a~"));
        QVERIFY(run.play());
        QCOMPARE(explain(run.own, subjectNamed("C2")).front().facts.back().clause.id, ClauseId::CheckedByLeader);
    }

    // Programs read these ids and their values from `zab explain --json`, so the list may only grow.
    void theIdsArePinned() {
        QFile file(ZAB_SOURCE_DIR "/tests/compat/explain_ids.txt");
        QVERIFY(file.open(QIODevice::ReadOnly | QIODevice::Text));
        const QStringList pinned = QString::fromUtf8(file.readAll()).split('\n', Qt::SkipEmptyParts);
        static constexpr std::pair<ClauseId, const char*> kRows[] = {
#define ZAB_CLAUSE(id, types, ...) {ClauseId::id, #types},
#include "engine/simulator/verdicts/clauses_list.h"
#undef ZAB_CLAUSE
        };
        QStringList present;
        for (const auto& [id, types] : kRows) present << QString::fromUtf8(publicNameOf(id)) + ' ' + types;
        for (const QString& id : pinned) QVERIFY2(present.contains(id), qPrintable("programs rely on " + id));
        for (const QString& id : present) QVERIFY2(pinned.contains(id), qPrintable("add to explain_ids.txt: " + id));
    }
};

QTEST_GUILESS_MAIN(TestExperiments)
#include "tst_experiments.moc"
