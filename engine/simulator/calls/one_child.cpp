// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/calls/one_child.h"

#include "engine/simulator/calls/order_search.h"

#include <algorithm>
#include <set>

namespace zab {
namespace {

/// The znode has this path in the smaller history, where its parent always exists.
constexpr const char* kOnlyChild = "/child";

/// Returns what the operation does or says about whether the child exists.
std::optional<ZnodeOp> opOnChild(const ZnodeOp& op, const std::string& child, bool isKnown) {
    const bool isOfChild = op.isSequential ? isKnown && op.result.value == child : op.path == child;
    if (isOfChild && (op.op == OpCode::Create || op.op == OpCode::Delete)) return ZnodeOp{op.op, kOnlyChild};
    if (!isKnown || op.op != OpCode::GetChildren || op.path != parentPath(child)) return std::nullopt;
    const bool isListed = std::ranges::binary_search(op.result.children, baseName(child));
    return ZnodeOp{.op = OpCode::Exists, .path = kOnlyChild, .result = {isListed ? ErrorCode::Ok : ErrorCode::NoNode}};
}

/// A parent gives out each number once, so one call stands for all that may have got the child's.
std::optional<HistoryCall> sequentialCreateOf(const std::string& child, const CallHistory& history,
                                              const CallSet& known) {
    const auto mayMakeIt = [&child](const ZnodeOp& op) { return op.isSequential && child.starts_with(op.path); };
    std::optional<HistoryCall> first;
    for (std::size_t i = 0; i < history.calls.size(); ++i) {
        const HistoryCall& call = history.calls[i];
        if (std::ranges::none_of(call.ops, mayMakeIt)) continue;
        if (known[i] && std::ranges::count(call.ops, child, [](const ZnodeOp& op) { return op.result.value; }) > 0)
            return std::nullopt;
        if (!known[i] && !first)
            first = {.op = OpCode::Create, .ops = {{OpCode::Create, kOnlyChild}}, .sent = call.sent};
    }
    return first;
}

bool isImpossibleFor(const std::string& child, const CallHistory& history, const CallSet& known) {
    constexpr int kMostSteps = 500;
    const auto parent = std::ranges::find(history.start, parentPath(child), &StartingZnode::path);
    const bool wasListed = parent != history.start.end() && parent->children &&
                           std::ranges::binary_search(*parent->children, baseName(child));
    std::vector<StartingZnode> start{{.path = "/", .childCount = wasListed ? 1 : 0}};
    if (wasListed) start.push_back({kOnlyChild});
    std::vector<HistoryCall> calls;
    for (std::size_t i = 0; i < history.calls.size(); ++i) {
        const HistoryCall& call = history.calls[i];
        if (call.outcome == HistoryCall::Outcome::NotJudged || (known[i] && call.error != ErrorCode::Ok)) continue;
        HistoryCall part{.client = call.client,
                         .session = call.session,
                         .op = call.op,
                         .outcome = known[i] ? HistoryCall::Outcome::Known : HistoryCall::Outcome::Unknown,
                         .sent = call.sent,
                         .ended = call.ended,
                         .zxid = call.zxid};
        for (const ZnodeOp& op : call.ops)
            if (std::optional<ZnodeOp> own = opOnChild(op, child, known[i])) part.ops.push_back(*std::move(own));
        if (!part.ops.empty()) calls.push_back(std::move(part));
    }
    if (std::optional<HistoryCall> create = sequentialCreateOf(child, history, known))
        calls.push_back(*std::move(create));
    if (calls.size() > CallHistory::kMostCalls) return false;
    OrderSearch search(start, calls, OrderRule::Linearizable);
    return search.find(search.replies(), kMostSteps) == OrderResult::Impossible;
}

}  // namespace

bool isImpossibleForOneChild(const CallHistory& history, const CallSet& known) {
    std::set<std::string_view> listed;
    std::set<std::string> changed;
    for (std::size_t i = 0; i < history.calls.size(); ++i)
        for (const ZnodeOp& op : history.calls[i].ops) {
            if (!known[i] || op.result.error != ErrorCode::Ok) continue;
            if (op.op == OpCode::GetChildren) listed.insert(op.path);
            if (op.op == OpCode::Delete) changed.insert(op.path);
            if (op.op == OpCode::Create && !op.result.value.empty()) changed.insert(op.result.value);
        }
    return std::ranges::any_of(changed, [&](const std::string& child) {
        // A parent that is created again has new numbers to give out.
        const auto remakesParent = [&child](const HistoryCall& call) {
            return std::ranges::any_of(call.ops, [&](const ZnodeOp& op) {
                return (op.op == OpCode::Delete && op.path == parentPath(child)) ||
                       (op.isSequential && call.ops.size() > 1);
            });
        };
        return listed.contains(parentPath(child)) && std::ranges::none_of(history.calls, remakesParent) &&
               isImpossibleFor(child, history, known);
    });
}

}  // namespace zab
