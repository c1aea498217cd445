// SPDX-License-Identifier: GPL-3.0-or-later
// A depth-first search that remembers where it has been, as Wing, Gong and Lowe describe it. Three things keep it small
// when many outcomes are unknown. Such a write is tried only right before a call that it can affect. It may take effect
// repeatedly, until an order needs that, so most positions need not say which writes they have used. And a call that
// cannot harm any other is placed without trying alternatives.
#include "engine/simulator/calls/order_search.h"

#include <algorithm>
#include <numeric>

namespace zab {
namespace {

bool mustPrecede(const HistoryCall& a, const HistoryCall& b, OrderRule rule) {
    if (a.client == b.client && a.session == b.session && a.sent < b.sent) return true;
    return a.ended < b.sent && (rule == OrderRule::Linearizable || b.isWrite());
}

}  // namespace

OrderSearch::OrderSearch(std::span<const StartingZnode> start, std::span<const HistoryCall> calls, OrderRule rule)
    : m_model(start, calls), m_byZxid(calls.size()), m_before(calls.size()), m_later(calls.size()) {
    for (std::size_t a = 0; a < calls.size(); ++a) {
        const HistoryCall& call = calls[a];
        // A sync has no reply to explain, and whatever it comes between is in order without it.
        const bool isJudged = call.outcome != HistoryCall::Outcome::NotJudged && call.op != OpCode::Sync;
        m_writes[a] = isJudged && call.isWrite() && !call.ops.empty();
        m_replies[a] = isJudged && call.outcome == HistoryCall::Outcome::Known && !call.ops.empty();
        for (std::size_t b = 0; b < calls.size() && m_replies[a]; ++b)
            m_later[a][b] = m_before[b][a] = mustPrecede(call, calls[b], rule);
    }
    std::iota(m_byZxid.begin(), m_byZxid.end(), 0);
    std::ranges::stable_sort(m_byZxid, {}, [&calls](std::size_t i) {
        return std::tuple(calls[i].isWrite() && calls[i].zxid == Zxid(), calls[i].zxid, !calls[i].isWrite());
    });
}

OrderResult OrderSearch::find(const CallSet& known, int mostSteps) {
    m_known = known;
    m_unknown = m_writes & ~known;
    m_withHelpers.assign(m_byZxid.size(), {});
    m_stepsLeft = mostSteps;
    const Position start{.done = {}, .used = {}, .state = m_model.begin(known)};
    m_once.reset();
    for (const std::size_t call : m_byZxid) m_once[call] = m_unknown[call] && m_model.takesNumber(call);
    for (bool hasRepeated = true; hasRepeated;) {
        m_seen.clear();
        m_order.clear();
        if (!goOn(start)) return m_stepsLeft < 0 ? OrderResult::GaveUp : OrderResult::Impossible;
        CallSet used;
        hasRepeated = false;
        for (const std::size_t call : m_order) {
            if (used[call]) m_once[call] = hasRepeated = true;
            used[call] = true;
        }
    }
    std::ranges::reverse(m_order);
    return OrderResult::Found;
}

std::optional<OrderSearch::Position> OrderSearch::after(std::size_t call, const Position& at) {
    if (--m_stepsLeft < 0) return std::nullopt;
    Position next = at;
    (m_known[call] ? next.done : next.used).set(call);
    return m_model.apply(next.state, call) ? std::optional(std::move(next)) : std::nullopt;
}

bool OrderSearch::isNew(const Position& at, std::size_t next) {
    m_key.assign(1, static_cast<char>(next));
    for (const CallSet& set : {at.done, at.used & m_once})
        m_key.append(reinterpret_cast<const char*>(&set), sizeof set);
    m_key.append(reinterpret_cast<const char*>(at.state.data()), at.state.size() * sizeof(ZnodeModel::Node));
    return m_seen.insert(m_key).second;
}

// Any other write of unknown outcome can just as well come after the call.
const std::vector<std::size_t>& OrderSearch::withHelpers(std::size_t call) {
    std::vector<std::size_t>& list = m_withHelpers[call];
    if (!list.empty()) return list;
    CallSet helpers = m_model.clashesOf(call) & m_unknown;
    for (CallSet followed; followed != helpers;)
        for (const std::size_t write : m_byZxid)
            if (helpers[write] && !followed[write]) {
                followed.set(write);
                helpers |= m_model.clashesOf(write) & m_unknown;
            }
    for (const std::size_t one : m_byZxid)
        if (one == call || helpers[one]) list.push_back(one);
    return list;
}

bool OrderSearch::goOn(const Position& at) {
    const CallSet left = m_known & ~at.done;
    if (left.none()) return true;
    if (!isNew(at, CallHistory::kMostCalls)) return false;
    std::vector<std::size_t> ready;
    ready.reserve(left.count());
    for (const std::size_t call : m_byZxid)
        if (left[call] && isReady(call, at)) ready.push_back(call);
    for (const std::size_t call : ready) {
        const bool standsAlone = (m_model.clashesOf(call) & (left | m_unknown) & ~m_later[call]).none();
        if (!standsAlone && !m_model.onlyLooks(call)) continue;
        const std::optional<Position> next = after(call, at);
        if (!next && !standsAlone) continue;
        if (!next || !goOn(*next)) return false;
        m_order.push_back(call);
        return true;
    }
    return std::ranges::any_of(ready, [&](std::size_t call) { return leadUpTo(call, at); });
}

bool OrderSearch::leadUpTo(std::size_t call, const Position& at) {
    const std::vector<std::size_t>& steps = withHelpers(call);
    if (m_stepsLeft < 0 || (steps.size() > 1 && !isNew(at, call))) return false;
    for (const bool repeats : {false, true})
        for (const std::size_t step : steps) {
            const bool mayHelp = at.used[step] == repeats && !(repeats && m_once[step]);
            if (step == call ? repeats : !mayHelp || !isReady(step, at)) continue;
            const std::optional<Position> next = after(step, at);
            if (!next || !(step == call ? goOn(*next) : leadUpTo(call, *next))) continue;
            m_order.push_back(step);
            return true;
        }
    return false;
}

}  // namespace zab
