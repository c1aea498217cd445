// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lab/milestone.h"

#include "engine/zab/rules.h"

#include <algorithm>
#include <tuple>

namespace zab {
namespace {

/// Where an event is news.
enum class News : std::uint8_t {
    Never,
    Once,       ///< at whoever comes to it first
    OnceEach,   ///< once at each server or client
    OfAWrite,   ///< once, unless the write is only a part of connecting or of a recipe
    OfAnswers,  ///< once for each client and operation, unless a recipe has made the call
    Always,     ///< and all others are news again behind it
};

News newsOf(const Event& e) {
    switch (e.kind) {
        using enum EventKind;
        case Command:
        case LeaderEstablished:
        case QuorumLost:
        case SessionExpired: return News::Always;
        case StateChanged:
            return e.args[0] == static_cast<std::int64_t>(ServerState::Looking) ? News::Once : News::Never;
        case SyncPlanned: return lacksWrites(e) ? News::Once : News::Never;
        case Violation:  // one brings others after it
        case RoundJumped:
        case VoteChanged:
        case LeaderElected:
        case ClientConnected:
        case ClientDisconnected:
        case ClientRefused:
        case ClientWatchEvent:
        case RecipeWaits:
        case RecipeLearned: return News::Once;
        case ServerExited:
        case ServerRefused:
        case LogTruncated:
        case ClientSessionExpired:
        case RecipeAcquired:
        case RecipeUnsure:
        case RecipeLost:
        case ResourceAnswered: return News::OnceEach;
        case ProposalMade:
        case Committed: return News::OfAWrite;
        case ClientReply: return News::OfAnswers;
        case ClientRequest:
            return isRealClient(e.actor.client()) && e.args[1] >= 0 ? News::Always
                                                                    : News::Never;  // it stands for a command
        default: break;
    }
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
    if (news == News::OfAnswers && (ofRecipe || earlier.args[2] != e.args[2])) return ofRecipe;
    if (e.kind == EventKind::StateChanged && earlier.time == e.time && earlier.kind == EventKind::ServerStarted)
        return true;
    const auto rank = [](const Event& vote) { return std::tuple(vote.args[2], vote.args[1], vote.args[0]); };
    if (e.kind == EventKind::VoteChanged && rank(earlier) < rank(e)) return false;  // a better candidate is news
    const bool sameKind =
        earlier.kind == e.kind && newsOf(earlier) == news && (e.kind != EventKind::Decided || earlier.rule == e.rule);
    return sameKind && (earlier.actor == e.actor || (news != News::OnceEach && news != News::OfAnswers));
}

}  // namespace

bool lacksWrites(const Event& e) {
    return e.kind == EventKind::SyncPlanned &&
           (e.args[0] != static_cast<std::int64_t>(SyncMode::Diff) || e.args[2] < e.args[4]);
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
