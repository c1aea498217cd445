// SPDX-License-Identifier: GPL-3.0-or-later
// The operations of engine/zookeeper/ops that need an ACL, a multi or a watch, each through its stages on one tree.
#include "engine/zookeeper/ops/check.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/set_acl.h"
#include "engine/zookeeper/ops/watches.h"
#include "tests/engine/zookeeper/tree/requests.h"

#include <QtTest>

using namespace zab;

namespace {

constexpr SessionId kOpsSession{7};

Acl anyoneMay(std::int32_t permissions) { return Acl({{permissions, {"world", "anyone"}}}); }

/// A connection without a login, which remembers what it is told.
class OpsAsker final : public Answering {
public:
    OpsAsker(const EnsembleConfig& config, const Standalone& zk, WatchTable& watches)
        : Answering(config, zk.tree, watches, kOpsSession, zk.zxid) {}

    const AuthIds& ids() const override { return m_ids; }
    void addId(AuthId id) override { m_ids.push_back(std::move(id)); }
    void notify(WatchEventType type, const std::string&) override { told.push_back(type); }
    void noteWatch(const std::string&, OpCode) override {}
    void decided(RuleId, std::array<std::int64_t, 6>, std::string) override {}

    std::vector<WatchEventType> told;

private:
    AuthIds m_ids;
};

}  // namespace

class TestOps : public QObject {
    Q_OBJECT
private slots:
    void aDeleteAsksTheParentsAcl() {
        Standalone zk;
        zk.request(ops::Create{.path = "/a", .acl = anyoneMay(AclEntry::kCreate)});
        zk.request(createRequest("/a/b"));
        zk.request(ops::Create{.path = "/c", .acl = anyoneMay(AclEntry::kRead)});
        QCOMPARE(zk.request(deleteRequest("/a/b")).reply.error, ErrorCode::NoAuth);
        QCOMPARE(zk.request(deleteRequest("/c")).reply.error, ErrorCode::Ok);
    }
    void setAclHasAVersionOfItsOwn() {
        Standalone zk;
        zk.request(createRequest("/a"));
        zk.request(setDataRequest("/a", "x"));
        QCOMPARE(zk.request(ops::SetAcl{.path = "/a", .version = 1}).reply.error, ErrorCode::BadVersion);
        QCOMPARE(zk.request(ops::SetAcl{.path = "/a", .version = 0}).reply.stat.aversion, 1);
    }
    void aMultiThatFailsChangesNothing() {
        Standalone zk;
        const Request stale = ops::Check{.path = "/a", .version = 5};
        const Reply reply = zk.request(ops::Multi{.parts = {createRequest("/a"), stale, createRequest("/b")}}).reply;
        QCOMPARE(reply.parts.size(), std::size_t{3});
        QCOMPARE(reply.parts[1].error, ErrorCode::BadVersion);
        QCOMPARE(reply.parts[2].error, ErrorCode::RuntimeInconsistency);
        QVERIFY(!zk.tree.find("/a") && !zk.tree.find("/b"));
    }
    void existsWatchesAZnodeThatIsNotThere() {
        const EnsembleConfig config;
        const Standalone zk;
        WatchTable watches;
        OpsAsker asker(config, zk, watches);
        QCOMPARE(Request(OpCode::GetData, "/a", true).answer(asker).error, ErrorCode::NoNode);
        QVERIFY(watches.empty());
        QCOMPARE(Request(OpCode::Exists, "/a", true).answer(asker).error, ErrorCode::NoNode);
        QVERIFY(watches.contains("/a", WatcherType::Data));
    }
    void aMissedWatchFiresAndIsNotSetAgain() {
        const EnsembleConfig config;
        Standalone zk;
        zk.request(createRequest("/a"));
        ops::SetWatches again;
        again.lists.relative = zk.zxid;
        again.lists.data = {"/a"};
        zk.request(setDataRequest("/a", "x"));
        WatchTable watches;
        OpsAsker asker(config, zk, watches);
        again.answer(asker);
        QVERIFY(asker.told == std::vector{WatchEventType::NodeDataChanged});
        QVERIFY(watches.empty());
    }
};

QTEST_APPLESS_MAIN(TestOps)
#include "tst_ops.moc"
