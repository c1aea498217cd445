// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/calls/call_recording.h"

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/trace/call_record.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/verdicts/replies.h"
#include "engine/simulator/world/world.h"

#include <algorithm>

namespace zab {
namespace {

/// A kept tree makes the server copy what it changes next, so only some commits keep theirs.
constexpr int kCommitsPerTree = 32;
constexpr std::size_t kMostListed = 1000, kMostInherited = 1000;

bool isRecorded(OpCode op) { return isProgramCall(op) || op == OpCode::CloseSession; }

const Client& clientOfCall(const Event& e, const World& world) {
    return world.clients()[static_cast<std::size_t>(e.actor.client().value - 1)]->client;
}

/// A call that its own library has refused is in no queue.
std::optional<Request> requestOf(const Event& e, const World& world, const Trace& trace) {
    const Client& client = clientOfCall(e, world);
    const std::int64_t xid = fields::Call{e}.xid();
    for (const auto* queue : {&client.outgoing(), &client.pending()})
        for (auto call = queue->rbegin(); call != queue->rend(); ++call)
            if (call->body->xid == xid) return call->body->request;
    const bool isLast = !trace.newest({{EventKind::ClientRequest}, e.actor, trace.size(), e.id + 1});
    return isLast ? std::optional(client.lastCall()) : std::nullopt;
}

OpResult resultOfOp(OpCode op, const Reply& reply) {
    if (reply.error != ErrorCode::Ok) return {reply.error};
    OpResult result{.value = isCreate(op) ? reply.path : recordedValue(reply.data), .children = reply.children};
    if (op == OpCode::GetData || op == OpCode::Exists || op == OpCode::SetData) result.version = reply.stat.version;
    std::ranges::sort(result.children);
    return result;
}

std::vector<OpResult> resultsOfCall(const Event& e, const World& world, const Trace& trace) {
    const fields::Call call{e};
    const bool hasParts = opInfo(call.op()).reply == OpInfo::kParts;
    if (call.error() != ErrorCode::Ok && !hasParts) return {{call.error()}};
    const Client& client = clientOfCall(e, world);
    const bool isLast = !trace.newest({{EventKind::ClientReply}, e.actor, trace.size(), e.id + 1});
    const Reply* reply = isLast ? &client.lastReply() : client.keptReplies().find(e.time, call.xid());
    if (!reply) return {};
    std::vector<OpResult> results;
    for (const Reply& part : hasParts ? std::span(reply->parts) : std::span(reply, 1)) {
        if (part.children.size() > kMostListed) return {};
        results.push_back(resultOfOp(hasParts ? part.op : call.op(), part));
    }
    return results;
}

/// Returns the newest transactions in (after, last], the oldest first.
std::vector<TxnRef> inheritedTxns(const TxnLog& log, Zxid after, Zxid last) {
    std::vector<TxnRef> txns;
    for (auto file = log.files().rbegin(); file != log.files().rend(); ++file)
        for (std::size_t i = recordsUpTo(*file, last); i-- > 0 && file->records[i]->zxid > after;)
            if (txns.size() < kMostInherited) txns.push_back(file->records[i]);
    std::ranges::reverse(txns);
    return txns;
}

TxnRef newestRecordOf(const TxnLog& log, Zxid zxid) {
    for (auto file = log.files().rbegin(); file != log.files().rend(); ++file)
        if (const std::size_t count = recordsUpTo(*file, zxid); count > 0)
            return file->records[count - 1]->zxid == zxid ? file->records[count - 1] : nullptr;
    return nullptr;
}

/// The first server that applies a write is the leader, at the moment of the commit. Returns false for the others.
bool noteCommit(CallRecord& record, const Event& e, const World& world, const Trace& trace) {
    const Server& server = world.host(e.actor.server()).server;
    const TxnLog& log = server.replica().disk().log;
    const bool isTakeover = e.kind == EventKind::LeaderEstablished;
    const Zxid zxid = isTakeover ? fields::Established{e}.lastZxid() : fields::Write{e}.zxid();
    if (!isTakeover && zxid <= record.committed) return false;
    CommittedTxns commit;
    if (isTakeover && trace.lastMoment(e.kind, e.id)) commit.txns = inheritedTxns(log, record.committed, zxid);
    if (TxnRef txn = isTakeover ? nullptr : newestRecordOf(log, zxid)) commit.txns.push_back(std::move(txn));
    ++record.commitsSinceTree;
    const bool isTreeDue = record.commitsSinceTree >= kCommitsPerTree || commit.txns.empty();
    if (isTakeover || (isTreeDue && server.applied() == zxid)) {
        commit.tree = server.tree();
        record.commitsSinceTree = 0;
    }
    record.committed = zxid;
    record.what = std::move(commit);
    return true;
}

}  // namespace

void recordCalls(const Event& e, const Command* command, const World& world, Trace& trace) {
    CallRecord record{e.id, e.time};
    if (const std::size_t place = trace.callsBefore(e.id); place > trace.calls().first()) {
        record.committed = trace.calls()[place - 1]->committed;
        record.commitsSinceTree = trace.calls()[place - 1]->commitsSinceTree;
    }
    if (e.kind == EventKind::Command) {
        const auto* crash = std::get_if<CrashClient>(command);
        if (!crash) return;
        record.what = CrashOfCallers{crash->client, std::max(crash->client, crash->last)};
    } else if (e.kind == EventKind::ClientRequest) {
        const fields::Call call{e};
        std::optional<Request> request = isRecorded(call.op()) ? requestOf(e, world, trace) : std::nullopt;
        if (!request) return;
        record.what = SentCall{e.actor.client(), call.session(), call.xid(), *std::move(request)};
    } else if (e.kind == EventKind::ClientReply) {
        const fields::Call call{e};
        if (!isRecorded(call.op())) return;
        record.what = CallReply{e.actor.client(),
                                call.session(),
                                call.xid(),
                                e.peer.server(),
                                call.zxid(),
                                call.error(),
                                resultsOfCall(e, world, trace)};
    } else if (!noteCommit(record, e, world, trace)) {
        return;
    }
    trace.addCall(std::move(record));
}

std::string recordedValue(std::string_view data) {
    constexpr std::size_t kWholeBytes = 120, kKeptBytes = 100;
    if (data.size() <= kWholeBytes) return std::string(data);
    std::size_t kept = kKeptBytes;
    while (kept > 0 && (static_cast<unsigned char>(data[kept]) & 0xc0U) == 0x80U) --kept;  // A letter stays whole.
    return std::string(data.substr(0, kept)) + "…#" + std::to_string(hashBytes(data));
}

}  // namespace zab
