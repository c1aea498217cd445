// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/replies.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/sessions.h"

#include <algorithm>

namespace zab {
namespace {

bool bodyChanges(const TxnBody& body, const EditFilter& fits) {
    if (body.error() != ErrorCode::Ok) return false;
    if (const auto* multi = body.as<ops::MultiTxn>())
        return std::ranges::any_of(multi->parts, [&](const TxnBody& part) { return bodyChanges(part, fits); });
    if (const auto* close = body.as<ops::CloseSessionTxn>())
        return std::ranges::any_of(close->paths, [&](std::string_view path) { return fits(path, ZnodeEdit::Deleted); });
    const OpCode op = body.op();
    if (isCreate(op)) return fits(body.path(), ZnodeEdit::Created);
    if (op == OpCode::SetData) return fits(body.path(), ZnodeEdit::Set);
    return (op == OpCode::Delete || op == OpCode::DeleteContainer) && fits(body.path(), ZnodeEdit::Deleted);
}

Zxid committedBefore(const Event& e, const Trace& trace) {
    const Event* term = trace.lastMoment(EventKind::LeaderEstablished, e.id);
    if (!term) return {};
    const Event* commit = trace.newest({{EventKind::Committed}, term->actor, e.id, term->id});
    return commit ? fields::Write{*commit}.zxid() : fields::Established{*term}.lastZxid();
}

/// Searches the records in (seen, committed]. Only a log that has all of them proves that nothing was missed.
Freshness freshnessByLog(const TxnLog& log, Zxid seen, Zxid committed,
                         const std::function<bool(const Txn&)>& isMissed) {
    constexpr int kMostRecords = 20'000;  // about a millisecond
    int records = 0;
    Zxid oldest = committed.next();
    bool hasGap = false;
    for (auto file = log.files().rbegin(); file != log.files().rend(); ++file) {
        for (std::size_t i = recordsUpTo(*file, committed); i-- > 0;) {
            const Txn& txn = *file->records[i];
            hasGap = hasGap || (txn.zxid.next() < oldest && oldest.counter() > 1);
            oldest = txn.zxid;
            if (txn.zxid <= seen) return {.isFresh = !hasGap};
            if (++records > kMostRecords) return {};
            if (isMissed(txn)) return {.missed = txn.zxid};
        }
    }
    return {};
}

}  // namespace

Clause rejectionOf(ClientId client, OpCode op, const std::string& path, ServerId server, ErrorCode error) {
    const auto told = [&](ClauseId id) { return clauseOf(id, client, path, server, error); };
    const bool isAboutOnePath = server && opInfo(op).reply != OpInfo::kParts && !path.empty();
    switch (isAboutOnePath ? error : ErrorCode::SystemError) {
        case ErrorCode::NoNode: return told(isCreate(op) ? ClauseId::NoParent : ClauseId::NoZnode);
        case ErrorCode::NodeExists: return told(ClauseId::ZnodeExists);
        case ErrorCode::NotEmpty: return told(ClauseId::HasChildren);
        case ErrorCode::NoChildrenForEphemerals: return told(ClauseId::EphemeralParent);
        case ErrorCode::BadVersion: return told(ClauseId::OtherVersion);
        default: return clauseOf(ClauseId::Rejected, client, std::string(opName(op)), error);
    }
}

ServerId mostAdvanced(const Reach& reach) {
    const auto applied = [&reach](ServerId s) { return reach.server(s).applied(); };
    ServerId newest = reach.workingLeader;
    (reach.up + reach.frozen).forEach([&](ServerId s) {
        if (reach.replica(s).serving() && (!newest || applied(s) > applied(newest))) newest = s;
    });
    return newest;
}

Zxid writeMissingAt(const Reach& reach, ServerId server, std::string_view path, bool isOfChildren) {
    const ServerId ahead = mostAdvanced(reach);
    if (!ahead) return {};
    const Server& own = reach.server(server);
    const DataTree& newest = reach.server(ahead).tree();
    Zxid changed;
    if (const Znode* znode = newest.find(path)) {
        changed = isOfChildren ? znode->pzxid : znode->mzxid;
    } else if (own.tree().find(path)) {  // it was deleted, which its nearest ancestor records
        while (!newest.find(path)) path = parentPath(path);
        changed = newest.find(path)->pzxid;
    }
    return changed > own.applied() ? changed : Zxid();
}

std::size_t recordsUpTo(const LogFile& file, Zxid zxid) {
    std::size_t low = 0, high = file.readable();
    while (low < high) {
        const std::size_t middle = low + (high - low) / 2;
        if (file.records[middle]->zxid <= zxid) low = middle + 1;
        else high = middle;
    }
    return low;
}

TxnRef recordOf(const TxnLog& log, Zxid zxid) {
    for (const LogFile& file : log.files())
        if (const std::size_t count = recordsUpTo(file, zxid); count > 0 && file.records[count - 1]->zxid == zxid)
            return file.records[count - 1];
    return nullptr;
}

bool changesAny(const Txn& txn, const EditFilter& fits) { return bodyChanges(bodyOf(txn), fits); }

bool changes(const Txn& txn, std::string_view path, bool isOfChildren) {
    return changesAny(txn, [&](std::string_view changed, ZnodeEdit edit) {
        return isOfChildren ? edit != ZnodeEdit::Set && changed != "/" && parentPath(changed) == path : changed == path;
    });
}

bool deletes(const Txn& txn, std::string_view path) {
    return changesAny(txn, [path](std::string_view changed, ZnodeEdit edit) {
        return edit == ZnodeEdit::Deleted && changed == path;
    });
}

bool changesRead(const Txn& txn, OpCode read, std::string_view path) {
    if (!isGetChildren(read)) return changes(txn, path, false);
    const auto isOfItself = [path](std::string_view changed, ZnodeEdit edit) {
        return edit != ZnodeEdit::Set && changed == path;
    };
    return changes(txn, path, true) || changesAny(txn, isOfItself);
}

const Event* sendingOf(const Trace& trace, const Event& reply) {
    constexpr int kLongestChain = 24;
    const Event* e = &reply;
    for (int links = 0; e && links < kLongestChain; ++links, e = trace.find(e->cause))
        if (e->kind == EventKind::ReplySent && fields::Call{*e}.xid() == fields::Call{reply}.xid()) return e;
    return nullptr;
}

Freshness freshnessAt(Zxid seen, Zxid committed, const std::function<bool(const Txn&)>& matters, const World& world,
                      const SafetyChecker& checker) {
    const bool hasOneHistory = checker.violations().empty();
    // A read-only server may be ahead, with writes from its log that were never committed.
    if (seen >= committed) return {.isFresh = hasOneHistory && (seen == committed || seen.counter() == 0)};
    const auto isMissed = [&](const Txn& txn) { return matters(txn) && checker.wasCommitted(txn.zxid, txn.digest); };
    Freshness all;
    for (int s = 1; s <= world.config().serverCount(); ++s) {
        const TxnLog& log = world.host(ServerId{s}).server.replica().disk().log;
        const Freshness one = freshnessByLog(log, std::max(seen, all.missed), committed, isMissed);
        all.missed = std::max(all.missed, one.missed);
        all.isFresh = all.isFresh || (one.isFresh && (seen.counter() == 0 || recordOf(log, seen)));
    }
    all.isFresh = all.isFresh && hasOneHistory && all.missed == Zxid();
    return all;
}

Freshness freshnessOf(const Event& sent, const Trace& trace, const World& world, const SafetyChecker& checker) {
    const fields::Call call{sent};
    const Zxid seen = call.zxid(), committed = seen == checker.lastCommitted() ? seen : committedBefore(sent, trace);
    const auto matters = [&](const Txn& txn) { return changesRead(txn, call.op(), trace.text(sent.text)); };
    return freshnessAt(seen, committed, matters, world, checker);
}

ReadWait waitOfRead(const Event& sent, const Trace& trace) {
    const fields::Call read{sent};
    const Event* behind = nullptr;
    const Event* received =
        trace.newest({{EventKind::RequestReceived, EventKind::ReplySent}, sent.actor, sent.id}, [&](const Event& e) {
            const fields::Call call{e};
            if (call.session() != read.session()) return false;
            if (e.kind == EventKind::RequestReceived) return call.xid() == read.xid();
            if (!behind && (isWrite(call.op()) || call.op() == OpCode::Sync)) behind = &e;
            return false;
        });
    return received ? ReadWait{sent.time - received->time, behind} : ReadWait();
}

}  // namespace zab
