// SPDX-License-Identifier: GPL-3.0-or-later
// The faults that a test aims at a client: each hits exactly where it was aimed, breaks no property, and replays.
#include "engine/simulator/trace/event_fields.h"
#include "tests/engine/script_of.h"

#include <QtTest>

using namespace zab;
using zab::tests::OwnPlayer;
using zab::tests::scriptOf;

namespace {

/// S3 leads. C1 and the real C201 are at S1, and C2 is at the leader.
const std::string kConnected = R"(servers 3
start all
run until leader S3
run until quiet
C1 connect S1
run until quiet
C2 connect S3
run until quiet
C201 opens S1 from "127.0.0.1:5000" timeout 30000
run until quiet
)";
const std::string kSessionOfC1 = "0x0100000000000000";
const std::string kC201Returns = "C201 opens S2 from \"127.0.0.1:5001\" timeout 30000 session 0x0100000000000001\n";

struct Run : OwnPlayer {
    explicit Run(const std::string& lines, const std::string& opening = kConnected)
        : OwnPlayer(scriptOf(opening + lines + "expect no violation\n")) {
        failure = play() ? QString() : QString::fromStdString(english(problem()));
    }
    template <class Word>
    QStringList each(EventKind kind, Word wordOf) const {
        QStringList words;
        for (EventId id = 0; id < own.trace().size(); ++id)
            if (const Event& e = own.trace().at(id); e.kind == kind)
                words << QString::fromStdString(toString(e.actor) + " " + wordOf(e)).simplified();
        return words;
    }
    /// "C1 create /a OK"
    QStringList calls(EventKind kind) const {
        return each(kind, [this](const Event& e) {
            const fields::Call call{e};
            return std::string(opName(call.op())) + " " + own.trace().text(e.text) + " " +
                   std::string(errorName(call.error()));
        });
    }
    QStringList hits() const { return calls(EventKind::FaultInjected); }
    QStringList replies() const { return calls(EventKind::ClientReply); }
    /// Why the line is refused; empty if it is not.
    QString give(const std::string& line) {
        const auto parsed = parseLine(line, own.scenario());
        if (const auto* error = std::get_if<ScriptError>(&parsed))
            return QString::fromStdString(english(error->message));
        return QString::fromStdString(english(own.execute(std::get<Command>(std::get<Statement>(parsed).what), line)));
    }
    QString failure;
};

void row(const char* name, const std::string& lines, const char* hits = "") {
    QTest::newRow(name) << QString::fromStdString(lines).replace("; ", "\n") + '\n' << hits;
}

void addImmediateFaults() {
    row("expiry deletes the ephemeral znodes and tells the client",
        "C1 create /e ephemeral; run until quiet; expire C1; run 50ms; expect no znode /e and no session C1; "
        "expect session C2; run until C1 callback Expired within 5s");
    row("expiry by session id", "expire " + kSessionOfC1 + "; run 50ms; expect no session C1");
    row("expiry of a crashed client", "C1 crash; expire C1; run 50ms; expect no session C1");
    row("expiry of a real client", "expire C201; run 50ms; expect no session C201");
    row("a disconnected client keeps its session",
        "C1 create /e ephemeral; run until quiet; disconnect C1; run until C1 callback Disconnected within 200ms; "
        "run until C1 CONNECTED within 5s; expect session C1 and znode /e");
    row("a disconnected real client comes back",
        "disconnect C201; run 50ms; expect C201 NOT_CONNECTED; " + kC201Returns + "run 50ms; expect C201 CONNECTED");
    row("a refusing server keeps its clients",
        "refuse all; C3 connect S1; C1 create /a; run 3s; expect C3 CONNECTING and C1 reply OK; accept S2; "
        "run until C3 CONNECTED within 5s; expect C3 at S2");
    row("a delay counts in both directions, for one client",
        "delay C1 by 500ms; C1 exists /; C2 exists /; run 990ms; expect C1 no reply and C2 reply OK; run 20ms; "
        "expect C1 reply OK; delay C1 by 0s; run 2s; C1 exists /a; run 20ms; expect C1 reply NONODE");
}

void addFaultsAtRequests() {
    row("a lost request changes nothing",
        "on create lose request; C1 create /a; run 3s; expect C1 reply CONNECTIONLOSS and no znode /a; "
        "expect session C1; C1 create /a; run until C1 reply OK",
        "C1 create /a OK");
    row("a lost reply leaves the znode",
        "on create lose reply; C1 create /a; run 3s; expect C1 reply CONNECTIONLOSS and znode /a and session C1",
        "C1 create /a OK");
    row("a lost reply can be an error", "on delete lose reply; C2 delete /a; run 1s; expect C2 reply CONNECTIONLOSS",
        "C2 delete /a NONODE");
    row("a real client that tries again has two znodes",
        "C2 create /l; run until quiet; on create /l/* lose reply; C201 sends 1 create /l/n- ephemeral sequential; "
        "run 50ms; " +
            kC201Returns +
            "C201 sends 2 create /l/n- ephemeral sequential; run 50ms; "
            "expect znode /l/n-0000000000 and znode /l/n-0000000001",
        "C201 create /l/n- OK");
    row("an error changes nothing and keeps the connection",
        "on create fail with nodeexists; C1 create /a; run 50ms; expect C1 reply NODEEXISTS and no znode /a; "
        "expect C1 CONNECTED and C1 at S1",
        "C1 create /a NODEEXISTS");
    row("a failed read sets no watch",
        "on get fail with NOAUTH; C201 sends 1 get /zookeeper watch; run 50ms; C2 set /zookeeper \"x\"; run 50ms; "
        "expect no rule WatchTriggered",
        "C201 getData /zookeeper NOAUTH");
    row("the session has expired when the client is back",
        "C1 create /e ephemeral; run until quiet; on C1 any expire session; C1 create /a; "
        "run until C1 callback Disconnected within 200ms; expect znode /e; run until C1 callback Expired within 5s; "
        "run 50ms; expect no znode /e and no znode /a",
        "C1 create /a OK");
    row("a real client learns of the expiry",
        "on any expire session; C201 sends 1 exists /; run 50ms; expect session C201; " + kC201Returns +
            "run 50ms; expect no session C201 and C201 CLOSED",
        "C201 exists / OK");
    for (const std::string client : {"C1", "C2"}) {
        std::string write = client + " create /a; run 5s; expect down S3 and leader and ";
        write += client + " reply CONNECTIONLOSS; expect ";
        const std::string hit = client + " create /a OK";
        row(("a crash before the commit loses the write of " + client).c_str(),
            "on create crash leader before commit; " + write + "no znode /a", hit.c_str());
        row(("a crash after the commit keeps the write of " + client).c_str(),
            "on create crash leader after commit; " + write + "znode /a", hit.c_str());
    }
    row("the count skips what does not match",
        "on C1 create /a* nth 2 fail with NOAUTH; C2 create /a0; C1 exists /a1; C1 create /b; C1 create /a1; "
        "C1 create /a1/x; C1 create2 /a2; C1 create /a3; run 1s; expect znode /a1/x and znode /a3 and no znode /a2",
        "C1 create2 /a2 NOAUTH");
    row("'any' waits for a call of the program",
        "on any lose request; C201 sends -2 ping; C1 auth digest \"a:b\"; C2 close; run 15s; C1 sync /; run 1s",
        "C1 sync / OK");
    row("two faults hit two requests",
        "on any fail with NOAUTH; on any fail with BADVERSION; C1 create /a; C1 create /b; C1 create /c; run 1s; "
        "expect znode /c",
        "C1 create /a NOAUTH, C1 create /b BADVERSION");
    row("a close that is lost leaves the session",
        "on close lose request; C201 sends 1 close; run 1s; "
        "expect session C201",
        "C201 closeSession OK");
    row("a frozen server is hit once, when it thaws",
        "on create lose request; freeze S1; C1 create /a; run 100ms; thaw S1; run 3s; expect no znode /a",
        "C1 create /a OK");
}

}  // namespace

class TestAimedFaults : public QObject {
    Q_OBJECT

private slots:
    void protocol_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("hits");
        addImmediateFaults();
        addFaultsAtRequests();
    }
    void protocol() {
        QFETCH(QString, lines);
        QFETCH(QString, hits);
        const Run run(lines.toStdString());
        QCOMPARE(run.failure, QString());
        QCOMPARE(run.hits().join(", "), hits);
    }

    void replaysAndStepsBack_data() { protocol_data(); }
    void replaysAndStepsBack() {
        QFETCH(QString, lines);
        Run run(lines.toStdString());
        Lab& lab = run.own;
        run.give("say \"The end\"");
        const auto digests = [](const Lab& of) { return std::pair(of.trace().digest(), of.world().digest()); };
        const auto atEnd = digests(lab);
        const std::int64_t end = lab.step();
        for (const std::int64_t step : {end - 1, end - 20, end / 2, std::int64_t{0}}) {
            lab.seek(step);
            lab.seek(end);
            QVERIFY(digests(lab) == atEnd);
        }
        std::string saved = formatScript(lab.scenario(), lab.commands(), "saved");
        OwnPlayer again(scriptOf(saved));
        QVERIFY2(again.play(), english(again.problem()).c_str());
        QCOMPARE(again.own.world().digest(), atEnd.second);
        QCOMPARE(again.own.trace().size(), lab.trace().size());
        QCOMPARE(formatScript(again.own.scenario(), again.own.commands(), "saved"), saved);
    }

    void anErrorKeepsItsPlaceAmongReplies_data() {
        QTest::addColumn<QString>("opening");
        const QString start = "start all\nrun until quiet\n";
        QTest::newRow("follower") << "servers 3\n" + start + "C201 opens S1";
        QTest::newRow("leader") << "servers 3\n" + start + "C201 opens S3";
        QTest::newRow("slow leader") << "servers 3\n" + start + "processor S3 prepare 20ms\nC201 opens S3";
        QTest::newRow("slow follower") << "servers 3\n" + start + "processor S1 final 20ms\nC201 opens S1";
        QTest::newRow("standalone") << "servers 1\n" + start + "C201 opens S1";
    }
    void anErrorKeepsItsPlaceAmongReplies() {
        QFETCH(QString, opening);
        const Run run(R"(run 1s
on create nth 2 fail with NOAUTH
on sync fail with SYSTEMERROR
on multi fail with BADVERSION
C201 sends 1 create /a
C201 sends 2 create /b
C201 sends 3 sync /
C201 sends 4 create /c
C201 sends 5 multi delete /a | delete /c
C201 sends 6 exists /b
C201 sends 7 exists /c
run 1s
expire C201
run 1s
expect no session C201
)",
                      opening.toStdString() + " from \"127.0.0.1:5000\" timeout 30000\n");
        QCOMPARE(run.failure, QString());
        QCOMPARE(run.replies().join(", "),
                 "C201 create /a OK, C201 create /b NOAUTH, C201 sync / SYSTEMERROR, "
                 "C201 create /c OK, C201 multi /a BADVERSION, C201 exists /b NONODE, "
                 "C201 exists /c OK");
    }

    /// The timeline and the sequence diagrams find the two ends of an arrow in this way.
    void everyPacketThatIsHitHasAnEnd() {
        const Run run("on create fail with NOAUTH\nC1 create /a\nrefuse S2\nC3 connect S2\nrun 20ms\n");
        const Trace& trace = run.own.trace();
        const auto causeOf = [&trace](const Event& e) { return std::string(eventSchema(trace.at(e.cause).kind).name); };
        QCOMPARE(run.each(EventKind::PacketLost, causeOf), QStringList{"C3 packetSent"});
        QCOMPARE(run.each(EventKind::PacketDelivered, causeOf).filter("fault"), QStringList());
    }

    void aFaultThatWaitsIsPartOfTheWorld() {
        QVERIFY(Run("on create lose reply\n").own.world().digest() !=
                Run("on create lose request\n").own.world().digest());
    }

    void patterns() {
        for (const char* pattern : {"/a/b-1", "/a/*", "/*/*", "/a/b*", "/a/*1", "/a*/*-*1*"})
            QVERIFY2(matchesPathPattern(pattern, "/a/b-1"), pattern);
        for (const char* pattern : {"/a", "/*", "/a/b", "/a/*2", "/a/b-1/*", "*", "/a/b-12"})
            QVERIFY2(!matchesPathPattern(pattern, "/a/b-1"), pattern);
    }

    void aClaimNamesTheEarlierHolder() {
        const Run run(
            "C202 opens S2 from \"127.0.0.1:5002\" timeout 30000\nC201 claims /l\nC202 claims /m\n"
            "C202 claims /l\nC201 yields /l\nC202 yields /l\nC202 claims /l\n");
        QCOMPARE(run.failure, QString());
        const auto rivalOf = [](const Event& e) { return e.peer.isClient() ? toString(e.peer) : std::string(); };
        QCOMPARE(run.each(EventKind::ClientClaims, rivalOf).join(", "), "C201, C202, C202 C201, C202");
    }

    void badLinesSayWhyAndChangeNothing_data() {
        QTest::addColumn<QString>("why");
        const auto row = [](const char* line, const char* why) { QTest::newRow(line) << why; };
        row("expire", "expected a client (such as C201) or a session id");
        row("expire S1", "expected a client (such as C201) or a session id");
        row("expire 0xZ", "expected");
        row("expire 0x5", "There is no live session for 0x5.");
        row("expire C7", "There is no live session for C7.");
        row("expire C300", "C300");
        row("disconnect C7", "There is no open connection for C7.");
        row("disconnect 0x0", "There is no open connection for 0x0.");
        row("refuse", "expected a server");
        row("accept S9", "expected a server");
        row("delay C1", "expected 'by'");
        row("delay C1 by", "expected a delay");
        row("delay C300 by 1s", "C300");
        row("on", "expected an operation");
        row("on ping lose reply", "expected an operation");
        row("on create", "expected a fault");
        row("on create nth 0 lose reply", "expected the number of the request");
        row("on create lose", "reply");
        row("on create fail with OK", "expected an error");
        row("on create crash leader", "after");
        row("on create lose reply twice", "twice");
        row("C1 claims /l", "Only real clients");
        row("C201 claims l", "expected");
        row("C201 yields /l", "C201 does not claim /l.");
    }
    void badLinesSayWhyAndChangeNothing() {
        QFETCH(QString, why);
        Run run("");
        const std::pair before(run.own.trace().size(), run.own.world().digest());
        const QString said = run.give(QTest::currentDataTag());
        QVERIFY2(said.contains(why), qPrintable(said));
        QVERIFY(std::pair(run.own.trace().size(), run.own.world().digest()) == before);
    }

    void someCommandsNeedTheRightMoment() {
        Run run("C201 claims /l\nexpire C2\n");
        QCOMPARE(run.give("C201 claims /l"), "C201 already claims /l.");
        QCOMPARE(run.give("expire C2"), "There is no live session for C2.");
        run.give("freeze S3");
        QVERIFY(run.give("expire C1").startsWith("S3 is frozen"));
        run.give("crash S3");
        QCOMPARE(run.give("expire C1"), "Only a leader can expire a session, and there is none right now.");
    }
};

QTEST_APPLESS_MAIN(TestAimedFaults)
#include "tst_aimed_faults.moc"
