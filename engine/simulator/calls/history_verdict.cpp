// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/calls/history_verdict.h"

#include "engine/core/base/one_of.h"
#include "engine/simulator/calls/one_child.h"
#include "engine/simulator/calls/order_search.h"
#include "engine/simulator/trace/trace.h"
#include "engine/simulator/world/command.h"

#include <algorithm>

namespace zab {
namespace {

/// Nearly every search ends within the quick steps. A verdict has a few long searches for the rest.
constexpr int kQuickSteps = 1000, kStepsOfSearch = 40'000, kLongSearches = 4;

class ConflictFinder {
public:
    explicit ConflictFinder(const CallHistory& history)
        : m_history(history), m_search(history.start, history.calls, OrderRule::Linearizable) {}

    OrderResult judge(const CallSet& known) {
        const OrderResult quick = m_search.find(known, kQuickSteps);
        if (quick != OrderResult::GaveUp) return quick;
        if (isImpossibleForOneChild(m_history, known)) return OrderResult::Impossible;
        return m_longSearches++ < kLongSearches ? m_search.find(known, kStepsOfSearch) : quick;
    }
    const OrderSearch& search() const { return m_search; }

    /// Each round takes the fewest replies from the front of the list that are impossible together with those found so
    /// far. The last of them is needed, and the rest are left for the next round.
    std::optional<CallSet> find(bool isAllImpossible) {
        std::vector<std::size_t> left;
        for (std::size_t i = 0; i < m_history.calls.size(); ++i)
            if (m_search.replies()[i]) left.push_back(i);
        // A class would take a correct read in the conflict for the culprit, so that comes last. Then the newest lead.
        std::ranges::sort(left, std::greater(), [this](std::size_t i) {
            const HistoryCall& call = m_history.calls[i];
            const bool changesZnodes = call.isWrite() && call.error == ErrorCode::Ok;
            return std::pair(changesZnodes || call.missed != Zxid(), call.ended);
        });
        CallSet needed;
        const auto isImpossibleWith = [&](std::size_t count) {
            CallSet known = needed;
            for (const std::size_t call : std::span(left).first(count)) known.set(call);
            return judge(known) == OrderResult::Impossible;
        };
        while (!left.empty() && !isImpossibleWith(0)) {
            std::size_t tooFew = 0, enough = 1;
            for (; enough < left.size() && !isImpossibleWith(enough); enough *= 2) tooFew = enough;
            if (enough >= left.size() && !isAllImpossible) return std::nullopt;
            for (enough = std::min(enough, left.size()); tooFew + 1 < enough;) {
                const std::size_t middle = (tooFew + enough) / 2;
                (isImpossibleWith(middle) ? enough : tooFew) = middle;
            }
            needed.set(left[enough - 1]);
            left.resize(enough - 1);
            isAllImpossible = true;
        }
        return needed;
    }

private:
    const CallHistory& m_history;
    OrderSearch m_search;
    int m_longSearches = 0;
};

bool shareZnode(const HistoryCall& a, const HistoryCall& b) {
    return std::ranges::any_of(a.ops, [&b](const ZnodeOp& one) {
        return std::ranges::any_of(b.ops, [&one](const ZnodeOp& read) {
            const bool isOfChild = read.op == OpCode::GetChildren && parentPath(one.path) == read.path;
            return one.path == read.path || isOfChild;
        });
    });
}

void findStaleRead(HistoryVerdict& verdict, const CallHistory& history) {
    for (const std::size_t i : verdict.conflict)
        if (history.calls[i].missed != Zxid()) verdict.staleRead = i;
    if (!verdict.staleRead) return;
    const HistoryCall& read = history.calls[*verdict.staleRead];
    for (const std::size_t i : verdict.conflict) {
        const HistoryCall& call = history.calls[i];
        const bool knowsMore = call.isWrite() ? call.zxid > read.zxid : call.saw > read.saw;
        if (call.ended < read.sent && knowsMore && shareZnode(call, read)) verdict.witness = i;
    }
}

HistoryVerdict::Cause causeOfLag(const HistoryCall& read, const CallHistory& history) {
    using enum HistoryVerdict::Cause;
    const HistoryCall* before = nullptr;
    for (const HistoryCall& call : history.calls)
        if (call.client == read.client && call.sent < read.sent) before = &call;
    const auto missed = std::ranges::find(history.commits, read.missed, &HistoryCommit::zxid);
    const bool hasSynced = before && before->op == OpCode::Sync && before->outcome == HistoryCall::Outcome::Known &&
                           before->server == read.server;
    if (!hasSynced || missed == history.commits.end()) return ServerBehind;
    if (read.zxid.epoch() < read.missed.epoch()) return SyncAtOldLeader;
    return before->sent < missed->event ? SyncTooEarly : ServerBehind;
}

EventId lastHarmToDisk(const Trace& trace) {
    const Event* e = trace.lastMoment(EventKind::Command, trace.size());
    for (; e; e = trace.lastMoment(EventKind::Command, e->id)) {
        const Command* command = trace.command(*e);
        const auto* lying = std::get_if<SetLying>(command);
        if ((lying && lying->lies) || (command && isOneOf<WipeDisk, RestoreDisk>(*command))) return e->id;
    }
    return kNoEvent;
}

}  // namespace

HistoryVerdict searchForOrder(const CallHistory& history) {
    using enum HistoryVerdict::Kind;
    if (!history.hasStart || history.calls.size() > CallHistory::kMostCalls) return {NotChecked};
    ConflictFinder finder(history);
    const OrderResult result = finder.judge(finder.search().replies());
    if (result == OrderResult::Found) return {Linearizable, finder.search().order()};
    // A write before the span might explain the replies.
    const std::optional<CallSet> conflict =
        history.isWhole ? finder.find(result == OrderResult::Impossible) : std::nullopt;
    if (!conflict) return {NotChecked};
    HistoryVerdict verdict{NotLinearizable};
    for (std::size_t i = 0; i < history.calls.size(); ++i)
        if ((*conflict)[i]) verdict.conflict.push_back(i);
    findStaleRead(verdict, history);
    OrderSearch promised(history.start, history.calls, OrderRule::OfZooKeeper);
    verdict.isAllowedByZooKeeper = promised.find(promised.replies(), kStepsOfSearch) == OrderResult::Found;
    return verdict;
}

HistoryVerdict withCause(HistoryVerdict verdict, const CallHistory& history, const Trace& trace,
                         const Variants& variants) {
    using enum HistoryVerdict::Cause;
    if (verdict.kind != HistoryVerdict::Kind::NotLinearizable) return verdict;
    const HistoryCall* read = verdict.staleRead ? &history.calls[*verdict.staleRead] : nullptr;
    const bool hasLostWrite = std::ranges::any_of(history.commits, [read](const HistoryCommit& commit) {
        return commit.isLost && (!read || commit.zxid == read->missed);
    });
    if (!hasLostWrite && verdict.isAllowedByZooKeeper) {
        verdict.cause = read ? causeOfLag(*read, history) : ReadsMayLag;
        return verdict;
    }
    verdict.lostData = lastHarmToDisk(trace);
    verdict.variants = variants;
    if (verdict.lostData != kNoEvent || !variants.broken.empty() || !variants.defects.empty()) verdict.cause = Fault;
    else if (std::ranges::any_of(history.calls, &HistoryCall::sawUncommitted)) verdict.cause = UncommittedRead;
    return verdict;
}

}  // namespace zab
