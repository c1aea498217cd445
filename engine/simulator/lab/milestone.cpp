// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/milestone.h"

#include "engine/core/base/event_traits.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"

#include <algorithm>
#include <tuple>

namespace zab {
namespace {

News newsOf(const Event& e) {
    if (e.kind == EventKind::StateChanged && fields::State{e}.state() != ServerState::Looking) return News::Never;
    if (e.kind == EventKind::SyncPlanned && !lacksWrites(e)) return News::Never;
    if (e.kind == EventKind::ClientRequest && !isRealCall(e)) return News::Never;
    if (const News news = traitsOf(e.kind).news; news != News::Never) return news;
    if (e.rule == RuleId::RequestFails) return News::OfAWrite;
    if (e.rule == RuleId::ListProposed || e.rule == RuleId::ListInForce || e.rule == RuleId::LeaderHandsOver ||
        e.rule == RuleId::ReadOnlyServes)
        return News::Once;
    return e.rule != RuleId::None && ruleInfo(e.rule).group >= RuleGroup::SwitchedOff ? News::Once : News::Never;
}

/// With the earlier event it has been told already.
bool tellsAlready(const Event& earlier, const Event& e, News news) {
    const bool ofRecipe = earlier.kind >= EventKind::RecipeAsked && earlier.kind <= EventKind::RecipeLearned;
    if (news == News::OfAWrite && (ofRecipe || earlier.kind == EventKind::ClientConnecting)) return true;
    if (news == News::OfAWrite && earlier.rule == RuleId::RequestFails)
        return true;  // its commit would pass for a success
    if (news == News::OfAnswers && (ofRecipe || fields::Call{earlier}.op() != fields::Call{e}.op())) return ofRecipe;
    if (e.kind == EventKind::StateChanged && earlier.time == e.time && earlier.kind == EventKind::ServerStarted)
        return true;
    const auto rank = [](fields::Vote vote) { return std::tuple(vote.epoch(), vote.zxid(), vote.candidate()); };
    if (e.kind == EventKind::VoteChanged && rank({earlier}) < rank({e})) return false;  // a better candidate is news
    const bool sameKind =
        earlier.kind == e.kind && newsOf(earlier) == news && (e.kind != EventKind::Decided || earlier.rule == e.rule);
    return sameKind && (earlier.actor == e.actor || (news != News::OnceEach && news != News::OfAnswers));
}

}  // namespace

bool lacksWrites(const Event& e) {
    const fields::Sync sync{e};
    return e.kind == EventKind::SyncPlanned && (sync.mode() != SyncMode::Diff || sync.peerLast() < sync.maxCommitted());
}

bool isRealCall(const Event& e) {
    return e.kind == EventKind::ClientRequest && isRealClient(e.actor.client()) && fields::Call{e}.xid() >= 0;
}

bool isMilestone(const Trace& trace, EventId id) {
    const Event& e = trace.at(id);
    const News news = newsOf(e);
    if (news == News::Never || news == News::Always) return news == News::Always;
    // With each chunk everything is news again: so a step has an end under a steady load, too.
    const EventId first = std::max(trace.firstKept(), id - id % static_cast<EventId>(EventChunk::kSize));
    for (EventId at = id - 1; at >= first && newsOf(trace.at(at)) != News::Always; --at)
        if (tellsAlready(trace.at(at), e, news)) return false;
    return true;
}

}  // namespace zab
