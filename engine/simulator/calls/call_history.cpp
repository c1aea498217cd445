// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/calls/call_history.h"

#include "engine/simulator/calls/call_recording.h"
#include "engine/simulator/calls/history_span.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/world/request_fault.h"
#include "engine/zookeeper/ops/check.h"
#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/sessions.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/server/payloads.h"

#include <algorithm>
#include <map>

namespace zab {
namespace {

using CallOutcome = HistoryCall::Outcome;

void addOpsOf(const Request& request, std::vector<ZnodeOp>& list) {
    if (const auto* multi = request.as<ops::Multi>()) {
        for (const Request& part : multi->parts) addOpsOf(part, list);
        return;
    }
    ZnodeOp& op = list.emplace_back(ZnodeOp{.op = opFamily(request.op()),
                                            .path = request.path(),
                                            .value = recordedValue(request.data()),
                                            .version = expectedVersion(request),
                                            .isEphemeral = isEphemeral(request.mode()),
                                            .isSequential = isSequential(request.mode()),
                                            .watches = request.watch()});
    if (const auto* check = request.as<ops::Check>()) op.version = check->version;
    if (const auto* create = request.as<ops::Create>()) op.after = create->after;
    if (const auto* set = request.as<ops::SetData>()) op.after = set->after;
}

void addEffectsOf(const TxnBody& body, std::vector<ZnodeOp>& list) {
    if (body.error() != ErrorCode::Ok) return;
    if (const auto* multi = body.as<ops::MultiTxn>()) {
        for (const TxnBody& part : multi->parts) addEffectsOf(part, list);
    } else if (const auto* close = body.as<ops::CloseSessionTxn>()) {
        for (const std::string& path : close->paths) list.push_back({OpCode::Delete, path});
    } else if (const auto* create = body.as<ops::CreateTxn>()) {
        list.push_back({.op = OpCode::Create,
                        .path = create->path,
                        .value = recordedValue(create->data),
                        .isEphemeral = create->ephemeral});
    } else if (body.as<ops::SetDataTxn>()) {
        list.push_back({OpCode::SetData, body.path(), recordedValue(body.data())});
    } else if (body.as<ops::DeleteTxn>()) {
        list.push_back({OpCode::Delete, body.path()});
    }
}

/// The servers change the znodes below /zookeeper by themselves.
bool isAboutContents(const ZnodeOp& op) {
    using enum OpCode;
    constexpr std::array kJudged{GetData, Exists, GetChildren, Create, SetData, Delete, Check, Sync};
    const bool isOfServers = op.path == "/zookeeper" || op.path.starts_with("/zookeeper/");
    return std::ranges::count(kJudged, op.op) > 0 && isValidPath(op.isSequential ? op.path + '0' : op.path) &&
           (!isOfServers || op.op == Sync) && (op.op != Delete || op.path != "/");
}

CallOutcome outcomeOfReply(const RecentCalls::Call& call, const Trace& trace) {
    using enum ErrorCode;
    const CallReply& reply = *call.reply();
    const bool wasNeverSent = call.end->event == call.record->event + 1;
    if (reply.error == ConnectionLoss || reply.error == SessionExpired || reply.error == AuthFailed)
        return wasNeverSent ? CallOutcome::NotJudged : CallOutcome::Unknown;
    if (reply.error == Ok) return reply.results.empty() ? CallOutcome::Unknown : CallOutcome::Known;
    const auto isItsError = [&reply](const Event& e) {
        const fields::Injected fault{{e}};
        return fault.xid() == reply.xid && static_cast<FaultKind>(fault.fault()) == FaultKind::FailWithError;
    };
    constexpr std::array kOfContents{NoNode, NodeExists, BadVersion, NotEmpty, NoChildrenForEphemerals};
    const bool isTrue =
        std::ranges::count(kOfContents, reply.error) > 0 && !reply.results.empty() &&
        !trace.newest({{EventKind::FaultInjected}, reply.client, call.end->event, call.record->event}, isItsError);
    return isTrue ? CallOutcome::Known : CallOutcome::NotJudged;
}

HistoryCall historyCallOf(const RecentCalls& recent, std::size_t index, const Trace& trace) {
    const RecentCalls::Call& made = recent.calls[index];
    HistoryCall call{.client = made.sent().client,
                     .session = made.session,
                     .op = opFamily(made.sent().request.op()),
                     .sent = made.record->event,
                     .sentAt = made.record->time};
    const Txn* txn = made.commit ? recent.commits[*made.commit].txn : nullptr;
    if (call.op != OpCode::CloseSession) addOpsOf(made.sent().request, call.ops);
    else if (txn) addEffectsOf(bodyOf(*txn), call.ops);
    if (made.end) {
        call.outcome = CallOutcome::Unknown;
        call.ended = made.end->event;
        call.endedAt = made.end->time;
    }
    if (const CallReply* reply = made.reply()) {
        call.outcome = outcomeOfReply(made, trace);
        call.error = reply->error;
        call.server = reply->server;
        if (call.outcome == CallOutcome::Known) call.zxid = reply->zxid;
        for (std::size_t i = 0; i < std::min(call.ops.size(), reply->results.size()); ++i)
            call.ops[i].result = reply->results[i];
        const ReadPlace place = placeOfRead(recent, index);
        if (place.saw) call.saw = recent.commits[*place.saw].txn->zxid;
        call.sawUncommitted = place.uncommitted.has_value();
        if (place.lastMissed) call.missed = recent.commits[*place.lastMissed].txn->zxid;
    }
    // A refused write takes a zxid too, but without its reply, the search must not try it as one that took effect.
    if (txn && bodyOf(*txn).error() == ErrorCode::Ok) call.zxid = txn->zxid;
    const bool lacksReply = call.outcome == CallOutcome::Unknown && call.error == ErrorCode::Ok && made.reply();
    if (!std::ranges::all_of(call.ops, isAboutContents) || (lacksReply && !call.isWrite()))
        call.outcome = CallOutcome::NotJudged;
    return call;
}

/// A write whose call is not in the span has no reply there, so it is judged like any other of unknown outcome.
void addCommits(CallHistory& history, const RecentCalls& recent) {
    for (const RecentCalls::Commit& commit : recent.commits) {
        std::vector<ZnodeOp> effects;
        if (commit.event >= history.first) addEffectsOf(bodyOf(*commit.txn), effects);
        std::erase_if(effects, [](const ZnodeOp& op) { return !isAboutContents(op); });
        if (effects.empty()) continue;
        history.commits.push_back({commit.event, commit.txn->zxid, effects, commit.isLost});
        const EventId sent = commit.call ? recent.calls[*commit.call].record->event : kNoEvent;
        const auto own = std::ranges::find(history.calls, sent, &HistoryCall::sent);
        if (own != history.calls.end() && own->outcome != CallOutcome::NotJudged) continue;
        history.calls.push_back({.session = commit.txn->session,
                                 .op = opFamily(bodyOf(*commit.txn).op()),
                                 .ops = std::move(effects),
                                 .outcome = CallOutcome::Unknown,
                                 .sent = commit.event,
                                 .sentAt = commit.time,
                                 .zxid = commit.txn->zxid});
    }
    std::ranges::stable_sort(history.calls, {}, &HistoryCall::sent);
}

/// What the verdict has to know of a znode at the start.
struct ZnodeInterest {
    bool inVersion = false, inNumber = false, inChildren = false;
};

std::map<std::string, ZnodeInterest> interestsOf(const CallHistory& history) {
    std::map<std::string, ZnodeInterest> interests;
    for (const HistoryCall& call : history.calls)
        for (const ZnodeOp& op : call.ops) {
            if (call.outcome == CallOutcome::NotJudged || op.op == OpCode::Sync) continue;
            if (op.op == OpCode::Create || op.op == OpCode::Delete)
                interests[std::string(parentPath(op.path))].inNumber |= op.isSequential;
            if (op.isSequential) continue;
            interests[op.path].inVersion |= op.version != -1;
            interests[op.path].inChildren |= op.op == OpCode::GetChildren && call.outcome == CallOutcome::Known;
        }
    return interests;
}

void addStart(CallHistory& history, const Trace& trace) {
    constexpr std::int32_t kMostChildren = 2000;
    std::map<std::string, ZnodeInterest> interests = interestsOf(history);
    const std::optional<DataTree> tree = committedTreeBefore(trace, history.first);
    history.hasStart = tree.has_value();
    for (const auto& [path, interest] : interests) {
        const Znode* znode = tree ? tree->find(path) : nullptr;
        if (!znode) continue;
        history.start.push_back({path, recordedValue(znode->data), interest.inVersion ? znode->version : -1,
                                 interest.inNumber ? znode->cversion : -1, znode->isEphemeral(), znode->numChildren});
        if (interest.inChildren && znode->numChildren > kMostChildren) history.hasStart = false;
        else if (interest.inChildren) history.start.back().children = tree->children(path);
    }
    for (HistoryCall& call : history.calls)
        for (ZnodeOp& op : call.ops)
            if (!interests[op.path].inVersion) op.result.version = -1;
}

void addNotifications(CallHistory& history, const Trace& trace) {
    EventId before = trace.size();
    while (history.notifications.size() < CallHistory::kMostCalls) {
        const Event* e =
            trace.newest({.kinds = {EventKind::ClientWatchEvent}, .before = before, .from = history.first});
        if (!e) break;
        history.notifications.push_back(
            {e->id, e->time, e->actor.client(), fields::Watch{{*e}}.type(), trace.text(e->text)});
        before = e->id;
    }
    std::ranges::reverse(history.notifications);
}

}  // namespace

CallHistory callHistoryOf(const Trace& trace, EventId question) {
    const RecentCalls recent(trace);
    const HistorySpan span = historySpanOf(recent, trace, question);
    CallHistory history{.first = span.first, .asked = question, .isWhole = span.isWhole};
    if (history.first == kNoEvent) return history;
    for (std::size_t i = 0; i < recent.calls.size(); ++i)
        if (recent.calls[i].record->event >= history.first) history.calls.push_back(historyCallOf(recent, i, trace));
    addCommits(history, recent);
    addStart(history, trace);
    addNotifications(history, trace);
    return history;
}

}  // namespace zab
