// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/pending_writes.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/wire/codes.h"
#include "ui/views/tree/tree_facts.h"

#include <map>
#include <set>

namespace zab {
namespace {

/// By zxid, with the refused ones.
std::map<Zxid, const LogCell*> entriesAheadOf(const ViewInput& in, const ServerView& shown) {
    std::map<Zxid, const LogCell*> entries;
    for (const ServerView* server : {&shown, in.server(in.cluster.leader)}) {
        if (!server) continue;
        for (const LogCell& entry : server->log)
            if (entry.zxid > shown.lastProcessed && !entry.voided && !entry.doomed) entries[entry.zxid] = &entry;
    }
    return entries;
}

struct OpenWriteCall {
    const ClientView* client = nullptr;
    const ClientCallView* call = nullptr;
    bool isRecent = false;  ///< the event of the call is in reach
};

/// By session and xid.
std::map<std::pair<std::int64_t, std::int64_t>, OpenWriteCall> openWriteCalls(const ClusterView& cluster) {
    static const std::set<std::string_view> writes = [] {
        std::set<std::string_view> names;
        for (const OpCode op : allOps())
            if (isWrite(op)) names.insert(opName(op));
        return names;
    }();
    std::map<std::pair<std::int64_t, std::int64_t>, OpenWriteCall> calls;
    for (const ClientView& client : cluster.clients)
        for (const ClientCallView& call : client.pending)
            if (client.alive && writes.contains(call.op) && isValidPath(call.path))
                calls[{client.session.value, call.xid}] = {&client, &call};
    return calls;
}

}  // namespace

// A call stays open until its reply arrives, which can be long after the shown server has applied it. Only the
// proposal tells its zxid, so a call that is older than the events in reach is left out.
std::vector<PendingWrite> pendingWritesOn(const ViewInput& in, const ServerView& shown) {
    const std::map<Zxid, const LogCell*> entries = entriesAheadOf(in, shown);
    auto calls = openWriteCalls(in.cluster);
    std::map<Zxid, SessionId> sessions;
    for (EventId id = in.oldestEvent(); id < in.trace.size() && !(entries.empty() && calls.empty()); ++id) {
        const Event& e = in.trace.at(id);
        if (e.kind == EventKind::ClientRequest) {
            if (const auto call = calls.find({fields::Call{e}.session().value, fields::Call{e}.xid()});
                call != calls.end())
                call->second.isRecent = true;
        } else if (e.kind == EventKind::ProposalMade) {
            const Zxid zxid = fields::Write{e}.zxid();
            if (entries.contains(zxid)) sessions[zxid] = fields::Proposal{e}.session();
            if (zxid <= shown.lastProcessed || entries.contains(zxid))
                calls.erase({fields::Proposal{e}.session().value, fields::Proposal{e}.xid()});
        }
    }
    std::vector<PendingWrite> writes;
    for (const auto& [zxid, entry] : entries) {
        if (!isValidPath(entry->path)) continue;
        const ClientView* client = sessions[zxid] ? ownerOfSession(in.cluster, sessions[zxid]) : nullptr;
        writes.push_back({entry->path, std::string(opName(entry->op)), client ? client->id : ClientId()});
    }
    // No server knows of a request that is still on its client's wire.
    const auto isOnWire = [&in](const OpenWriteCall& open) {
        return std::ranges::any_of(in.cluster.packets, [&open](const PacketView& packet) {
            return packet.from == ActorId(open.client->id) && packet.xid == open.call->xid;
        });
    };
    for (const auto& [key, open] : calls)
        if (open.isRecent && !isOnWire(open)) writes.push_back({open.call->path, open.call->op, open.client->id});
    return writes;
}

}  // namespace zab
