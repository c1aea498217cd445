// SPDX-License-Identifier: GPL-3.0-or-later
// Why a server went looking, how it voted, who won, and how the winner brought it up to date.
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

bool endsRole(RuleId rule) {
    using enum RuleId;
    constexpr std::array kRules{
        LeaderConnectionLost, LeaderReadTimeout, ConnectGivenUp,      JoinTimeout,     QuorumLostStepsDown,
        LeaderQuitsWaiting,   CounterRollover,   EpochSmallerRefused, ForcedTimeout,   ServerInError,
        LearnerLogRefused,    EpochRefused,      ListChangesRole,     LeaderHandsOver, SyncCommitWithoutProposal,
        CuredTruncAsksForSnap};
    return std::ranges::count(kRules, rule) > 0;
}

/// Why the server's role ended with that event, or else its start.
const Event* endOfRole(const Explainer& q, const Event& looking) {
    const Event* e = q.trace.newest({{K::Decided, K::StateChanged, K::ServerStarted}, looking.actor, looking.id},
                                    [](const Event& one) { return one.kind != K::Decided || endsRole(one.rule); });
    if (e && e->kind != K::StateChanged) return e;
    const Event* rule = q.among(looking, [](const Event& one) { return one.rule != RuleId::None; });
    return rule && rule->actor == looking.actor && rule->time == looking.time ? rule : nullptr;
}

/// Why a leader that was still running had let its learner go.
Facts whyLeaderLeft(const Explainer& q, const Event& lost, const Event* joined) {
    const auto isReason = [&](const Event& e) {
        if (e.kind == K::StateChanged) return isLooking(e);
        const Event* rule = e.peer == lost.actor ? q.causeOf(e) : nullptr;
        return rule && (rule->rule == RuleId::LearnerSyncLimit || rule->rule == RuleId::LearnerReadTimeout ||
                        rule->rule == RuleId::AckEpochMoreRecent);
    };
    const EventId since = joined ? joined->id : 0;
    const Event* e = q.trace.newest({{K::StateChanged, K::ConnectionClosed}, lost.peer, lost.id, since}, isReason);
    if (e) return e->kind == K::StateChanged ? whyRoleEnded(q, e) : decided(q.causeOf(*e));
    return decided(q.among(lost, ofRule(RuleId::LearnerHasNewerList)));
}

/// The vote with which the server began the round that it was in at that event.
std::optional<Vote> firstVote(const Explainer& q, ServerId s, const Event* at) {
    const Event* round = q.last(K::RoundStarted, s, at);
    const Event* begun = round ? q.causeOf(*round) : nullptr;
    if (!begun || begun->rule != RuleId::RoundBegins || fields::Vote{*begun}.candidate() != s) return {};
    return fields::Vote{*begun}.value();
}

/// Nothing for the zxid of a write.
Facts meaningOf(Zxid zxid) {
    const bool startsEpoch = zxid.epoch() > 0 && zxid.counter() == 0;
    return startsEpoch ? fact(EpochZxid, zxid, static_cast<int>(zxid.epoch())) : Facts();
}

/// Why the vote in `e` beats the one with which `voter` began. Nothing if it does not.
Facts ranking(const Explainer& q, const Event& e, ServerId voter) {
    const Vote winner = fields::Vote{e}.value();
    const std::optional<Vote> own = firstVote(q, voter, &e);
    const Comparison order = own ? compareVotes(q.world.configOf(voter), winner, *own) : Comparison();
    if (!order.firstWins || winner.leader == voter) return {};
    switch (order.rule) {
        case RuleId::VoteHigherEpochWins:
            return fact(&e, AboveByEpoch, winner.leader, voter, static_cast<int>(winner.peerEpoch),
                        static_cast<int>(own->peerEpoch));
        case RuleId::VoteNewerZxidWins:
            return fact(&e, AboveByZxid, winner.leader, voter, winner.zxid, own->zxid) + meaningOf(winner.zxid);
        case RuleId::WithoutVoteOrder: return fact(&e, OnlyIdsCount, winner.leader, voter);
        default: return fact(&e, AboveById, winner.leader, voter, winner.zxid);
    }
}

/// The server's newest decision for a leader, unless it has been LOOKING since.
const Event* presentDecision(const Explainer& q, ServerId s) {
    const Event *elected = q.last(K::LeaderElected, s), *looking = lastLooking(q, s);
    return elected && (!looking || looking->id < elected->id) ? elected : nullptr;
}

/// A reconfiguration or a standalone server gives a role without an election.
Facts roleWithoutElection(const Explainer& q, ServerId s) {
    const Event* state = q.last(K::StateChanged, s);
    const auto isIt = [](const Event& e) {
        return e.rule == RuleId::DesignatedWithoutElection || e.rule == RuleId::StandaloneServes;
    };
    constexpr EventId kNear = 16;
    return state ? decided(q.trace.newest({{K::Decided}, s, state->id + kNear, state->id - kNear}, isIt)) : Facts();
}

}  // namespace

const Event* lastLooking(const Explainer& q, ServerId s, const Event* before) {
    return q.last(K::StateChanged, s, before, isLooking);
}

Facts faultsOfQuorum(const Explainer& q, ServerId leader, const Event& at) {
    ServerSet hit;
    const Facts faults = q.faultsBefore(at, leader, q.votersFor(leader), q.last(K::LeaderElected, leader, &at), &hit);
    const ServerSet left = q.votersFor(leader) - hit;
    return q.isQuorumFor(leader, left) ? q.diskTrouble(left).before(at) : faults;
}

Facts whyChoiceFailed(const Explainer& q, ServerId s, const Event* until) {
    const Event* chose = q.last(K::LeaderElected, s, until);
    const Event* round = chose ? q.last(K::RoundStarted, s, chose) : nullptr;
    if (!round) return {};
    const ServerId chosen = fields::Vote{*chose}.candidate();
    const auto switchOf = [&](ServerId voter) {
        const Event* e = q.trace.newest({{K::VoteChanged}, voter, until ? until->id : INT64_MAX, round->id});
        const bool hasLeft =
            e && fields::Vote{*e}.round() == fields::Vote{*chose}.round() && fields::Vote{*e}.candidate() != chosen;
        return hasLeft && (voter == chosen || fields::Vote{*e}.previous() == chosen) ? e : nullptr;
    };
    const ServerId voter = firstOf(serversWith(chosen == s ? q.votersFor(s) - only(s) : only(chosen), switchOf));
    const Event* switched = voter ? switchOf(voter) : nullptr;
    if (!switched) return {};
    const ServerId better = fields::Vote{*switched}.candidate();
    Clause left = clauseOf(SwitchedVote, voter, better);
    if (voter == chosen) {
        const Event* role = q.firstAfter(K::StateChanged, chosen, *switched);
        if (role && fields::State{*role}.state() == ServerState::Leading) return {};
        left = continued(left, SoDidNotLead);
    }
    const bool hadHeard = q.trace.newest({{K::PacketDelivered}, s, chose->id, round->id}, [better](const Event& e) {
        return e.message == MessageType::Notification && fields::Vote{e}.candidate() == better;
    });
    return (Facts(switched, left) + (hadHeard ? Facts() : fact(chose, ChoseEarly, s, better))).attached();
}

Facts whyRoleEnded(const Explainer& q, const Event* looking) {
    const Event* end = looking ? endOfRole(q, *looking) : nullptr;
    if (!end) return {};
    const ServerId s = end->actor.server(), leader = end->peer.server();
    if (end->kind == K::ServerStarted) return fact(end, q.last(K::ServerStarted, s, end) ? Restarted : Started, s);
    if (const Event* lost = q.causeOf(*end); lost && lost->kind == K::QuorumLost) {
        const fields::Tally left{*lost};
        const Event* term = q.last(K::StateChanged, s, end);
        const Event* handover =
            q.trace.newest({{K::Decided}, s, end->id, term ? term->id : 0}, ofRule(RuleId::LeaderHandsOver));
        if (handover) return decided(handover);
        return faultsOfQuorum(q, s, *end).first() +
               fact(lost, SteppedDown, s, static_cast<int>(left.votes()), static_cast<int>(left.needed()));
    }
    if (end->rule == RuleId::JoinTimeout)
        return faultsOfQuorum(q, s, *end).first() + decided(end) + whyChoiceFailed(q, s, end);
    if (!leader) return decided(end);
    const Event* joined = q.last(K::StateChanged, s, end);
    Facts cause = q.faultsBefore(*end, s, only(leader), joined);
    if (end->rule == RuleId::LeaderReadTimeout)
        return (cause.empty() ? q.diskTrouble(only(s) + leader).before(*end).first() : cause) +
               fact(end, HeardNothing, s, leader, fields::Silence{*end}.length());
    if (end->rule == RuleId::ConnectGivenUp) return cause + decided(end) + whyChoiceFailed(q, s, end);
    if (end->rule != RuleId::LeaderConnectionLost) return cause + decided(end);
    // A connection that closes has been closed by the other end, whatever else has happened to it before.
    const Facts left = whyLeaderLeft(q, *end, joined);
    const bool hasCrashed = !cause.empty() && cause.all().front().clause.id == Crashed;
    if (!left.empty() && !hasCrashed) cause = left.all().size() > 1 || cause.empty() ? left : cause + left;
    return cause.first(2) + fact(end, LostItsLeader, s, leader);
}

Facts whyTermEnded(const Explainer& q, const Event* inTerm, const Event* successor) {
    if (!inTerm) return {};
    const ServerId leader = inTerm->actor.server();
    const EventId until = successor ? successor->id : q.trace.size();
    const Event* end = q.oldest({{K::ServerCrashed, K::ServerExited, K::StateChanged}, leader, until, inTerm->id});
    if (!end) return successor ? q.faultsBefore(*successor, leader, q.votersFor(leader), inTerm) : Facts();
    if (end->kind == K::StateChanged) return whyRoleEnded(q, end);
    return end->kind == K::ServerCrashed ? fact(end, Crashed, only(leader)) : decided(end);
}

Facts howLeaderWon(const Explainer& q, ServerId leader) {
    const Event* elected = presentDecision(q, leader);
    if (Facts given = roleWithoutElection(q, leader); !given.empty() || !elected) return given;
    const Vote winner = fields::Vote{*elected}.value();
    const EnsembleConfig& config = q.world.configOf(leader);
    std::optional<Vote> second, longest;
    ServerSet tied = only(leader);
    (q.all - tied).forEach([&](ServerId s) {
        const Event* round = q.last(K::RoundStarted, s, elected);
        const Event* backed = round ? q.trace.newest({{K::VoteChanged}, s, elected->id, round->id}) : nullptr;
        if (!backed || fields::Vote{*backed}.candidate() != leader ||
            fields::Vote{*backed}.round() != fields::Vote{*elected}.round() || fields::Vote{*backed}.value() != winner)
            return;
        if (config.member(s).weight == 0) return;  // it could not have won
        const std::optional<Vote> own = firstVote(q, s, elected);
        if (!own || compareVotes(config, *own, winner).firstWins) return;
        if (!second || compareVotes(config, *own, *second).firstWins) second = own;
        const RuleId lostBy = compareVotes(config, winner, *own).rule;
        if (lostBy == RuleId::VoteHigherIdWins) tied.add(s);
        if (lostBy == RuleId::VoteHigherEpochWins && own->zxid > longest.value_or(winner).zxid) longest = own;
    });
    if (!second) return decided(q.causeOf(*elected));
    const RuleId rule = compareVotes(config, winner, *second).rule;
    if (rule == RuleId::WithoutVoteOrder) return fact(elected, OnlyIdsCount, leader, second->leader);
    // Whoever compares only the zxids expects another winner.
    const auto won = [&](const Clause& reason) {
        return Facts(elected, longest ? continued(reason, DespiteNewerZxid, longest->leader, longest->zxid) : reason);
    };
    if (rule == RuleId::VoteHigherIdWins) return won(clauseOf(WonById, leader, tied, winner.zxid));
    if (rule == RuleId::VoteNewerZxidWins)
        return won(clauseOf(WonByZxid, leader, second->leader, winner.zxid, second->zxid)) + meaningOf(winner.zxid);
    return fact(elected, WonByEpoch, leader, second->leader, static_cast<int>(winner.peerEpoch),
                static_cast<int>(second->peerEpoch));
}

Facts whyVoteWasMissed(const Explainer& q, ServerId s, const Event& won) {
    const ServerId winner = won.actor.server();
    const Event *state = q.last(K::StateChanged, s, &won), *round = q.last(K::RoundStarted, winner, &won);
    if (!round || q.trace.newest({{K::VoteRecorded}, winner, won.id, round->id}, [s](const Event& e) {
            return e.peer == s && fields::Vote{e}.state() == ServerState::Looking;
        }))
        return {};
    const Event* life = q.trace.newest(
        {{K::ServerStarted, K::ServerThawed, K::ServerCrashed, K::ServerExited, K::ServerFrozen}, s, won.id});
    if (!life || (life->kind != K::ServerStarted && life->kind != K::ServerThawed))
        return fact(&won, StoppedInElection, s, winner);
    if (const Facts faults = q.faultsBefore(won, s, only(winner), &won);
        faults.has(WereCut) || faults.has(WerePartitioned))
        return fact(&won, CutOffInElection, s, winner);
    if (!state) return {};
    if (!isLooking(*state)) return fact(&won, BusyInElection, s, winner);
    const Event* heard = q.trace.newest({{K::Decided, K::Ignored}, winner, won.id, state->id}, [&](const Event& e) {
        const Event* packet = e.peer == s ? q.among(e, ofKind(K::PacketDelivered)) : nullptr;
        return packet && packet->time == e.time && packet->peer == s && packet->message == MessageType::Notification;
    });
    if (!heard) return fact(&won, VoteCameLate, s, winner);
    if (heard->rule == RuleId::NotificationLookingAnswered) return fact(&won, VoteCameEarly, s, winner);
    return heard->rule == RuleId::RoundOlderIgnored ? decided(heard) : Facts();
}

Facts whyNewerLogLost(const Explainer& q, ServerId s, ServerId leader) {
    const Event* won = leader ? presentDecision(q, leader) : nullptr;
    const std::optional<Vote> own = firstVote(q, s, nullptr);
    if (!won || !own || fields::Vote{*won}.candidate() != leader) return {};
    const Vote winner = fields::Vote{*won}.value();
    if (own->zxid <= winner.zxid || own->zxid.counter() == 0 ||
        !compareVotes(q.world.configOf(s), *own, winner).firstWins)
        return {};
    // The server may have got its last write only after the election. One from a `disk` line has no proposal.
    const Write last(q, own->zxid, s);
    const bool hadIt = last.proposed ? last.disksBefore(q, won->id).has(s) : q.trace.firstKept() == 0;
    const Facts missed = hadIt ? whyVoteWasMissed(q, s, *won) : Facts();
    if (missed.empty()) return {};
    return (fact(won, HadNewerLog, s, leader, own->zxid, winner.zxid) + missed).attached();
}

Facts newerLogMissedBy(const Explainer& q, ServerId leader) {
    Facts missed;
    (q.up - only(leader)).forEach([&](ServerId s) {
        const Facts lost = missed.empty() ? whyNewerLogLost(q, s, leader) : Facts();
        if (lost.has(VoteCameLate) || lost.has(VoteCameEarly) || lost.has(BusyInElection)) missed = lost;
    });
    return missed;
}

Facts whyChosen(const Explainer& q, ServerId s) {
    if (q.replica(s).state() == ServerState::Looking) {
        const Event* changed = q.trace.newest({{K::VoteChanged, K::StateChanged}, s});
        return changed && changed->kind == K::VoteChanged ? ranking(q, *changed, s) : Facts();
    }
    const Event* elected = presentDecision(q, s);
    if (Facts given = roleWithoutElection(q, s); !given.empty() || !elected) return given;
    const Event* rule = q.causeOf(*elected);
    if (rule && (rule->rule == RuleId::ElectionJoinsRunningRound || rule->rule == RuleId::ElectionJoinsOutOfElection))
        return whyNewerLogLost(q, s, fields::Vote{*elected}.candidate()) +
               fact(elected, JoinedLeader, s, fields::Vote{*elected}.candidate());
    const Facts ranked = ranking(q, *elected, s);
    return ranked.empty() ? decided(rule) : ranked;
}

Facts electionProgress(const Explainer& q, ServerId s) {
    if (const Leading* role = q.leading(s); role && !role->established) {
        const auto awaits = [&](ClauseId id, ServerSet have) {
            const ServerSet voters = votersOf(q.world.configOf(s), have);
            if (q.isQuorumFor(s, voters)) return q.replica(s).writesFile() ? fact(WaitsForDisk, s) : Facts();
            return fact(q.last(K::LeaderElected, s), id, s, voters.count(), q.needed(s, voters));
        };
        if (!role->epochDecided) return awaits(AwaitsEpochs, role->connecting);
        return role->epochAcked ? awaits(AwaitsHistoryAcks, role->newLeaderAcks)
                                : awaits(AwaitsEpochAcks, role->electing);
    }
    const auto* role = std::get_if<Looking>(&q.replica(s).role());
    if (!role || !role->proposal.leader) return {};
    const Event* tally = q.last(K::VoteTallied, s);
    if (role->finalizing)
        return fact(tally, role->proposal.leader == s ? OwnFinalWait : FinalWait, s, role->proposal.leader);
    ServerSet votes;
    for (const HeardFrom& heard : role->heard)
        if (heard.vote.leader == role->proposal.leader) votes.add(heard.from);
    return fact(tally, role->proposal.leader == s ? OwnVotesSoFar : VotesSoFar, s, role->proposal.leader, votes.count(),
                q.needed(s, votes));
}

Answers aboutVoteEvent(const Explainer& q, const Event& e, ServerId voter) {
    const fields::Vote vote{e};
    if (q.replica(voter).isObserver()) return q.answer(clauseOf(WhyHappened), fact(IsObserver, voter));
    if (!vote.candidate()) return {};
    const Clause question =
        vote.candidate() == voter ? clauseOf(WhyVotedForItself, voter) : clauseOf(WhyVoted, voter, vote.candidate());
    if (e.kind == K::PacketSent && vote.state() != ServerState::Looking)
        return q.answer(question, fact(&e, ReportsLeader, voter, vote.candidate()));
    if (vote.candidate() == voter) return q.answer(question, fact(&e, StartsWithOwnVote, voter));
    const Facts ranked = ranking(q, e, voter);
    return q.answer(question, ranked.empty() ? decided(q.causeOf(e)) : ranked);
}

Answers aboutBallot(const Explainer& q, ServerId owner, ServerId voter) {
    const Event* round = q.last(K::RoundStarted, owner);
    if (!round || !q.runs(owner)) return {};
    if (voter == owner) {
        const Event* changed = q.trace.newest({{K::VoteChanged}, owner, q.trace.size(), round->id});
        const Event* own = changed ? changed : q.causeOf(*round);
        return own ? aboutVoteEvent(q, *own, owner) : Answers();
    }
    const Event* recorded =
        q.trace.newest({{K::VoteRecorded, K::RoundJumped}, owner, q.trace.size(), round->id},
                       [voter](const Event& e) { return e.kind == K::RoundJumped || e.peer == voter; });
    if (recorded && recorded->kind == K::VoteRecorded) {
        const Event* sent = q.among(*recorded, ofKind(K::PacketSent));
        return sent && sent->actor == voter ? aboutVoteEvent(q, *sent, voter) : Answers();
    }
    const auto* role = std::get_if<Looking>(&q.replica(owner).role());
    const auto isVote = [&](const PendingInput& in) {
        return in.from == voter && in.to == owner && std::holds_alternative<Notification>(in.message);
    };
    Facts facts = q.replica(voter).isObserver() ? fact(IsObserver, voter) : Facts();
    if (!role || role->finalizing) facts += fact(q.last(K::VoteTallied, owner), StoppedCounting, owner);
    if (role) facts += q.apart(owner, only(voter) + owner);
    if (role && q.expects(isVote)) facts += fact(VoteInFlight, owner, voter);
    if (facts.empty() && q.replica(voter).state() != ServerState::Looking) facts = fact(NotLooking, only(voter));
    if (facts.empty())
        facts = decided(q.trace.newest({{K::Ignored}, owner, q.trace.size(), round->id}, withPeer(voter)));
    return q.answer(clauseOf(WhyNoVote, owner, voter), facts);
}

bool isEmptySynchronization(const Event& planned) {
    const fields::Sync sync{planned};
    return sync.mode() == SyncMode::Diff && (sync.peerLast() == sync.lastProcessed() || sync.peerLast() == sync.zxid());
}

Answers aboutSynchronization(const Explainer& q, const Event* planned) {
    const Event* rule = planned ? q.causeOf(*planned) : nullptr;
    if (!rule) return {};
    const fields::Sync sync{*planned};
    const ActorId s = planned->peer, leader = planned->actor;
    const auto told = [&](ClauseId id, auto... more) { return fact(planned, id, s, leader, sync.peerLast(), more...); };
    Facts facts;
    switch (rule->rule) {
        case RuleId::SyncEqual: facts = told(SyncedEqual); break;
        case RuleId::SyncDiff:
            facts = sync.zxid() == sync.peerLast() ? told(SyncedNothingNew) : told(SyncedByDiff, sync.zxid());
            break;
        case RuleId::SyncTruncAboveMax:
        case RuleId::SyncTruncThenDiff: facts = told(SyncedByTrunc, sync.zxid()); break;
        case RuleId::SyncCannotTruncAcrossEpochs:
            facts = told(SnapAcrossEpochs, fields::EpochGap{*rule}.next());
            // Version 3.4 looked only at the writes in memory.
            if (sync.minCommitted() <= sync.peerLast()) facts += told(OnceSentTrunc).attached();
            break;
        case RuleId::SyncDiskLogUnusable:
            if (sync.minCommitted().value != 0) facts = told(SnapTooOld, sync.minCommitted());
            else facts = told(SnapWithoutBase);
            break;
        case RuleId::SyncSnap: facts = told(SnapWithoutBase); break;
        default: facts = decided(rule);
    }
    if (const Write last(q, sync.peerLast(), s.server()); last.proposed && last.isLost() && !last.committed)
        facts += fact(last.proposed, NeverCommitted, last.zxid, last.proposed->actor);
    if (!isEmptySynchronization(*planned)) {
        const Event* looking = lastLooking(q, s.server(), planned);
        const Event* end = looking ? endOfRole(q, *looking) : nullptr;
        const Event* stop = end && end->kind == K::ServerStarted ? q.last(K::ServerCrashed, s, end) : nullptr;
        const auto isOfAll = [s](const WipeDisk& wipe) { return wipe.server == s && wipe.part == DiskPart::All; };
        const Event* wiped =
            stop && sync.peerLast() == Zxid() ? q.lastCommand<WipeDisk>(isOfAll, end->id, stop->id) : nullptr;
        if (wiped) facts = fact(wiped, Wiped, s) + facts;
        else facts = (stop ? fact(stop, Crashed, only(s.server())) : whyRoleEnded(q, looking).first()) + facts;
    }
    return q.answer(clauseOf(WhySynced, s, std::string(syncName(sync.mode())), leader), facts);
}

Answers aboutSnapshot(const Explainer& q, ServerId s) {
    const Event* planned = q.last(K::SyncPlanned, {}, nullptr, [s](const Event& e) {
        return e.peer == s && fields::Sync{e}.mode() == SyncMode::Snap;
    });
    const Zxid stored = q.lab.view().servers.at(static_cast<std::size_t>(s.value - 1)).diskSnapshot;
    if (planned && !q.trace.beginning().hides(planned->id) && stored <= fields::Sync{*planned}.lastProcessed())
        return aboutSynchronization(q, planned);
    const Event* taken = q.last(K::SnapshotTaken, s);
    return q.answer(clauseOf(WhySnapshot, s),
                    (taken ? fact(taken, TookSnapshot, s) : Facts()) + fact(SnapshotHolds, s, stored));
}

Answers aboutStartOfEpoch(const Explainer& q, Zxid zxid) {
    if (meaningOf(zxid).empty()) return {};
    const Event* term = q.last(K::LeaderEstablished, {}, nullptr,
                               [zxid](const Event& e) { return fields::Established{e}.epoch() == zxid.epoch(); });
    if (!term) return {};
    return q.answer(clauseOf(WhyZxid, zxid),
                    fact(term, BeganEpoch, term->actor, static_cast<int>(zxid.epoch())) + meaningOf(zxid));
}

}  // namespace zab::why
