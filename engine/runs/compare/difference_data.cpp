// SPDX-License-Identifier: GPL-3.0-or-later
// Where the data of two worlds differ: writes, log cells, znodes.
#include "engine/runs/compare/difference_parts.h"
#include "engine/zookeeper/server/payloads.h"

#include <algorithm>
#include <set>

namespace zab {
namespace {

constexpr std::size_t kWalkedZnodes = 64;  // a larger tree is not walked
constexpr std::size_t kToldBytes = 120;

/// In its log, or on the way there. O(files * log records).
const Txn* txnAt(const World& world, ServerId server, Zxid zxid) {
    const Replica& replica = world.host(server).server.replica();
    for (const TxnRef& txn : replica.syncQueue())
        if (txn->zxid == zxid) return txn.get();
    for (const LogFile& file : replica.disk().log.files())
        for (std::size_t low = 0, high = file.readable(); low < high;) {
            const std::size_t middle = (low + high) / 2;
            const Txn& txn = *file.records[middle];
            if (txn.zxid == zxid) return &txn;
            if (txn.zxid < zxid) low = middle + 1;
            else high = middle;
        }
    return nullptr;
}

std::string contentOfWrite(const Txn& txn) {
    const auto* change = dynamic_cast<const TreePayload*>(txn.payload.get());
    return change ? std::string(opName(change->body.op())) + " " + change->body.path() + " " +
                        change->body.data().substr(0, kToldBytes)
                  : std::string();
}

WriteFate fateOfWrite(const World& world, const ClusterView& view, Zxid zxid) {
    WriteFate fate;
    const ProposalView* open = nullptr;
    for (const ServerView& s : view.servers) {
        if (const auto p = std::ranges::find(s.outstanding, zxid, &ProposalView::zxid); p != s.outstanding.end())
            open = &*p;
        const Txn* txn = txnAt(world, s.id, zxid);
        if (!txn) continue;
        // SNAP may leave in a follower's log what its leader has never had.
        if (s.serving && zxid <= s.lastCommitted &&
            (zxid > s.diskSnapshot || zxid.epoch() == s.diskSnapshot.epoch() || s.id == view.leader))
            return {WriteFate::Stage::Committed, 0, 0, contentOfWrite(*txn)};
        fate = {WriteFate::Stage::Logged, fate.count + 1, 0, contentOfWrite(*txn)};
    }
    if (open) return {WriteFate::Stage::Proposed, static_cast<int>(open->acks.size()), open->needed, fate.what};
    return fate;
}

/// Of each server the newest write, and the oldest that waits for ACKs.
void compareWrites(Differences& d, const TwoWorlds& worlds) {
    std::set<Zxid> zxids;
    for (const ClusterView& view : d.views)
        for (const ServerView& s : view.servers) {
            if (!s.log.empty()) zxids.insert(s.log.back().zxid);
            if (!s.outstanding.empty()) zxids.insert(s.outstanding.front().zxid);
        }
    for (const Zxid zxid : zxids) {
        const std::array fates{fateOfWrite(*worlds[0], d.views[0], zxid), fateOfWrite(*worlds[1], d.views[1], zxid)};
        // While nobody serves, no server says what is committed: that takes no commit back.
        const auto isSafe = [&](std::size_t i) {
            return fates[i].stage == WriteFate::Stage::Committed ||
                   (fates[i].stage == WriteFate::Stage::Logged && fates[i].count >= d.views[i].needed);
        };
        if (isSafe(0) && isSafe(1) && fates[0].what == fates[1].what) continue;
        const auto print = [](const WriteFate& f) { return fingerprintOf(f.stage, f.count, f.what); };
        noteDifference(d, {Aspect::Write, {}, {}, zxid}, print(fates[0]), print(fates[1]));
        d.writes[zxid] = fates;
    }
}

std::uint64_t printOfCell(const World& world, const ServerView& s, Zxid zxid, bool bothServe) {
    const Txn* txn = txnAt(world, s.id, zxid);
    const auto cell = std::ranges::find(s.log, zxid, &LogCell::zxid);
    if (!txn && cell == s.log.end()) return 0;
    const LogLook older = s.serving && zxid <= s.lastProcessed ? LogLook::Applied : LogLook::Fsynced;
    const LogLook look = cell == s.log.end() ? older : cell->look;
    return fingerprintOf(bothServe ? look : std::min(look, LogLook::Fsynced),
                         txn ? txn->digest : 0);  // only a server that serves tells what is committed
}

void compareTrees(Differences& d, const ServerView& a, const ServerView& b) {
    if (!isRunning(a) || !isRunning(b) || a.tree.digest() == b.tree.digest()) return;
    noteDifference(d, {Aspect::Tree, a.id}, a.tree.digest(), b.tree.digest());
    std::set<std::string> paths;
    const auto gather = [&paths](const std::string& path, const Znode&) {
        if (path != "/") paths.insert(path);
    };
    for (const ServerView* s : {&a, &b}) {
        if (s->tree.size() <= kWalkedZnodes) s->tree.walk("/", gather);
        for (const LogCell& cell : s->log)
            if (!cell.path.empty()) paths.insert(cell.path);
    }
    for (const std::string& path : paths) {
        const Znode *inA = a.tree.find(path), *inB = b.tree.find(path);
        if (inA && inB && inA->data == inB->data) continue;
        noteDifference(d, {Aspect::Znode, a.id, {}, {}, path}, inA ? fingerprintOf(inA->data) : 0,
                       inB ? fingerprintOf(inB->data) : 0);
    }
}

}  // namespace

void compareData(Differences& d, const TwoWorlds& worlds) {
    compareWrites(d, worlds);
    for (const ServerView& a : d.views[0].servers) {
        const ServerView* b = serverIn(d.views[1], a.id);
        if (!b) continue;
        const bool serve = a.serving && b->serving;
        for (const ServerView* s : {&a, b})
            for (const LogCell& cell : s->log)
                noteDifference(d, {Aspect::LogCell, a.id, {}, cell.zxid}, printOfCell(*worlds[0], a, cell.zxid, serve),
                               printOfCell(*worlds[1], *b, cell.zxid, serve));
        compareTrees(d, a, *b);
    }
}

}  // namespace zab
