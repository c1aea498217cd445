// SPDX-License-Identifier: GPL-3.0-or-later
// The last verdict leads with what the user has put at stake, and "What changed?" has the rest.
#include "engine/teaching/explain/what_changed.h"
#include "tests/engine/teaching/explain/told.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestExperiments : public QObject {
    Q_OBJECT

    static QString lastVerdictOf(const Lab& lab) {
        QStringList sentences;
        for (const Clause& clause : lab.trace().lastVerdict(lab.trace().size())->clauses)
            sentences << englishOf(clause);
        return sentences.join(' ');
    }

private slots:
    void theResultIsAboutWhatWasAtStake_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("verdict");
        QTest::addColumn<QString>("change");
        const auto add = [](const char* name, const char* lines, const char* verdict, const char* change) {
            QTest::newRow(name) << lines << verdict << change;
        };
        add("all off and on",
            "C1 connect S1; C2 connect S2; run 1s; C1 create /a ephemeral; run 1s; crash S1; crash S2; crash S3; crash S4; crash S5; run 1s; start all; run 9s",
            "/a is still there. C1's session survived", "S5 was elected again.");
        add("frozen holder",
            "C1 connect S1; C2 connect S2; run 1s; C1 lock /l; run 1s; C2 lock /l; run 1s; freeze C1; run 20s",
            "C2 holds /l now. C1's session expired", "C1 still thinks that it holds /l.");
        add("slow quorum",
            "C1 connect S1; C2 connect S2; run 1s; fsync S1 505ms; fsync S2 505ms; fsync S3 505ms; run 1s",
            "Writes now take 500 ms longer to commit, because every quorum includes a slow disk.",
            "Writes now take 500 ms longer");
        add("slow minority", "C1 connect S1; C2 connect S2; run 1s; fsync S1 500ms; run 1s", "Writes are no slower",
            "Writes are no slower");
        add("watch in a failover",
            "C1 connect S1; C2 connect S2; run 1s; C1 create /a \"x\"; C1 get /a watch; run 1s; crash S5; run 9s",
            "C1's watch on /a is still set.", "Writes stopped for");
        add("healed holder", "C1 connect S1; run 1s; C1 lock /l; run 1s; cut C1; run 20s; heal all; run 20s",
            "C1 is back, but it has lost /l.", "C1 is connected again, with a new session.");
        add("thawed holder",
            "C1-C2 connect; run 1s; C1 lock /l; run 1s; C2 lock /l; freeze C1; run 20s; thaw C1; run 9s",
            "C1 is back, but it has lost /l.", "C2 holds /l now.");
        add("slow write", "C1 connect S5; run 1s; fsync S1 S2 S3 3s; C1 create /a; run 5s", "C1's write took 30",
            "Writes now take");
        add("crashed waiter",
            "C1-C3 connect; run 1s; C1 lock /l; run 1s; C2 lock /l; run 1s; C3 lock /l; run 1s; C2 crash; run 20s",
            "C1 still holds /l. C2's session expired", "C1 still holds /l.");
        add("expired watcher",
            "C1-C2 connect; C1 create /a; run 1s; C2 get /a watch; run 1s; expire C2; run 9s; C1 set /a \"x\"; run 1s",
            "C2 was not notified, because its watch had ended", "C2's watch on /a ended with its session.");
        add("stale read",
            "C1 connect S5; C2 connect S1; C1 create /a \"old\"; run 1s; cut S1; C1 set /a \"new\"; run 1s; C2 get /a; run 1s",
            "C2 read /a from S1", "C2 read an old value of /a, “old”, because S1");
        add("repair continues",
            "C1 connect S1; C2 connect S2; run 1s; C1 create /a \"x\"; run 1s; crash S5; run 9s; start S5; run 9s",
            "S5, the old leader, now follows S4.", "S4 took over from S5.");
    }
    void theResultIsAboutWhatWasAtStake() {
        QFETCH(QString, lines);
        QFETCH(QString, verdict);
        QFETCH(QString, change);
        OwnPlayer run(scriptOf(onFiveServers(lines)));
        QVERIFY(run.play());
        QVERIFY2(lastVerdictOf(run.own).startsWith(verdict), qPrintable(lastVerdictOf(run.own)));
        QString changes;
        for (const ChangeLine& line : whatChanged(run.own)) {
            changes += englishOf(line.clause) + ' ';
            QVERIFY2(!explain(run.own, line.subject).front().isGeneric(), qPrintable(englishOf(line.clause)));
        }
        QVERIFY2(changes.contains(change), qPrintable(changes));
    }

    void aRaceGoesToTheRequestThatReachesTheLeaderFirst() {
        OwnPlayer run(
            scriptOf(onFiveServers("C1 connect S1; C2 connect S5; run 1s; C1 create /a; C2 create /a; run 1s")));
        QVERIFY(run.play());
        QVERIFY2(lastVerdictOf(run.own).startsWith(
                     "C2 created /a, because its request reached the leader first. C1 got NODEEXISTS"),
                 qPrintable(lastVerdictOf(run.own)));
    }

    void nothingHasChangedBeforeTheFirstFault() {
        OwnPlayer run(scriptOf(onFiveServers("C1 connect S1; C1 create /a; run 1s")));
        QVERIFY(run.play());
        QVERIFY(whatChanged(run.own).empty());
    }
};

QTEST_GUILESS_MAIN(TestExperiments)
#include "tst_experiments.moc"
