// SPDX-License-Identifier: GPL-3.0-or-later
// zab explain gives the real reason in the situations that a class asks about, and refuses what it cannot explain.
#include "tests/app/zab_process.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestZabExplain : public QObject {
    Q_OBJECT

    Called explain(const QString& actions, const QStringList& words) {
        const QString script =
            "servers 5\nstart all\nrun 1s\nC1 connect S1\nC2 connect S2\nrun 1s\nC1 create /a \"v1\"\nrun 1s\n" +
            actions + '\n';
        return callZab(QStringList{"explain", fileWith(m_folder, script.toUtf8())} + words);
    }

    static constexpr const char* kStuckWrite =
        "C2 connect S5\nrun 1s\npartition S1 S2 S3 C1 | S4 S5 C2\nC2 set /a \"v2\"\nrun 1s";
    QTemporaryDir m_folder;

private slots:
    void givesTheReason_data() {
        QTest::addColumn<QString>("actions");
        QTest::addColumn<QString>("subject");
        QTest::addColumn<QStringList>("parts");
        const auto row = [](const char* name, const QString& actions, const QString& subject,
                            const QStringList& parts) { QTest::newRow(name) << actions << subject << parts; };
        row("the newest zxid wins",
            "crash S3\ncrash S4\ncrash S2\nC1 set /a \"v2\"\nrun 100ms\ncrash S5\nstart S3 S4\nrun 30s", "S1",
            {"Why is S1 the leader?\n  Before the election, S2, S3, S4, and S5 crashed.",
             "S1 had the newest history: zxid 1.4 against S4's 1.3."});
        row("the old leader returns", "crash S5\nrun 5s\nstart S5\nrun 5s", "S5",
            {"Why isn't S5 the leader?", "A quorum was already following S4, so S5 joined without a new election.",
             "[Crash S4]"});
        row("no quorum", "crash S1\ncrash S2\ncrash S3\nrun 20s", "S5",
            {"Why is S5 LOOKING?\n  S5 can reach no voter but S4 (votes: 2 possible, 3 needed).\n  S1, S2, and S3 have crashed.",
             "[Start S1]"});
        row("a stuck write", kStuckWrite, "C2",
            {"Why is C2 still waiting?\n  Write 1.4 needs 3 ACKs, but has been acknowledged only by S4 and S5.\n  The partition separates S5 from S1, S2, and S3.",
             "C2 gets CONNECTIONLOSS.", "S3 becomes the leader, and write 1.4 is lost.", "[Heal now]",
             "write 1.4 is committed."});
        row("a discarded write", kStuckWrite + QString("\nrun 30s\nheal all\nrun 60s"), "1.4",
            {"Why was write 1.4 lost?\n  A partition separated S5 from S1, S2, and S3 (that has been undone since).",
             "S3 won the election without it."});
        row("TRUNC", kStuckWrite + QString("\ncrash S5\ncrash S4\nheal all\nrun 15s\nstart S5\nrun 1s"), "S5",
            {"Why did S5 get a TRUNC from S3?",
             "S5's last write was 1.4, which is not in S3's history, so S5 had to go back to 1.3."});
        row("an old value", "cut S2-S5\nC1 set /a \"v2\"\nrun 100ms\nC2 get /a\nrun 100ms", "C2",
            {"Why did C2 read an old value of /a?", "lacked the committed write 1.4.\n  S2's link to S5 was cut."});
        row("a spent watch", "C2 get /a watch\nrun 1s\nC1 set /a \"v2\"\nrun 1s\nC1 set /a \"v3\"\nrun 1s", "C2",
            {"Why wasn't C2 notified about /a again?", "its watch fired at write 1.4, and a watch fires only once.",
             "[Read again]"});
        row("a crashed holder", "C1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\nC1 crash\nrun 4s", "C2",
            {"Why isn't it C2's turn at /l?", "C1 has crashed.\n  C1's session has ", "it is C2's turn at /l."});
        row("a frozen holder", "C1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\nfreeze C1\nrun 20s", "C1",
            {"Why does C1 still think that it holds /l?\n  C1 was frozen.", "C1 does not know yet"});
        row("an ephemeral znode", "C1 create /e ephemeral\nrun 1s\nC1 crash\nrun 20s", "/e",
            {"Why doesn't /e exist on S5?\n  C1 crashed.", "expired the session.", "deleted /e."});
        row("a frozen leader", "freeze S5\nrun 2s", {},
            {"Why is there no working leader?\n  S5 is frozen.", "S4 becomes the leader.",
             "[Thaw S5] S5 remains the leader."});
        row("the last straw", "crash S1\ncrash S2\nrun 1s\ncut S3-S5\nrun 1s", "S5",
            {"LEADING?\n  S1 and S2 crashed.", "S5's link to S3 is cut."});
        row("an old crash is not to blame", "crash S3\nrun 30s\nfsync S1 S2 S4 S5 25s\nC1 set /a \"v2\"\nrun 8s", "C1",
            {"Why did C1 get CONNECTIONLOSS?\n  An fsync on S1, S2, S4, and S5 now takes 25 s."});
        row("a loop", "fill S2\nC1 set /a \"v2\"\nrun 5s", "S2",
            {"S2's disk is full.", "has had to start over at least", "[Free S2's disk]"});
        row("a healed link", "partition S1 S2 | S3 S4\ncrash S5\nrun 30s\nheal all\nrun 300ms", {},
            {"TCP will not get the delayed packets through for another"});
        row("a session that will expire", "cut C1\nrun 1s", "C1", {"C1's session expires."});
        row("followers that TCP holds up", "cut S5\nrun 9s\nheal all\nrun 100ms", "S5",
            {"Why is S5 still LEADING?", "S5 lacks a quorum", "TCP will not get"});
        row("a holder that only changes its server", "C1 lock /l\nrun 1s\nC2 lock /l\nrun 1s\ncrash S1", "C2",
            {"C1 has not given up its place at /l."});
        row("no place in line", "cut C1\nC1 lock /l\nrun 60s", "C1", {"C1 gave up on /l before it knew"});
        row("a crash behind a partition", "partition S1 S5 | S2 S3 S4\nrun 1s\nfreeze S2\ncrash S3", "S5",
            {"LEADING?\n  S5 keeps its role until",
             "for now.\n  The partition separates S5 from S2, S3, and S4.\n  If"});
        row("a refused attempt", "crash S3 S4 S5\nrun 200ms\nC1 create /b\nrun 3s", "C1",
            {"S1 closed C1's connection, because"});
        row("a watch whose write is open", "C2 get /a watch\nrun 1s\nfsync all 2s\nC1 set /a \"v2\"\nrun 1s", "C2",
            {"Why wasn't C2 notified about /a?\n  An fsync on every server was set to take 2 s.\n  Write 1.4 is",
             "C2 is notified about /a."});
        row("a real client", "C201 opens S1 from \"127.0.0.1:5000\" timeout 20000\nrun 1s\ncrash S5\nrun 100ms", "C201",
            {"S1 closed C201's connection", "That depends on a real client"});
        row("a harmless cut", "cut S1-S2", "s1-s2", {"Neither S1 nor S2 follows the other"});
    }
    void givesTheReason() {
        QFETCH(QString, actions);
        QFETCH(QString, subject);
        QFETCH(QStringList, parts);
        const Called called = explain(actions, subject.isEmpty() ? QStringList() : QStringList{subject});
        QVERIFY2(called.code == 0, qPrintable(called.err));
        for (const QString& part : parts)
            QVERIFY2(called.out.contains(part), qPrintable(part + "\nis not in:\n" + called.out));
    }

    void aRepairInTheJsonIsALineThatWorks() {
        const QJsonObject answer =
            QJsonDocument::fromJson(explain(kStuckWrite, {"1.4", "--json"}).out.toUtf8())["answers"][0].toObject();
        QCOMPARE(answer["question"]["id"].toString(), "WhyNotCommitted");
        QCOMPARE(answer["facts"][0]["values"][0].toArray(), QJsonArray({"S4", "S5"}));
        const QString step = QString::number(answer["facts"][1]["step"].toInteger());
        QVERIFY(explain(kStuckWrite, {"S5", "--at", "step" + step}).out.startsWith("Why is S5 still LEADING?"));
        const QString repaired =
            kStuckWrite + QString("\n%1\nrun 5s").arg(answer["repairs"][0]["commands"][0].toString());
        QVERIFY(explain(repaired, {"1.4"}).out.startsWith("Why is write 1.4 committed?"));
    }

    void programsGetEachTopicAndTheReasonOfAnOldWatch() {
        const QString actions =
            "C2 get /a watch\nrun 1s\nC1 set /a \"v2\"\nrun 1s\ncrash S4\nrun 3s\nC1 set /a \"v3\"\nrun 1s";
        const QJsonArray changes =
            QJsonDocument::fromJson(explain(actions, {"--json"}).out.toUtf8())["changes"].toArray();
        QStringList lines;
        for (const auto& change : changes)
            lines << change.toObject()["id"].toString() + ' ' + change.toObject()["topic"].toString();
        QCOMPARE(lines.mid(0, 2), QStringList({"Wrote requests", "WatchSpent watches"}));
    }

    void withoutASubjectItListsWhatChanged() {
        const QString actions = "C1 create /e ephemeral\nrun 1s\nC1 crash\nrun 20s";
        QVERIFY(explain(actions, {}).out.startsWith("What changed?\n  C1's session expired, so /e was deleted.\n"));
        const QJsonValue change = QJsonDocument::fromJson(explain(actions, {"--json"}).out.toUtf8())["changes"][0];
        QCOMPARE(change["id"].toString(), "ExpiredWithZnode");
        QCOMPARE(change["values"].toArray(), QJsonArray({"C1", "/e"}));
        QVERIFY(explain(actions, {"C1"}).out.startsWith("Why"));
    }

    void aHexadecimalZxidNamesTheSameWrite() {
        const Called hex = explain({}, {"0x100000003"});
        QVERIFY2(hex.out.contains("1.3"), qPrintable(hex.out));
        QCOMPARE(hex.out, explain({}, {"1.3"}).out);
    }

    void speaksChinese() {
        const QString out = explain(kStuckWrite, {"C2", "--lang", "zh_CN"}).out;
        QVERIFY2(out.startsWith("为什么 C2 还在等待？") && !out.contains(QRegularExpression("\\b(the|is|In)\\b")),
                 qPrintable(out));
    }

    void saysThatItLeavesOutLaterActions() {
        const QString note = "This leaves out the actions that come later in this run.";
        QVERIFY(explain("crash S5\nrun 1s", {"--at", "1.5s"}).out.contains(note));
        QVERIFY(!explain("crash S5\nrun 1s", {}).out.contains(note));
    }

    void keepsQuietAtAnOpenQuestion() {
        const Called called =
            callZab({"explain", ZAB_SOURCE_DIR "/resources/lessons/01-first-election.lab", "--at", "text2"});
        QCOMPARE(called.code, 0);
        QCOMPARE(called.out.trimmed(), "Explanations are hidden until the open question is answered.");
    }

    void forecastsNothingBeforeAQuestion() {
        const QString out =
            callZab({"explain", ZAB_SOURCE_DIR "/resources/lessons/02-newest-history.lab", "--at", "text1"}).out;
        QVERIFY2(out.contains("Forecasts are hidden") && !out.contains("In "), qPrintable(out));
    }

    void anUnknownSubjectGetsOneSentence() {
        for (const char* subject :
             {"S9", "S0", "C7", "C0", "9.9", "7.0", "/nowhere", "/a//b", "leader", "", "S1-S1", "S1-S9"}) {
            const Called called = explain({}, {subject});
            QVERIFY2(called.code == 2 && called.out.isEmpty() && called.err.trimmed().count('\n') == 0, subject);
        }
        QCOMPARE(explain({}, {"S1", "S2"}).code, 2);
        QCOMPARE(explain({}, {"--at", "9h"}).code, 2);
    }
};

QTEST_GUILESS_MAIN(TestZabExplain)
#include "tst_zab_explain.moc"
