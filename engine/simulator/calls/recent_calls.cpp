// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/calls/recent_calls.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/trace/trace.h"
#include "engine/zookeeper/server/payloads.h"

#include <map>

namespace zab {
namespace {

std::size_t firstRecentRecord(const Trace& trace, std::size_t end) {
    constexpr int kMostRequests = 250;
    constexpr std::size_t kMostRecords = 3000;
    const std::size_t oldest = std::max(trace.callsBefore(trace.firstKept()), end - std::min(end, kMostRecords));
    std::size_t first = end;
    for (int requests = 0; first > oldest && requests < kMostRequests; --first)
        if (std::holds_alternative<SentCall>(trace.calls()[first - 1]->what)) ++requests;
    return first;
}

/// A call that is made while its client connects goes out with the session that the client then gets.
SessionId sessionOfCall(const RecentCalls::Call& call, const Trace& trace) {
    if (call.sent().session) return call.sent().session;
    const EventId end = call.end ? call.end->event : trace.size();
    const Event* connected = trace.newest({{EventKind::ClientConnected}, call.sent().client, end, call.record->event});
    return connected ? fields::Session{*connected}.session() : SessionId();
}

void joinCommits(RecentCalls& recent) {
    std::map<std::pair<SessionId, std::int64_t>, std::size_t> writes;
    std::size_t next = 0;
    for (std::size_t i = 0; i < recent.commits.size(); ++i) {
        RecentCalls::Commit& commit = recent.commits[i];
        // A real client numbers its calls anew on each connection, so only earlier calls count.
        for (; next < recent.calls.size() && recent.calls[next].record->event < commit.event; ++next)
            if (const RecentCalls::Call& call = recent.calls[next]; isWrite(call.sent().request.op()))
                writes[{call.session, call.sent().xid}] = next;
        const auto found = writes.find({commit.txn->session, commit.txn->xid});
        if (found == writes.end()) continue;
        commit.call = found->second;
        recent.calls[found->second].commit = i;
        writes.erase(found);
    }
}

}  // namespace

RecentCalls::RecentCalls(const Trace& trace) {
    const std::size_t end = trace.callsBefore(trace.size()), first = firstRecentRecord(trace, end);
    if (first > trace.calls().first()) before = trace.calls()[first - 1]->committed;
    std::map<std::pair<ClientId, std::int64_t>, std::size_t> open;
    for (std::size_t i = first; i < end; ++i) {
        const CallRecord& record = *trace.calls()[i];
        if (const auto* sent = std::get_if<SentCall>(&record.what)) {
            open[{sent->client, sent->xid}] = calls.size();
            calls.push_back({&record});
        } else if (const auto* reply = std::get_if<CallReply>(&record.what)) {
            if (const auto call = open.extract({reply->client, reply->xid})) calls[call.mapped()].end = &record;
        } else if (const auto* crash = std::get_if<CrashOfCallers>(&record.what)) {
            for (Call& call : calls)
                if (!call.end && crash->first <= call.sent().client && call.sent().client <= crash->last)
                    call.end = &record;
        } else {
            const auto& commit = std::get<CommittedTxns>(record.what);
            if (commits.empty() && commit.txns.empty()) before = record.committed;
            for (auto old = commits.rbegin(); old != commits.rend() && old->txn->zxid > record.committed; ++old)
                old->isLost = true;
            for (const TxnRef& txn : commit.txns) commits.push_back({record.event, record.time, txn.get()});
        }
    }
    for (Call& call : calls) call.session = sessionOfCall(call, trace);
    joinCommits(*this);
}

std::optional<DataTree> committedTreeBefore(const Trace& trace, EventId event) {
    const auto commitAt = [&trace](std::size_t i) { return std::get_if<CommittedTxns>(&trace.calls()[i]->what); };
    const std::size_t end = trace.callsBefore(event);
    std::vector<const CommittedTxns*> since;
    std::optional<DataTree> tree;
    for (std::size_t i = end; i-- > trace.calls().first() && !tree;)
        if (const CommittedTxns* commit = commitAt(i)) {
            if (commit->tree) tree = commit->tree;
            else since.push_back(commit);
        }
    if (!tree && trace.lastMoment(EventKind::LeaderEstablished, event)) return std::nullopt;
    // Before the first leader, the tree is the one that this leader will find on its disk.
    for (std::size_t i = end; !tree && i < trace.callsBefore(trace.size()); ++i)
        if (const CommittedTxns* commit = commitAt(i)) return commit->tree;
    if (!tree) return DataTree();
    TreeChanges unheard;
    unheard.areWanted = false;
    for (auto commit = since.rbegin(); commit != since.rend(); ++commit)
        for (const TxnRef& txn : (*commit)->txns)
            applyTo(*tree, {txn->zxid, txn->session, txn->timeMs}, bodyOf(*txn), unheard);
    return tree;
}

}  // namespace zab
