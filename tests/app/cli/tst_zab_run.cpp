// SPDX-License-Identifier: GPL-3.0-or-later
// The filters of zab run, and what it prints of a long run.
#include "tests/app/zab_process.h"

#include <QRegularExpression>
#include <QTest>

using namespace zab::tests;

class TestZabRun : public QObject {
    Q_OBJECT

    static constexpr const char* kStart =
        "servers 3\nstart all\nrun until leader\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\n";
    static constexpr const char* kShort =
        "C1 create /app\nrun 1s\nC1 create /app/below\nrun 1s\nC2 create /apple\nrun 1s\nC2 create /app\nrun 1s\n";
    static constexpr const char* kLong =
        "C1 load outstanding 5 total 400\nrun 2s\ncrash S3\nrun 5s\nC2 delete /none\nrun 1s\n";

    Called run(const QByteArray& rest, const QStringList& flags = {}) const {
        return callZab(QStringList{"run", fileWith(m_dir, kStart + rest)} + flags);
    }
    static bool has(const Called& called, const char* pattern) {
        return called.out.contains(QRegularExpression(pattern));
    }

    QTemporaryDir m_dir;

private slots:
    void aShortRunIsToldInFull() {
        const Called plain = run(kShort);
        QCOMPARE(plain.out, run(kShort, {"--all"}).out);
        QVERIFY(has(plain, "PROPOSAL") && !has(plain, "Summary"));
    }

    void aPathIncludesWhatIsBelowItAndItsWrites() {
        const Called app = run(kShort, {"--path", "/app"}), apple = run(kShort, {"--path", "/apple"});
        QVERIFY2(has(app, "/app/below") && !has(app, "/apple"), qPrintable(app.out));
        QVERIFY2(has(app, "COMMIT 1\\.4") && !has(app, "COMMIT 1\\.5") && has(apple, "COMMIT 1\\.5"),
                 qPrintable(app.out));
        const Called both = run(kShort, {"--path", "/app/below", "--path", "/apple"});
        QVERIFY(has(both, "/app/below") && has(both, "/apple") && !has(both, "/app[ .]"));
    }

    void filtersOfDifferentKindsMustAllMatch() {
        const Called held = run("cut S2-S3\nC1 create /held\nrun 1s\n", {"--client", "C1", "--all"});
        QVERIFY2(held.code == 0, qPrintable(held.err));
        QVERIFY2(has(held, "/held") && has(held, "COMMIT") && !has(held, "C2"), qPrintable(held.out));
        const Called client = run(kShort, {"--client", "C2"});
        QVERIFY2(has(client, "/apple") && has(client, "COMMIT 1\\.5") && !has(client, "C1|below"),
                 qPrintable(client.out));
        for (const QString& line : run(kShort, {"--server", "S2"}).out.section("\n\n", 0, 0).split('\n'))
            QVERIFY2(!line.contains("PROPOSAL") || line.contains("S2"), qPrintable(line));
        QVERIFY(has(run(kShort, {"--client", "C1", "--path", "/apple"}), "^No events match"));
    }

    void filtersLeaveTheTraceAndTheDigestAlone() {
        QCOMPARE(run(kShort, {"--trace", "-", "--client", "C2"}).out, run(kShort, {"--trace", "-"}).out);
        QCOMPARE(run(kLong, {"--quiet", "--digest", "--server", "S1"}).out, run(kLong, {"--digest"}).out.right(17));
    }

    void aBadValueIsOneSentence() {
        const QList<QStringList> bad{{"--client", "S1"}, {"--client", "C0"},  {"--client", "C99999"},
                                     {"--client"},       {"--server", "2"},   {"--server", "S4"},
                                     {"--path", "app"},  {"--path", "/app/"}, {"--summary", "--trace", "-"}};
        for (const QStringList& flags : bad) {
            const Called called = run(kShort, flags);
            QVERIFY2(called.code == 2 && called.out.isEmpty() && called.err.count('\n') == 1,
                     qPrintable(flags.join(' ') + called.err));
        }
    }

    void aLongRunIsFoldedAndSummedUp() {
        const Called called = run(kLong, {"--summary"});
        QCOMPARE(called.code, 0);
        QVERIFY2(called.out.count('\n') < 60, qPrintable(called.out));
        for (const char* wanted :
             {"400 in total", "Leaders: S3 \\(epoch 1, .*, S2 \\(epoch 2, ", "Faults: [^,\n]*\\(1\\)\n",
              "Time without a working leader: \\d", "Requests from C1: 40\\d sent, 0 failed",
              "Requests from C2: 1 sent, 1 failed", "Violations: none", "--all"})
            QVERIFY2(has(called, wanted), qPrintable(wanted + ('\n' + called.out)));
    }

    void aPipeGetsEveryEventOfALongRunAndThenTheSummary() {
        QString piped = run(kLong).out;
        const QRegularExpression summary("\nSummary\n(  .*\n)+");
        QVERIFY(piped.count('\n') > 5000 && piped.contains(summary));
        QVERIFY(piped.remove(summary) == run(kLong, {"--all"}).out);
    }

    void theSummaryCanBeAskedForAndFiltered() {
        const Called called = run(kShort, {"--summary", "--client", "C2"});
        QVERIFY2(has(called, "Requests from C2: 2 sent, 1 failed") && !has(called, "C1|PROPOSAL"),
                 qPrintable(called.out));
        QVERIFY(has(run(kShort, {"--summary", "--quiet"}), "^Summary\n(  .*\n)+$"));
    }

    void aFilterHidesNeitherAFaultNorWhatFollowsIt() {
        const QByteArray script = "crash S1\nrun 5s\n";
        const Called client = run(script, {"--summary", "--client", "C1"});
        QVERIFY2(client.out.count("C1 connected to") == 2, qPrintable(client.out));
        QVERIFY(has(run(script, {"--summary", "--server", "S2"}), "Faults: [^,\n]*\\(1\\)\n"));
    }

    void aFrozenLeaderDoesNotCountAsOne() {
        QVERIFY(
            has(run("freeze S3\nrun 1s\n", {"--summary"}), "Time without a working leader: 1\\.\\d+ s, including \\d"));
    }

    void theSummaryCountsEachFaultOnce() {
        for (const QByteArray fault : {"C1 crash", "fsync S1 1s", "link S1-S2 latency 1s", "force timeout S1",
                                       "C1 callback 1s", "freeze C1", "cut S1-S2", "expire C1"}) {
            const Called called = run(fault + "\nrun 1s\n", {"--summary", "--quiet"});
            QVERIFY2(has(called, "Faults: [^,\n]*\\(1\\)\n"), qPrintable(fault + called.out + called.err));
        }
        QVERIFY(has(run("C1 close\nheal all\nrun 1s\n", {"--summary"}), "Faults: none"));
    }
};

QTEST_GUILESS_MAIN(TestZabRun)
#include "tst_zab_run.moc"
