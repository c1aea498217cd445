// SPDX-License-Identifier: GPL-3.0-or-later
// Badges of what must not happen: a property is violated, or a rule is switched off and that matters now.
#include "engine/teaching/badges/situations.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/badges/violation_clause.h"

#include <algorithm>

namespace zab::badges {
namespace {

static_assert(violationOf(Property::Count_) == ClauseId::HalfLeads, "a sentence for each property");

/// It has come as far as the leader, by other transactions.
bool hasDiverged(const Facts& f, const ServerView& s) {
    return s.lastProcessed == f.leader->lastProcessed && f.replica(s.id).history() != f.replica(f.leader->id).history();
}

/// The newest decision of a server by that rule, unless an event of the kind `voidedBy` has come since.
const Event* decision(const Facts& f, ServerId s, RuleId rule, EventKind voidedBy) {
    const Event* e = f.newest(s, [&](const Event& one) { return one.rule == rule || one.kind == voidedBy; });
    return e && e->rule == rule ? e : nullptr;
}

Said halfLeads(const Facts& f) {
    const ServerId l = firstOf(f.those(
        f.crowns, [&](const ServerView& s) { return !f.hasQuorum(f.teamOf(s.id)) && !f.lacksQuorum(f.teamOf(s.id)); }));
    if (!l) return {};
    return tell(ClauseId::HalfLeads, l, f.teamOf(l).count(), f.voters);
}

Said votesForOlder(const Facts& f) {
    EnsembleConfig withRule = *f.config;
    withRule.variants = {};
    for (const ServerView& s : f.view.servers) {
        const auto* role = std::get_if<Looking>(&f.replica(s.id).role());
        if (!role || !f.up.has(s.id) || !s.vote.leader) continue;
        const Comparison order = compareVotes(withRule, role->initial, role->proposal);
        if (order.firstWins && order.rule != RuleId::VoteHigherIdWins)
            return tell(ClauseId::VotesForOlder, s.id, s.vote.leader);
    }
    return {};
}

Said countedOldVote(const Facts& f) {
    const auto counted = [&](const ServerView& s) {
        return decision(f, s.id, RuleId::WithoutElectionRound, EventKind::RoundStarted) != nullptr;
    };
    return tellOfFirst(ClauseId::CountedOldVote, f.those(f.looking, counted));
}

// Without the rule the ACK goes out as soon as a proposal comes, and the write may be committed long before it is on
// any disk.
Said ackedUnwritten(const Facts& f) {
    const auto acked = [&](const ServerView& s) {
        const Event* e = f.replica(s.id).fsyncing()
                             ? decision(f, s.id, RuleId::WithoutFsyncBeforeAck, EventKind::StateChanged)
                             : nullptr;
        return e && s.lastSynced < fields::Write{*e}.zxid();
    };
    return tellOfFirst(ClauseId::AckedUnwritten, f.those(f.up, acked));
}

Said forgotPromise(const Facts& f) {
    const auto forgot = [&](const ServerView& s) {
        const Event* e = decision(f, s.id, RuleId::WithoutEpochPromise, EventKind::ServerCrashed);
        return e && s.acceptedEpoch < fields::Promise{*e}.acceptedEpoch();
    };
    return tellOfFirst(ClauseId::ForgotPromise, f.those(f.up - f.serving, forgot));
}

Said servesUnsynced(const Facts& f) {
    return tellOfFirst(ClauseId::ServesUnsynced, f.those(f.joined, [&](const ServerView& s) {
        return s.lastProcessed < f.inherited() || hasDiverged(f, s);
    }));
}

Said keepsSurplus(const Facts& f) {
    return tellOfFirst(ClauseId::KeepsSurplus, f.those(f.team, [&](const ServerView& s) {
        return f.planFor(s.id) == SyncMode::Diff && (f.hasSurplus(s) || hasDiverged(f, s));
    }));
}

Said laterWriteDone(const Facts& f) {
    if (!f.leader || f.leader->outstanding.empty() || f.leader->lastCommitted < f.leader->outstanding.front().zxid)
        return {};
    return tell(ClauseId::LaterWriteDone);
}

Said packetOvertook(const Facts& f) {
    const auto saw = [&](const ServerView& s) {
        const auto isOld = [&](const Event& e) { return f.view.now - e.time > sec(1); };
        const Event* e =
            f.newest(s.id, [&](const Event& one) { return one.rule == RuleId::WithoutFifoLinks || isOld(one); });
        return e && !isOld(*e) && f.isNews(e->id);
    };
    if (!any(f.those(f.all, saw))) return {};
    return tell(ClauseId::PacketOvertook);
}

Said notToldOfWrite(const Facts& f) {
    const Event* e =
        f.leader ? decision(f, f.leader->id, RuleId::WithoutProposeWhileSyncing, EventKind::SyncPlanned) : nullptr;
    if (!e) return {};
    return tell(ClauseId::NotToldOfWrite, e->peer);
}

// An established leader counts no more ACKs of NEWLEADER, so its learners are looked at.
Said leadsTooEarly(const Facts& f) {
    const auto early = [&](const ServerView& s) {
        ServerSet confirmed = setOf(s.newLeaderAcked);
        for (const Learner& l : std::get<Leading>(f.replica(s.id).role()).learners)
            if (l.stage >= Learner::Stage::AwaitQuorum) confirmed.add(l.id);
        const auto isSign = [](const Event& e) {
            return e.kind == EventKind::LeaderEstablished || e.message == MessageType::UpToDate;
        };
        const Event* e = f.lacksQuorum(confirmed) ? f.newest(s.id, isSign) : nullptr;
        return e && e->kind == EventKind::LeaderEstablished;
    };
    return tellOfFirst(ClauseId::LeadsTooEarly, f.those(f.crowns, early));
}

Said doesNotStepDown(const Facts& f) {
    const auto stays = [&](const ServerView& s) {
        const Event* e =
            f.isAlone(s) ? decision(f, s.id, RuleId::WithoutLeaderNeedsQuorum, EventKind::LeaderEstablished) : nullptr;
        return e && f.view.now - e->time <= f.config->tickTime * 2;
    };
    return tellOfFirst(ClauseId::DoesNotStepDown, f.those(f.crowns, stays));
}

Said readsBehind(const Facts& f) {
    for (const ClientView& c : f.view.clients)
        if (c.connected && f.serving.has(c.server) && c.lastZxid > f.server(c.server).lastProcessed)
            return tell(ClauseId::ReadsBehind, c.id, c.server);
    return {};
}

Said endedSessionAlone(const Facts& f) {
    const auto ended = [&](const ServerView& s) {
        const auto isGone = [&](const ClientView& c) {
            return f.lives(f.client(c.id).lastSession()) && !s.tree.sessionTimeout(f.client(c.id).lastSession());
        };
        return s.lastProcessed == f.leader->lastProcessed && std::ranges::any_of(f.view.clients, isGone);
    };
    return tellOfFirst(ClauseId::EndedSessionAlone, f.those(f.joined, ended));
}

Said showsUncommitted(const Facts& f) {
    return tellOfFirst(ClauseId::ShowsUncommitted, f.those(f.joined, [&](const ServerView& s) {
        return s.lastProcessed > f.leader->lastCommitted;
    }));
}

/// In the order of Seal.
constexpr std::array kWithoutRule{halfLeads,      votesForOlder,   countedOldVote, ackedUnwritten,    forgotPromise,
                                  servesUnsynced, keepsSurplus,    laterWriteDone, packetOvertook,    notToldOfWrite,
                                  leadsTooEarly,  doesNotStepDown, readsBehind,    endedSessionAlone, showsUncommitted};
static_assert(kWithoutRule.size() == static_cast<std::size_t>(Seal::Count_));

}  // namespace

Said propertyViolated(const Facts& f) {
    const auto& found = f.lab.checker().violations();
    if (found.empty() || !f.isNews(found.back().event)) return {};
    // One event may violate several: the first of them is the plainest.
    const Property property = std::ranges::find(found, found.back().event, &ViolationFound::event)->property;
    Badge said = tell(violationOf(property));
    for (std::size_t i = 0; i < kWithoutRule.size(); ++i) {
        const auto seal = static_cast<Seal>(i);
        if (!f.config->variants.holds(seal) &&
            (said.ruleOff.empty() || sealInfo(seal).guards == propertyInfo(property).id))
            said.ruleOff = sealInfo(seal).id;
    }
    return said;
}

Said votersDiffer(const Facts& f) {
    if (!any(f.dissenters)) return {};
    return tell(ClauseId::VotersDiffer, firstOf(f.up + f.frozen), firstOf(f.dissenters));
}

Said ruleOff(const Facts& f) {
    for (std::size_t i = 0; i < kWithoutRule.size(); ++i) {
        if (f.config->variants.holds(static_cast<Seal>(i))) continue;
        if (Said said = kWithoutRule[i](f)) return said;
    }
    return {};
}

}  // namespace zab::badges
