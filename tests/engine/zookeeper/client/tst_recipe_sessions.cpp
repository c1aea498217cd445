// SPDX-License-Identifier: GPL-3.0-or-later
// What becomes of a recipe when its connection or its session ends: who stands in line again, who is thrown out, what is tidied up (§10.7).
#include "tests/engine/zookeeper/client/scripted_client.h"

using namespace zab;
using namespace zab::testing;

namespace {

RecipeOptions part(RecipeKind kind, const std::string& path, RecipeRole role = RecipeRole::None) {
    RecipeOptions o;
    o.kind = kind;
    o.path = path;
    o.role = role;
    return o;
}
bool asks(const ScriptedClient& c, OpCode op, const std::string& path) { return c.call().op() == op && c.call().path() == path; }

}  // namespace

class TestRecipeSessions : public QObject {
    Q_OBJECT

private slots:
    void aLatchStandsInLineAgainInANewSession() {
        for (const bool old : {false, true}) {   // Curator's clock may end a session that the servers still have
            ScriptedClient c;
            const std::string path = createdAs(c, 0, like(RecipeLibrary::Curator, RecipeKind::Election));
            c.children({nameOf(path)});
            Reply own;
            own.stat.ephemeralOwner = c.session;
            c.answer(own);
            c.hear(LinkState::Down);
            c.hear(LinkState::Over);
            QVERIFY(c.part("/l").state == RecipeState::Lost);
            c.session = SessionId{0x200};
            c.hear(LinkState::Up);
            QVERIFY(c.call().op() == OpCode::GetChildren);
            if (old) c.children({nameOf(path)});
            if (old) c.answer(own);
            else c.children({});
            QVERIFY(c.background.size() == 1 && c.background[0].second.op() == OpCode::Delete && c.background[0].second.path() == path);
            QVERIFY(c.call().op() == OpCode::Create && !path.starts_with(c.call().path()));
        }
    }
    void aWaiterMayGetTheLockByTheZnodeOfItsOldSession() {
        ScriptedClient c;
        const std::string path = createdAs(c, 1, lock());
        c.children({"_c_f-lock-0000000000", nameOf(path)});
        c.answer({});
        c.hear(LinkState::Over);
        c.session = SessionId{0x200};
        c.hear(LinkState::Up);
        c.children({nameOf(path)});
        QVERIFY(c.ruled(RuleId::LockByOldZnode) && c.part("/l").state == RecipeState::Holding && c.part("/l").session == SessionId{0x100});
    }
    void whatWasLostIsGivenBackAllTheSame() {
        ScriptedClient c;
        const std::string path = createdAs(c, 0, lock());
        c.children({nameOf(path)});
        c.hear(LinkState::Over);
        QVERIFY(c.leave("/l") && c.part("/l").state == RecipeState::Done && c.calls.empty());
        QCOMPARE(c.background.size(), std::size_t{1});
        Reply lost;
        lost.error = ErrorCode::ConnectionLoss;
        c.recipes.replied(c.background[0].first, lost);   // guaranteed: again with the next connection
        c.hear(LinkState::Up);
        QVERIFY(c.background.size() == 2 && c.background[1].second.op() == OpCode::Delete && c.background[1].second.path() == path);
    }
    void whoHasGivenBackMayAskAgainBeforeTheDeleteIsAnswered() {   // InterProcessMutex.release forgets the lock; kazoo's waits for the answer
        for (const bool lost : {false, true}) {
            ScriptedClient c;
            const std::string path = createdAs(c, 0, lock());
            c.children({nameOf(path)});
            c.leave("/l");
            QVERIFY(asks(c, OpCode::Delete, path));
            if (lost) c.fails(ErrorCode::ConnectionLoss);
            QVERIFY(c.start(lock()) && c.part("/l").state == RecipeState::Starting);
            QCOMPARE(c.background.size(), std::size_t{lost});   // once: what is on its way is not sent again
            if (!lost) c.answer({});
            QVERIFY(c.call().op() == OpCode::Create && c.part("/l").state == RecipeState::Starting);
        }
        ScriptedClient c;
        const std::string path = createdAs(c, 0, like(RecipeLibrary::Kazoo));
        c.children({nameOf(path)});
        c.leave("/l");
        QVERIFY(!c.start(like(RecipeLibrary::Kazoo)));
    }
    void whoResignsTakesHisWatcherAlong() {
        ScriptedClient c;
        const std::string path = createdAs(c, 1, like(RecipeLibrary::Curator, RecipeKind::Election));
        c.children({"_c_f-latch-0000000000", nameOf(path)});
        c.answer({});
        QVERIFY(c.leave("/l"));
        QVERIFY(c.background.size() == 1 && c.background[0].second.op() == OpCode::CheckWatches && c.background[0].second.path() == "/l/_c_f-latch-0000000000");
    }
    void whoeverWaitsInADoubleBarrierIsThrownOutWithTheConnection() {
        ScriptedClient c;
        RecipeOptions o = part(RecipeKind::DoubleBarrier, "/d");
        o.count = 2;
        c.start(o);
        c.fails(ErrorCode::NoNode);
        const std::string znode = c.call().path();
        c.created(znode, Zxid::make(1, 1));
        c.children({"x"});
        QVERIFY(c.part("/d").state == RecipeState::Waiting);
        c.hear(LinkState::Down);
        QVERIFY(c.ruled(RuleId::DoubleBarrierThrows) && c.part("/d").state == RecipeState::Lost);
        c.hear(LinkState::Up);
        QVERIFY(c.calls.empty() && c.part("/d").state == RecipeState::Lost);
        QVERIFY(c.leave("/d") && asks(c, OpCode::Delete, znode));   // the session lives, and so does its znode
    }
    void aLostConnectionOpensADoubleBarrierWhileItReads() {   // not before: nobody waits for the monitor then
        for (const bool reads : {false, true}) {
            ScriptedClient c;
            RecipeOptions o = part(RecipeKind::DoubleBarrier, "/d");
            o.count = 3;
            c.start(o);
            c.fails(ErrorCode::NoNode);
            const std::string own = c.call().path();
            if (reads) c.created(own, z(1));
            c.fails(ErrorCode::ConnectionLoss);
            c.hear(LinkState::Down);
            c.hear(LinkState::Up);
            if (!reads) c.created(own, z(1));
            c.children({nameOf(own)});
            QVERIFY(c.ruled(RuleId::DoubleBarrierWokenTooEarly) == reads);
            QVERIFY(c.part("/d").state == (reads ? RecipeState::Holding : RecipeState::Waiting));
        }
    }
    void whoFindsHisOwnZnodeDoesNotEnterADoubleBarrier() {   // its create is not protected: NodeExistsException
        ScriptedClient c;
        RecipeOptions o = part(RecipeKind::DoubleBarrier, "/d");
        o.count = 1;
        c.start(o);
        c.fails(ErrorCode::NoNode);
        const std::string own = c.call().path();
        c.fails(ErrorCode::ConnectionLoss);
        c.hear(LinkState::Down);
        c.hear(LinkState::Up);
        c.fails(ErrorCode::NodeExists);
        QVERIFY(c.calls.empty() && c.part("/d").state == RecipeState::Lost && c.ruled(RuleId::RecipeCannotCreate));
        QVERIFY(c.leave("/d") && asks(c, OpCode::Delete, own));
    }
    void whoIsWokenBeforeHeWaitsDoesNotWait() {   // leave holds the monitor that the watcher notifies
        ScriptedClient c;
        RecipeOptions o = part(RecipeKind::DoubleBarrier, "/d");
        o.count = 1;
        c.start(o);
        c.answer({});   // ready is there
        const std::string own = nameOf(c.call().path());
        c.created(c.call().path(), z(1));
        c.leave("/d");
        c.children({"0", own});
        c.answer({});   // it watches 0, and deletes its own znode
        c.hear(WatchEventType::NodeDeleted, "/d/0");
        c.answer({});
        QVERIFY(asks(c, OpCode::GetChildren, "/d"));
    }
    void kazooBeginsWithTheReadingWhenADeleteIsUnknown() {   // client.retry(_inner_get)
        ScriptedClient c;
        RecipeOptions o = part(RecipeKind::Queue, "/q", RecipeRole::Take);
        o.like = RecipeLibrary::Kazoo;
        c.start(o);
        c.answer({});
        c.children({"entry-100-0000000001"});
        Reply x;
        x.data = "x";
        c.answer(x);
        c.fails(ErrorCode::ConnectionLoss);
        c.hear(LinkState::Up);
        QVERIFY(asks(c, OpCode::GetData, "/q/entry-100-0000000001"));
        c.fails(ErrorCode::NoNode);
        QVERIFY(c.ruled(RuleId::QueueNobodyKnowsWho) && asks(c, OpCode::GetChildren, "/q"));
    }
};

QTEST_APPLESS_MAIN(TestRecipeSessions)
#include "tst_recipe_sessions.moc"
