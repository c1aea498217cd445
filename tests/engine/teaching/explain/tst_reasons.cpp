// SPDX-License-Identifier: GPL-3.0-or-later
// Every error code and every state of a client has a reason of its own, and what is unusual comes first.
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/trace/read_record.h"
#include "tests/engine/teaching/explain/told.h"

#include <QtTest>

using namespace zab;
using namespace zab::tests;

class TestReasons : public QObject {
    Q_OBJECT

    /// Lines that lead to the situation, and a part of the reason.
    using Example = std::pair<QString, QString>;

    static std::map<ErrorCode, Example> errorExamples() {
        return {
            {ErrorCode::SystemError,
             {"C1 connect S1; C2 connect S2; run 1s; on C1 create /a fail with SYSTEMERROR; C1 create /a",
              "An injected fault made the server reply with SYSTEMERROR"}},
            {ErrorCode::RuntimeInconsistency,
             {"C1 connect S1; C2 connect S2; run 1s; on C1 create /a fail with RUNTIMEINCONSISTENCY; C1 create /a",
              "An injected fault"}},
            {ErrorCode::MarshallingError,
             {"C1 connect S1; C2 connect S2; run 1s; on C1 create /a fail with MARSHALLINGERROR; C1 create /a",
              "An injected fault"}},
            {ErrorCode::ConnectionLoss,
             {"C1 connect S1; C2 connect S2; run 1s; C1 create /a; crash S1", "S1 crashed."}},
            {ErrorCode::Unimplemented,
             {"C1 connect S1; C2 connect S2; run 1s; C1 create /a ttl 5s", "extendedTypesEnabled, which is off"}},
            {ErrorCode::BadArguments,
             {"C1 connect S1; C2 connect S2; run 1s; C1 delete /zookeeper", "/zookeeper belongs to ZooKeeper itself"}},
            {ErrorCode::NewConfigNoQuorum,
             {"servers 5; spare S4 S5; set reconfigEnabled yes; set superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"; start S1 S2 S3; run 2s; C1 connect S3; C1 auth digest \"super:test\"; run 1s; crash S1; run 1s; C1 reconfig add S4 S5",
              "[NewListLacksServers]"}},
            {ErrorCode::ReconfigInProgress,
             {"servers 5; spare S4 S5; set reconfigEnabled yes; set superDigest \"super:D/InIHSb7yEEbrWz8b9l71RjZJU=\"; start all; run 2s; C1 connect S3; C1 auth digest \"super:test\"; run 1s; crash S1; fsync S4 2s; fsync S5 2s; C1 reconfig add S4 S5; C1 reconfig remove S1; run 5s",
              "one at a time"}},
            {ErrorCode::ReconfigDisabled,
             {"C1 connect S1; C2 connect S2; run 1s; C1 reconfig remove S2", "needs reconfigEnabled"}},
            {ErrorCode::NoNode,
             {"C1 connect S1; C2 connect S2; run 1s; C1 create /a/b",
              "No write had created /a by then. ZooKeeper does not create missing parents."}},
            {ErrorCode::NoAuth,
             {"C1 connect S1; C2 connect S2; run 1s; C2 create /a acl \"world:anyone:r\"; run 1s; C1 set /a \"x\"",
              "C1 needed the WRITE permission on /a"}},
            {ErrorCode::BadVersion,
             {"C1 connect S1; C2 connect S2; run 1s; C1 create /a; run 1s; C2 set /a \"x\"; run 1s; C1 set /a \"y\" version 0",
              "C1 expected version 0, but C2's write 1.4 had made it 1."}},
            {ErrorCode::NoChildrenForEphemerals,
             {"C1 connect S1; C2 connect S2; run 1s; C2 create /a ephemeral; run 1s; C1 create /a/b",
              "C2 had created /a earlier, with write 1.3. An ephemeral znode cannot"}},
            {ErrorCode::NodeExists,
             {"C1 connect S1; C2 connect S2; run 1s; C2 create /a; run 1s; C2 set /a \"x\"; run 1s; C1 create /a",
              "C2 had created /a earlier, with write 1.3."}},
            {ErrorCode::NotEmpty,
             {"C1 connect S1; C2 connect S2; run 1s; C2 create /a; C2 create /a/b; run 1s; C1 delete /a",
              "C2 had created /a/b earlier, with write 1.4."}},
            {ErrorCode::SessionExpired,
             {"C1 connect S1; C2 connect S2; run 1s; expire C1; run 150ms; C1 get /; run 5s",
              "[SessionExpiresOnCommand]"}},
            {ErrorCode::InvalidAcl,
             {"C1 connect S1; C2 connect S2; run 1s; C1 create /a acl \"auth::r\"",
              "The auth scheme also needs credentials."}},
            {ErrorCode::AuthFailed,
             {"C1 connect S1; C2 connect S2; run 1s; C1 auth magic \"word\"; C1 get /", "[AuthRefused]"}},
            {ErrorCode::SessionMoved,
             {"C1 connect S1; C2 connect S2; run 1s; on C1 create /a fail with SESSIONMOVED; C1 create /a",
              "An injected fault"}},
            {ErrorCode::NotReadOnly,
             {"servers 3; set readonlymode.enabled yes; start all; run 1s; cut S1; run 30s; C1 connect S1 read-only; run 1s; C1 create /a",
              "[ReadOnlyRefuses]"}},
            {ErrorCode::NoWatcher, {"C1 connect S1; C2 connect S2; run 1s; C1 unwatch /a", "[NoWatchToRemove]"}},
            {ErrorCode::QuotaExceeded,
             {"servers 3; set enforceQuota yes; start all; run 1s; C1 connect; C1 create /q; C1 create /zookeeper/quota/q; C1 create /zookeeper/quota/q/zookeeper_limits \"countHardLimit=1\"; C1 create /zookeeper/quota/q/zookeeper_stats \"count=0,bytes=0\"; run 1s; C1 create /q/a",
              "The quota of /q is “countHardLimit=1”, and its subtree now holds “count=1,bytes=0”."}},
        };
    }

    // There is no default, so a new state does not compile until it has an example.
    static Example exampleOf(Client::State state) {
        switch (state) {
            case Client::State::Idle: return {"C2 connect S2; run 1s", "C1 has not tried to connect yet."};
            case Client::State::Connecting: return {"freeze S1; C1 connect S1; run 1s", "its server, S1, is frozen"};
            case Client::State::Connected: return {"C1 connect S1; run 1s", "C1 was told to connect to S1."};
            case Client::State::Cleaning: return {"C1 connect S1; run 1s; crash S1; run 20ms", "S1 crashed."};
            case Client::State::Waiting:
                return {"C1 connect S1; run 1s; refuse all; crash S1; run 150ms",
                        "C1 tries the next server on its list"};
            case Client::State::Closed:
                return {"C1 connect S1; run 1s; C1 close; run 1s", "C1 closed its own session."};
            case Client::State::Dead: return {"C1 connect S1; run 1s; C1 crash; run 1s", "C1 has crashed."};
            case Client::State::Expired:
                return {"C1 connect S1; run 1s; cut C1; run 20s; heal all; run 10s", "so it expired the session"};
            case Client::State::AuthFailed:
                return {"C1 connect S1; C1 auth magic \"word\"; run 1s", "[AuthRefused] [ClientAuthFails]"};
        }
        return {};
    }

private slots:
    void everyErrorCodeHasItsOwnReason() {
        const std::map<ErrorCode, Example> examples = errorExamples();
        for (const auto& [code, name] : allErrors()) {
            if (code == ErrorCode::Ok) continue;
            QVERIFY2(examples.contains(code), name.data());
            const auto& [lines, expected] = examples.at(code);
            OwnPlayer run(scriptOf(onFiveServers(lines + "; run 1s")));
            QVERIFY2(run.play(), qPrintable(lines));
            const Trace& trace = run.own.trace();
            const Event* reply = trace.newest({{EventKind::ClientReply}, ClientId{1}}, [code = code](const Event& e) {
                return fields::Call{e}.error() == code;
            });
            QVERIFY2(reply, qPrintable(lines));
            const QString said =
                englishOf(explain(run.own, {.kind = Subject::Kind::Event, .event = reply->id}).front(), trace);
            QVERIFY2(said.contains(expected), qPrintable(lines + '\n' + said));
        }
    }

    void everyStateOfAClientHasItsOwnReason() {
        for (int i = 0; i <= static_cast<int>(Client::State::AuthFailed); ++i) {
            const auto state = static_cast<Client::State>(i);
            const auto [lines, expected] = exampleOf(state);
            OwnPlayer run(scriptOf(onFiveServers(lines)));
            QVERIFY(run.play());
            QVERIFY2(run.own.world().clients().front()->client.state() == state, qPrintable(lines));
            const QString said = englishOf(explain(run.own, subjectNamed("C1")).front(), run.own.trace());
            QVERIFY2(said.contains(expected), qPrintable(lines + '\n' + said));
        }
    }

    void aReadKeepsItsValueThroughSeeksAndBranches() {
        OwnPlayer run(scriptOf(onFiveServers(R"(C1 connect S1; C1 create /a "x"; C1 create /b "y"; run 1s)")));
        QVERIFY(run.play());
        Lab& lab = run.own;
        lab.keepNewest(4096);
        const auto read = [&lab](const char* path) {
            ZAB_CHECK(lab.execute(ClientCall{ClientId{1}, Request(OpCode::GetData, path)}).empty());
            for (const SimTime end = lab.world().now() + msec(10); lab.stepInput(end);) {}
            return lab.trace().newest({{EventKind::ClientReply}})->id;
        };
        const auto valueAt = [](const Lab& one, EventId id) {
            const ReadRecord* record = one.trace().readAt(id);
            return record ? record->value : "none";
        };
        const std::int64_t before = lab.step();
        const EventId first = read("/a");
        const Lab branch = lab;
        lab.seek(before);
        QCOMPARE(valueAt(lab, first), "none");
        const EventId second = read("/b");
        const std::int64_t after = lab.step();
        QCOMPARE(valueAt(lab, second), "y");
        QCOMPARE(valueAt(branch, first), "x");

        // A value leaves memory with its event, and comes back with it.
        EventId last = second;
        while (lab.trace().firstKept() < 8192) last = read("/a");
        const std::int64_t end = lab.step();
        QCOMPARE(valueAt(lab, second), "none");
        lab.seek(after);
        QCOMPARE(valueAt(lab, second), "y");
        lab.seek(end);
        QCOMPARE(valueAt(lab, last), "x");
    }

    void theMainAnswerIsAboutTheSurprise_data() {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("subject");
        QTest::addColumn<QString>("expected");
        const auto add = [](const char* name, const char* lines, const char* subject, const char* expected) {
            QTest::newRow(name) << lines << subject << expected;
        };
        add("slow disk", "fsync S3 500ms", "S3",
            "What is unusual about S3? An fsync on S3 now takes 500 ms. The leader waits only for the fastest quorum");
        add("slow quorum", "fsync S1 500ms; fsync S2 500ms; fsync S3 500ms", "",
            "Why are writes slow? An fsync on S1S2S3 now takes 500 ms.");
        add("leader in a minority", "partition S1 S2 S3 | S4 S5; run 2s", "S5",
            "Why is S5 still LEADING? S5 keeps its role until syncLimit runs out");
        add("zxid without a write", "crash S5; run 2s; start S5; run 2s; crash S4; run 2s", "S5",
            "Zxid 2.0 is not a write.");
        add("only ids count",
            "servers 3; without vote-order; start all; run 1s; C1 connect S1; crash S3; run 1s; C1 create /a; run 1s; crash S2; start S3; run 2s",
            "S3", "only by its larger id");
        add("granted timeout", "C1 connect timeout 1s; run 1s; C1 crash; run 1s", "C1",
            "C1 asked for a session timeout of 1000 ms, but the server raised it to minSessionTimeout, 4000 ms.");
        add("sequence number",
            "C1 connect S1; C2 connect S2; run 1s; C1 create /q; C1 create /q/x; C1 delete /q/x; C1 create /q/n sequential; run 1s",
            "/q/n0000000001", "The number, 1,");
        add("unused container", "C1 connect S1; C2 connect S2; run 1s; C1 create /c container; run 3m", "/c",
            "has never had a child");
        add("emptied parent",
            "C1 connect S1; C2 connect S2; run 1s; C1 create /c container; C1 create /c/x; C1 delete /c/x; run 90s; C1 create /c/y; run 1s",
            "C1", "[ContainerIsEmpty]");
        add("failed multi",
            "C1 connect S1; C2 connect S2; run 1s; C1 create /a; C1 multi create /b | check /a version 7; run 1s", "C1",
            "Operation 2 of 2 failed (check on /a), so the multi changed nothing. C1 expected version 7, but the version was 0.");
        add("late write", "C1 connect S1; run 1s; freeze S5; C1 create /a; run 3s; thaw S5; run 1s", "C1",
            "S5 were frozen. [thaw S5]");
        add("lost race", "C1 connect S1; C2 connect S5; run 1s; C1 create /a; C2 create /a; run 1s", "C1",
            "C2's reached the leader before C1's.");
        add("dead owner", "C1-C2 connect; C1 create /m ephemeral; run 1s; C1 crash; C2 create /m; run 1s", "C2",
            "C1 crashed. /m was ephemeral, but the session in which C1 created it had not expired yet.");
        add("long outage", "C1 connect S1; C1 create /a ephemeral; run 1s; crash all; run 40s; start all; run 5s", "/a",
            "Only a leader with a quorum can end a session, and there was none for 40");
        add("watch never set", "C1 connect S1; C2 connect S2; run 1s; C1 get /w watch; run 1s; C2 create /w; run 1s",
            "C1", "C1's read of /w returned NONODE, so no watch was set.");
        add("queued notification",
            "C1 connect S1; C2 connect S2; run 1s; C1 create /a; C1 create /b; C1 get /a watch; C1 get /b watch; run 1s; C1 callback 9s; C2 set /a \"x\"; C2 set /b \"x\"; run 1s",
            "C1", "it waits in C1's EventThread");
        add("frozen holder", "C1 connect S1; C2 connect S2; run 1s; C1 lock /l; run 1s; C2 lock /l; freeze C1; run 20s",
            "C1", "a frozen process handles nothing");
        add("client ahead of its server",
            "C1 connect S1; run 1s; cut S3; C1 create /a; run 1s; cut C1-S1; cut C1-S2; cut C1-S4; cut C1-S5; C1 connect S3; run 1s",
            "C1", "S3 refused C1, because C1 had seen zxid 1.2 and S3 was only at 1.1.");
    }
    void theMainAnswerIsAboutTheSurprise() {
        QFETCH(QString, lines);
        QFETCH(QString, subject);
        QFETCH(QString, expected);
        OwnPlayer run(scriptOf(onFiveServers(lines)));
        QVERIFY(run.play());
        const QString said = englishOf(explain(run.own, subjectNamed(subject)).front(), run.own.trace());
        QVERIFY2(said.contains(expected), qPrintable(said));
    }
};

QTEST_GUILESS_MAIN(TestReasons)
#include "tst_reasons.moc"
