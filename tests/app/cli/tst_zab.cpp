// SPDX-License-Identifier: GPL-3.0-or-later
// The command line from outside: exit codes, and exactly one sentence for bad input.
#include "tests/sample.h"
#include "tests/waiting.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QtTest>

#include <csignal>

namespace {

struct Result {
    int exitCode = -1;
    QString out, err;
};

#ifdef Q_OS_LINUX
Result shell(const QString& line) {
    qputenv("ZAB", ZAB_BINARY_DIR "/zab");
    QProcess process;
    process.start(QStringLiteral("sh"), {QStringLiteral("-c"), line});
    Result r;
    if (!process.waitForFinished(zab::tests::kLongHangMs)) return r;
    r.exitCode = process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -2;
    r.err = QString::fromUtf8(process.readAllStandardError());
    return r;
}
#endif

}  // namespace

class TestZab : public QObject {
    Q_OBJECT

    static Result zab(const QStringList& words) {
        QProcess process;
        process.start(QStringLiteral(ZAB_BINARY_DIR "/zab"), words);
        Result r;
        if (!process.waitForFinished(zab::tests::kLongHangMs)) return r;
        r.exitCode = process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -2;
        r.out = QString::fromUtf8(process.readAllStandardOutput());
        r.err = QString::fromUtf8(process.readAllStandardError());
        return r;
    }

private slots:
    void initTestCase() { QVERIFY(m_dir.isValid()); }

    void helpAndVersion() {
        for (const QStringList& words : {QStringList{}, QStringList{"--help"}, QStringList{"run", "--help"}, QStringList{"bench", "-h"}}) {
            const Result r = zab(words);
            QCOMPARE(r.exitCode, 0);
            QVERIFY(r.out.contains("zab run FILE"));
            QVERIFY(r.err.isEmpty());
        }
        QVERIFY(zab({"--version"}).out.startsWith("zab "));
    }

    /// The help names a value for exactly those flags that ask for one.
    void helpAgreesWithParser() {
        const QRegularExpression usage("^  zab ([a-z]+(?: [a-z]+)?) "), option("^      (--[a-z-]+)( \\S)?");
        QStringList command;
        int flags = 0;
        for (const QString& line : zab({"--help"}).out.split('\n')) {
            if (const auto match = usage.match(line); match.hasMatch()) command = match.captured(1).split(' ');
            const auto match = option.match(line);
            if (!match.hasMatch()) continue;
            const QString flag = match.captured(1);
            const Result r = zab(command + QStringList{flag, "--nonsense"});
            const QString wanted =
                match.captured(2).isEmpty() ? "Unknown option '--nonsense'" : flag + " requires a value";
            QVERIFY2(r.exitCode == 2 && r.err.contains(wanted), qPrintable(line + '\n' + r.err));
            ++flags;
        }
        QVERIFY(flags > 70);
    }

    void branchesArePlayedAndCompared() {
        const QString text = "start all\nrun 1s\nbranch \"three\"\nservers 3\nbranch \"four\"\nservers 4\n";
        const QString file = write(text + "expect more packets than \"three\"\n");
        const Result all = zab({"run", file});
        QCOMPARE(all.exitCode, 0);
        for (const char* part : {"== three ==", "== four ==", "S3 | S4", "Comparisons that hold: 1 of 1."}) QVERIFY2(all.out.contains(part), part);

        const auto digest = [](const QStringList& words) { return zab(QStringList{"run", "--quiet", "--digest", "--seed", "7"} + words).out.trimmed(); };
        const QString four = digest({write("servers 4\nstart all\nrun 1s\n")});
        QCOMPARE(digest({file, "--branch", "four"}), four);
        QCOMPARE(digest({file}), digest({file, "--branch", "1"}) + "  three\n" + four + "  four");
        QVERIFY(zab({"run", file, "--branch", "2", "--trace", "-"}).out.startsWith('{'));
        QCOMPARE(zab({"explore", file, "--branch", "1", "--depth", "1"}).exitCode, 0);
        for (const char* wrong : {"expect same leader as \"three\"", "expect leader S3"}) {
            const Result r = zab({"run", write(text + wrong)});
            QCOMPARE(r.exitCode, 1);
            QVERIFY(r.err.contains(":7:1:") && r.err.contains("S4 leads"));
        }
    }

    void badInput_data() {
        QTest::addColumn<QStringList>("words");
        QTest::addColumn<QString>("script");
        const auto row = [](const char* name, const QStringList& words, const char* script) { QTest::newRow(name) << words << QString(script); };
        row("unknown word", {"walk"}, "");
        const char* branches = "servers 3\nbranch \"a\"\nbranch \"b\"\n";
        row("no such branch", {"run", "FILE", "--branch", "3"}, branches);
        row("no branches", {"run", "FILE", "--branch", "a"}, "servers 3\n");
        row("the trace of which branch", {"run", "FILE", "--trace", "-"}, branches);
        row("explore: which branch", {"explore", "FILE"}, branches);
        row("nothing to bench", {"bench"}, "");
        row("bad seconds", {"bench", "engine", "--seconds", "-1"}, "");
        row("bad events", {"bench", "ui", "--events", "100"}, "");
        row("explore: no file", {"explore"}, "");
        row("explore: a budget that does not fit", {"explore", "FILE", "--crashes", "16"}, "servers 3\n");
        row("explore: a budget that does not fit in the file", {"explore", "FILE"}, "servers 3\nexplore crashes 16\n");
        row("explore: writes without a client", {"explore", "FILE", "--writes", "1"}, "servers 3\n");
        row("explore: a client without network", {"explore", "FILE"}, "servers 3\nC1 connect\ncut C1\n");
        row("explore: no such property", {"explore", "FILE", "--property", "Gravity"}, "servers 3\n");
        row("explore: a property that needs time", {"explore", "FILE", "--property", "leaderElected"}, "servers 3\n");
        row("explore: a property of recipes", {"explore", "FILE", "--property", "lockOneHolder"}, "servers 3\n");
        row("explore: nowhere to write to", {"explore", "FILE", "--out", ""}, "servers 3\n");
        row("explore: a folder to write to that is none", {"explore", "FILE", "--out", "nowhere/at/all.lab"}, "servers 3\n");
        row("explore: no such budget", {"explore", "FILE", "--earthquakes", "1"}, "servers 3\n");
        row("explore: symmetry that is neither on nor off", {"explore", "FILE", "--symmetry", "maybe"}, "servers 3\n");
        row("explore: another version", {"explore", "FILE"}, "version 9\nservers 3\n");
        row("explore: too little memory said", {"explore", "FILE", "--memory", "2"}, "servers 3\n");
        row("explore: threads depth first", {"explore", "FILE", "--order", "depth", "--jobs", "2"}, "servers 3\n");
        row("explore: an expectation fails", {"explore", "FILE"}, "servers 3\nexpect leader\n");
        row("chaos: no seeds", {"chaos", "--seeds"}, "");
        row("chaos: seeds that go down", {"chaos", "--seeds", "9..1"}, "");
        row("chaos: too large a seed", {"chaos", "--seeds", "1..99999999999999999999"}, "");
        row("chaos: too many servers", {"chaos", "--servers", "16"}, "");
        row("chaos: no time", {"chaos", "--seconds", "0"}, "");
        row("chaos: no such rule", {"chaos", "--without", "gravity"}, "");
        row("chaos: no rule", {"chaos", "--without", "--seeds", "1"}, "");
        row("chaos: no such release", {"chaos", "--as-in", "4.x"}, "");
        row("chaos: a defect that the release has not", {"chaos", "--as-in", "3.9.3", "ZOOKEEPER-2845"}, "");
        row("chaos: no such folder", {"chaos", "--out", "/nowhere/at/all"}, "");
        row("chaos: unknown option", {"chaos", "--gently"}, "");
        row("no file", {"run"}, "");
        row("no such file", {"run", "/nowhere/at/all.lab"}, "");
        row("a folder", {"run", "/"}, "");
        row("unknown option", {"run", "FILE", "--loud"}, "servers 3\nstart all\n");
        row("bad seed", {"run", "FILE", "--seed", "x"}, "servers 3\nstart all\n");
        row("option without value", {"run", "FILE", "--trace"}, "servers 3\nstart all\n");
        row("option instead of a value", {"run", "FILE", "--trace", "--quiet"}, "servers 3\nstart all\n");
        row("trace and digest at one place", {"run", "FILE", "--trace", "-", "--digest"}, "servers 3\nstart all\n");
        row("trace over the script", {"run", "FILE", "--trace", "FILE"}, "servers 3\nstart all\n");
        row("trace nowhere", {"run", "FILE", "--trace", "/nowhere/at/all"}, "servers 3\nstart all\n");
        row("empty file", {"run", "FILE"}, "");
        row("malformed", {"run", "FILE"}, "servers 3\nstart all\nsay \"half");
        row("unknown server", {"run", "FILE"}, "servers 3\nstart S4\n");
        row("no servers", {"run", "FILE"}, "servers 0\n");
        row("300 servers", {"run", "FILE"}, "servers 300\n");
    }
    void badInput() {
        QFETCH(QStringList, words);
        QFETCH(QString, script);
        const QString file = write(script);
        const Result r = zab(words.replaceInStrings("FILE", file));
        QCOMPARE(r.exitCode, 2);
        QCOMPARE(r.out, QString());
        QCOMPARE(r.err.count('\n'), 1);
        QVERIFY2(r.err.startsWith("zab: ") && r.err.size() > 15, qPrintable(r.err));
    }

    void aRefusedCommandEndsTheRun_data() {
        QTest::addColumn<QString>("script");
        QTest::newRow("crash of a crashed server") << "servers 3\nstart all\nrun 1s\ncrash S1\ncrash S1\n";
        QTest::newRow("start of a running server") << "servers 3\nstart all\nstart S1\n";
        QTest::newRow("a client that is not there") << "servers 3\nstart all\nC1 get /a\n";
        QTest::newRow("a packet that is not there") << "servers 3\nstart all\nrun 5s\ndrop packet 1\n";
    }
    void aRefusedCommandEndsTheRun() {   // what was played until then is told: there stands why
        QFETCH(QString, script);
        const QString trace = m_dir.filePath("refused.json");
        const Result r = zab({"run", write(script), "--trace", trace});
        QCOMPARE(r.exitCode, 2);
        QVERIFY2(r.out.contains("All three servers started."), qPrintable(r.out));
        QVERIFY(QFileInfo(trace).size() > 0);
        QCOMPARE(r.err.count('\n'), 1);
        QVERIFY2(r.err.startsWith("zab: ") && r.err.size() > 15, qPrintable(r.err));
    }

    void aNegativeNumberIsAValue() {
        const Result r = zab({"run", write("servers 3\nstart all\n"), "--seed", "-1"});
        QCOMPARE(r.exitCode, 2);
        QVERIFY2(r.err.contains("'-1'"), qPrintable(r.err));
    }

    void plays() {
        const QString file = write("servers 3\nsay \"Hello.\"\nstart all\nrun until leader\nexpect leader S3\n");
        const Result r = zab({"run", file, "--digest"});
        QCOMPARE(r.exitCode, 0);
        QVERIFY(r.out.contains("Hello."));
        QVERIFY(r.err.isEmpty());
        QCOMPARE(zab({"run", file, "--digest"}).out, r.out);

        const Result quiet = zab({"run", file, "--digest", "--quiet"});
        QVERIFY(QRegularExpression("^[0-9a-f]{16}\n$").match(quiet.out).hasMatch());
        QVERIFY(r.out.endsWith(quiet.out));
        QVERIFY(zab({"run", file, "--digest", "--quiet", "--seed", "99"}).out != quiet.out);
        QVERIFY(zab({"run", file, "--quiet"}).out.isEmpty());
    }

    void whatTheScriptTakesBackIsNotTold() {
        const QString begin = "servers 3\nstart all\nrun until leader\nrun 1s\nC1 connect\nrun 1s\n", load = "C1 load outstanding 10 total 500\nrun until quiet\n", name = m_dir.filePath("back.json");
        const Result r = zab({"run", write(begin + load + "step back commit 400\n"), "--trace", name});
        QCOMPARE(r.exitCode, 0);
        QFile trace(name);
        QVERIFY(trace.open(QIODevice::ReadOnly));
        const QList<QByteArray> lines = trace.readAll().split('\n');
        QVERIFY(lines.size() > 1000);
        for (qsizetype i = 0; i + 1 < lines.size(); ++i) QVERIFY2(lines.at(i).startsWith("{\"id\":" + QByteArray::number(i) + ","), lines.at(i).constData());
        QVERIFY(r.out.contains(QStringLiteral("Events: %1.").arg(lines.size() - 1)));
    }

    void exploreFindsAndTheRunPlays() {
        const QString serving = "explore writes 2\nstart all\nrun until leader\nrun 1s\nC1 connect S3\nrun 1s\n";
        const Result clean = zab({"explore", write("servers 3\n" + serving), "--jobs", "2"}), apart = zab({"explore", write("servers 3\n" + serving), "--symmetry", "off"});
        QVERIFY2(clean.out.contains("up to 2 states count as one"), qPrintable(clean.out));
        QVERIFY2(apart.exitCode == 0 && !apart.out.contains("count as one"), qPrintable(apart.out));
        QCOMPARE(clean.exitCode, 0);
        QVERIFY2(apart.out.contains("4,155 distinct"), qPrintable(apart.out));
        const QString file = m_dir.filePath("found.lab");
        const Result found = zab({"explore", write("servers 3\nwithout fifo-links\n" + serving), "--out", file});
        QCOMPARE(found.exitCode, 1);
        QVERIFY2(found.out.contains("LocalPrimaryOrder"), qPrintable(found.out));
        QCOMPARE(zab({"run", file, "--quiet"}).exitCode, 0);
    }

    void chaosHoldsAndSaysWhatItSaw() {
        const Result r = zab({"chaos", "--seeds", "1..6", "--servers", "3", "--seconds", "5", "--jobs", "2"});
        QCOMPARE(r.exitCode, 0);
        QVERIFY2(r.out.contains("6 runs in") && r.out.contains("Rules that were never applied:"), qPrintable(r.out));
        QVERIFY(r.err.isEmpty());
    }
    // A release without numbers has all of its defects; the last release that is named counts.
    void chaosAsInARelease() {
        QCOMPARE(zab({"chaos", "--seeds", "1..2", "--as-in", "9.9.9"}).exitCode, 2);
        if (!zab::tests::triesAll()) QSKIP("shortening its run takes long: ZAB_ALL=1");
        const Result r = zab({"chaos", "--seeds", "1..20", "--as-in", "3.4.1", "ZOOKEEPER-1277", "--as-in", "3.4.11", "--out", m_dir.path()});
        QCOMPARE(r.exitCode, 1);
        static const QRegularExpression written(QStringLiteral("Written to (.*)\\.\n"));
        QFile lab(written.match(r.out).captured(1));
        QVERIFY2(lab.open(QIODevice::ReadOnly), qPrintable(r.out));
        const QByteArray text = lab.readAll();
        QVERIFY2(text.startsWith("version 2\n") && text.contains("as in 3.4.11 ZOOKEEPER-") && !text.contains("ZOOKEEPER-1277"), text.constData());
        QVERIFY2(r.out.contains("--as-in 3.4.11 ZOOKEEPER-") || !r.out.contains("A smaller run"), qPrintable(r.out));
        QCOMPARE(zab({"run", "--quiet", lab.fileName()}).exitCode, 0);
    }
    void chaosFindsABrokenRuleAndTheRunPlays() {
        const Result r = zab({"chaos", "--seeds", "1..400", "--servers", "3", "--seconds", "20", "--without", "vote-order", "--out", m_dir.path()});
        QCOMPARE(r.exitCode, 1);
        static const QRegularExpression seed(QStringLiteral("Seed (\\d+) violates (\\w+):"));
        const auto match = seed.match(r.out);
        QVERIFY2(match.hasMatch(), qPrintable(r.out));
        const QString file = m_dir.filePath("chaos-" + match.captured(1) + ".lab");
        QFile lab(file);
        QVERIFY(lab.open(QIODevice::ReadOnly));
        static const QRegularExpression smaller(QStringLiteral("A smaller run also violates (\\w+):"));   // what the rule guards, whatever fell first
        const auto other = smaller.match(r.out);
        QVERIFY(lab.readAll().endsWith("expect violation " + (other.hasMatch() ? other.captured(1) : match.captured(2)).toUtf8() + "\n"));
        QCOMPARE(zab({"run", "--quiet", file}).exitCode, 0);
    }

    void textsGiveNoOrdersToTheTerminal() {
        const QString file = write("servers 1\nsay \"x\\x1b[31m\\nsecond\"\nstart all\nrun until leader\nC1 connect S1\nC1 create \"/\\x1b[2J\\xc2\\x9b\"\nrun 1s\n"
                                   "expect znode \"/\\x1b\"\n");
        const Result r = zab({"run", file});
        QVERIFY(r.out.contains("x\\x1b[31m\n") && r.out.contains("/\\x1b[2J\\x9b"));
        for (const QString& text : {r.out, r.err})
            for (const QChar c : text) QVERIFY2(c == '\n' || (c.unicode() >= 0x20 && c.unicode() != 0x7f && (c.unicode() < 0x80 || c.unicode() >= 0xa0)), qPrintable(text));
    }
#ifdef Q_OS_LINUX
    // The narration and the trace come while it runs, and Ctrl+C leaves both whole.
    void aLongRunTellsWhileItGoesOn() {
        const QString file = write("servers 3\nstart all\nrun until leader\nrun 1s\nC1 connect\nC1 load outstanding 10\nrun 1000000s\n"), name = m_dir.filePath("long.json");
        QProcess process;
        process.start(QStringLiteral(ZAB_BINARY_DIR "/zab"), {"run", file, "--trace", name});
        QTRY_VERIFY(QFileInfo(name).size() > 0);
        QCOMPARE(::kill(static_cast<pid_t>(process.processId()), SIGINT), 0);
        QVERIFY(process.waitForFinished(zab::tests::kHangMs));
        QCOMPARE(process.exitStatus(), QProcess::CrashExit);   // by the signal, as ever
        QVERIFY(process.readAllStandardOutput().endsWith('\n'));
        QFile trace(name);
        QVERIFY(trace.open(QIODevice::ReadOnly));
        const QByteArray text = trace.readAll();
        QVERIFY(text.endsWith("}\n"));
        for (const QByteArray& line : text.chopped(1).split('\n')) QVERIFY2(QJsonDocument::fromJson(line).isObject(), line.constData());
    }
    void whatCannotBeWrittenIsSaid() {
        const QString file = write("servers 3\nstart all\nrun until leader\n");
        for (const QString& options : {QString(), QString(" --digest --quiet"), QString(" --trace - --quiet")}) {
            const Result r = shell("\"$ZAB\" run " + file + options + " > /dev/full");
            QCOMPARE(r.exitCode, 2);
            QVERIFY2(r.err.startsWith("zab: ") && r.err.count('\n') == 1, qPrintable(r.err));
        }
    }
    void aRunThatIsTooBigEndsWithASentence() {
        if (shell("ulimit -v 700000; \"$ZAB\" --version").err.contains("Sanitizer")) QSKIP("a sanitizer cannot start under a memory limit");
        const QString file = write("servers 3\nstart all\nrun until leader\nC1 connect S3\nrun 1s\nC1 load outstanding 60 bytes 1048000\nrun 1000000s\n");
        const Result r = shell("ulimit -v 700000; \"$ZAB\" run " + file + " --quiet");
        QCOMPARE(r.exitCode, 2);
        QCOMPARE(r.err, QString("zab: There is not enough memory for this run.\n"));
    }
#endif

    void failedExpectation() {
        const QString file = write("servers 3\nstart all\nrun until leader\nexpect leader S1\n");
        const Result r = zab({"run", file, "--quiet"});
        QCOMPARE(r.exitCode, 1);
        QVERIFY(r.out.isEmpty());
        QVERIFY2(r.err.contains(file + ":4:1:") && r.err.contains("expect leader S1") && r.err.contains("S3 leads"), qPrintable(r.err));
    }

    void anUnexpectedViolationIsSaid() {
        const QString halves = "servers 4\nwithout quorum-majority\npartition S1 S2 | S3 S4\nstart all\nrun 2s\n";
        const Result unexpected = zab({"run", write(halves), "--quiet"});
        QCOMPARE(unexpected.exitCode, 0);
        QVERIFY2(unexpected.err.contains(": Leadership1 is violated at "), qPrintable(unexpected.err));
        QCOMPARE(zab({"run", write(halves + "expect violation Leadership1\n"), "--quiet"}).err, QString());
    }

    void traceIsJsonLines() {
        const QString file = write("servers 3\nstart all\nrun until leader\n");
        const QString out = m_dir.filePath("trace.jsonl");
        QCOMPARE(zab({"run", file, "--quiet", "--trace", out}).exitCode, 0);
        QFile trace(out);
        QVERIFY(trace.open(QIODevice::ReadOnly));
        const QList<QByteArray> lines = trace.readAll().trimmed().split('\n');
        QVERIFY(lines.size() > 50);
        for (qsizetype i = 0; i < lines.size(); ++i) QCOMPARE(QJsonDocument::fromJson(lines[i]).object()["id"].toInteger(-1), i);
        QCOMPARE(zab({"run", file, "--trace", "-"}).out.trimmed().count('\n') + 1, lines.size());
    }

    void benchPrintsJson() {
        const Result r = zab({"bench", "engine", "--seconds", "0.05"});
        QCOMPARE(r.exitCode, 0);
        const QJsonObject o = QJsonDocument::fromJson(r.out.toUtf8()).object();
        for (const char* checks : {"checksOff", "checksOn"}) {
            const QJsonObject c = o[checks].toObject();
            QVERIFY(c["electionsPerSecond"].toDouble() > 0);
            QVERIFY(c["virtualSecondsPerSecondIdle"].toDouble() > 0);
            const QJsonObject load = c["transactions"].toObject()["servers5Outstanding128"].toObject();
            for (const char* field : {"committedPerSecond", "eventsPerSecond", "virtualSecondsPerSecond"}) QVERIFY(load[field].toDouble() > 0);
        }
    }

    /// How long anything takes is for a quiet machine and a person to judge.
    void benchOfTheWindowPrintsJson() {
        const Result r = zab({"bench", "ui", "--events", "20000"});
        QVERIFY2(r.exitCode == 0, qPrintable(r.err));
        QCOMPARE(r.err, QString());
        const QJsonObject o = QJsonDocument::fromJson(r.out.toUtf8()).object();
        QCOMPARE(o["events"].toInt(), 20000);
        const QMap<QString, QStringList> times{{"copy", {"milliseconds"}},
                                               {"explain", {"reasonMilliseconds", "forecastMilliseconds"}},
                                               {"seek", {"milliseconds"}},
                                               {"handOver", {"engineMilliseconds", "windowMilliseconds"}},
                                               {"timeline", {"milliseconds"}},
                                               {"plots", {"milliseconds"}},
                                               {"treeSwitch", {"equalMilliseconds", "otherMilliseconds"}}};
        for (auto part = times.begin(); part != times.end(); ++part)
            for (const QString& field : part.value()) {
                const QJsonObject time = o[part.key()].toObject()[field].toObject();
                QVERIFY2(time["median"].toDouble(-1) >= 0 && time["worst"].toDouble(-1) >= time["median"].toDouble(), qPrintable(part.key() + ' ' + field));
            }
        QVERIFY(o["seek"].toObject()["sameState"].toBool());
        QVERIFY(o["copy"].toObject()["branch"].toObject()["milliseconds"].toDouble() > 0);
        QVERIFY(o["longRun"]["events"].toInt() > 100000 && o["longRun"]["seek"]["sameState"].toBool());   // of which 40,000 are kept
        QVERIFY(o["longRun"]["bytesAfterClosing"].toDouble() <= o["longRun"]["bytes"].toDouble() / 10);
        QCOMPARE(o["views"]["overview"]["load"]["packets"].toInt(), 500);
        QCOMPARE(o["views"].toObject().size(), 10);   // with the folded Sequence view
        QVERIFY(o["history"]["notLinearizable"].toInt() > 10 && o["history"]["notChecked"] == 0);
        QVERIFY(o["traffic"]["minutes"].toDouble() >= 1 && o["chart"]["plotMilliseconds"]["worst"].isDouble());
        QCOMPARE(o["views"]["locks"]["lock"]["clients"].toInt(), 200);
        QCOMPARE(o["treeSwitch"].toObject()["znodes"].toInt(), 2000);
    }

private:
    QString write(const QString& script) {
        const QString name = m_dir.filePath(QString("%1.lab").arg(++m_files));
        QFile file(name);
        if (file.open(QIODevice::WriteOnly)) file.write(script.toUtf8());
        return name;
    }
    QTemporaryDir m_dir;
    int m_files = 0;
};

QTEST_GUILESS_MAIN(TestZab)
#include "tst_zab.moc"
