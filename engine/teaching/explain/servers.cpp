// SPDX-License-Identifier: GPL-3.0-or-later
// Why a server has its role, and why the ensemble serves or does not.
#include "engine/simulator/verdicts/experiment.h"
#include "engine/simulator/verdicts/members.h"
#include "engine/teaching/explain/questions.h"

namespace zab::why {
namespace {

using enum Goal::Kind;

bool isEstablished(const Explainer& q, ServerId s) { return q.leading(s) && q.leading(s)->established; }

/// Those that the first fact is about.
ServerSet serversIn(const Facts& one) {
    const auto* servers = one.empty() ? nullptr : std::get_if<ServerSet>(&one.all().front().clause.values.front());
    return servers ? *servers : ServerSet();
}

Facts whyQuorumIsGone(const Explainer& q, ServerId leader) {
    const ServerSet team = q.activeTeam(leader), missing = q.votersFor(leader) - team;
    Facts cause = q.apart(leader, missing);
    if (cause.empty()) cause = fact(NotFollowing, missing - q.followersOf(leader), leader);
    return q.ofQuorum(clauseOf(LeadsTooFew, leader, team.count(), q.needed(leader, team)), leader, team) +
           cause.first(!any(missing - serversIn(cause)) ? 1 : 2);
}

/// Two cuts between three sides would leave out the servers that are on the side of `s`.
Facts withOwnSide(const Explainer& q, const Facts& cut, ServerId s) {
    const ServerSet side = q.linkedWith(s, q.up) - only(s);
    const Fact& one = cut.all().front();
    if (!any(side) || one.clause.id != PartitionedFrom) return cut;
    return {q.trace.find(one.event), continued(one.clause, LeavesWith, side)};
}

Facts quorumOf(const Explainer& q, ServerId leader) {
    ServerSet team = q.activeTeam(leader);
    if (const ServerSet serving = team - (q.all - q.serving); q.isQuorumFor(leader, serving)) team = serving;
    return q.ofQuorum(clauseOf(KeepsQuorum, leader, team.count(), q.needed(leader, team)), leader, team);
}

Facts timeoutOrUnaware(const Explainer& q, ServerId s) {
    const Facts timeout = q.timeoutOf(s);
    return timeout.empty() ? fact(HasNotNoticed, s) : timeout;
}

Facts ifNonmember(const Explainer& q, ServerId s) {
    return q.world.nonmembers().has(s) ? fact(NotMembers, only(s)) : Facts();
}

Answers aboutStopped(const Explainer& q, ServerId s) {
    const Goal goal{Serves, s};
    if (q.frozen.has(s)) {
        const Facts replaced = q.leading(s) && q.workingLeader ? fact(FrozenReplaced, s, q.workingLeader) : Facts();
        return q.answer(clauseOf(WhyFrozen, s), q.stopped(only(s)) + replaced.attached() + fact(FrozenMeans, s), goal);
    }
    const Event* stop = q.trace.newest({{K::ServerCrashed, K::ServerExited, K::ServerRefused}, s});
    const Durable& disk = q.replica(s).disk();
    const bool hasData = disk.currentEpoch && !disk.log.empty();
    Facts facts = stop || hasData ? q.stopped(only(s)) + decided(stop) : fact(NeverStarted, s);
    if (hasData && (!stop || stop->kind == K::ServerCrashed)) facts += fact(KeepsOnDisk, s, disk.last());
    return q.answer(clauseOf(WhyDown, s), facts + ifNonmember(q, s), goal);
}

Facts whyLooking(const Explainer& q, ServerId s) {
    const Facts ended = whyRoleEnded(q, lastLooking(q, s));
    const bool isObserver = q.replica(s).isObserver();
    if (Facts lack = q.lackOfQuorum(s); !lack.empty()) return lack;
    const ServerSet near = votersOf(q.world.configOf(s), q.linkedWith(s, q.up));
    const Facts delays = q.delayed(s, near);
    if (const ServerId leader = q.workingLeader) {
        if (!q.linked(s, leader)) return q.apart(s, only(leader)) + fact(NeedsLeadersWord, s, leader);
        const bool hearsQuorum = q.isQuorumFor(s, near - only(s));
        return (!hearsQuorum     ? q.apart(s, q.votersFor(s))
                : delays.empty() ? ended
                                 : delays)
                   .first(2) +
               fact(NeedsQuorumsWord, s, leader);
    }
    if (isObserver) return ended.first() + fact(IsObserver, s) + whyNoLeader(q);
    const ServerId candidate = std::get<Looking>(q.replica(s).role()).proposal.leader;
    const ServerSet busy = serversWith(near, [&](ServerId other) {
        return q.replica(other).state() != ServerState::Looking && q.replica(other).leader() != candidate;
    });
    if (!q.isQuorumFor(s, near - busy)) return ended.first() + electionProgress(q, s) + fact(NotLooking, busy);
    if (!delays.empty()) return ended.first() + electionProgress(q, s) + delays;
    const Facts gone = candidate ? q.apart(s, only(candidate)) : Facts();
    const bool isSilent = !any(serversWith(near, [&q](ServerId one) {
        const auto* role = std::get_if<Looking>(&q.replica(one).role());
        return !role || role->finalizing;
    })) && !q.expects([](const PendingInput& in) {
        return in.kind == InputKind::Packet && std::holds_alternative<Notification>(in.message);
    });
    return ended.first(gone.empty() ? 2 : 1) + electionProgress(q, s) +
           (isSilent ? fact(VotesAwaitResend).attached() : Facts()) + gone;
}

/// What became of the previous leader, and of the servers that would have won a tie against this one.
Facts whyElectionWasOpen(const Explainer& q, ServerId s) {
    const Event *term = q.last(K::LeaderEstablished, s), *elected = q.last(K::LeaderElected, s);
    const Event* previous = term ? q.last(K::LeaderEstablished, {}, term) : nullptr;
    if (previous && (!elected || elected->id < previous->id)) return {};  // A reconfiguration has named this leader.
    Facts facts = triggerOfElection(q, s);
    const ServerSet rivals = serversWith(
        q.votersFor(s), [&](ServerId other) { return other > s && (!previous || previous->actor != other); });
    if (elected) facts.group(q.faultsBefore(*elected, s, rivals, elected).first());
    return facts;
}

Answers aboutLeader(const Explainer& q, ServerId s) {
    const Goal goal{Leads, s};
    if (!isEstablished(q, s)) {
        const Facts lack = q.lackOfQuorum(s);
        const ServerSet near = votersOf(q.world.configOf(s), q.linkedWith(s, q.up));
        const Facts hindrance = lack.empty() ? q.delayed(s, near) + q.diskTrouble(near) : q.apart(s, q.votersFor(s));
        const Facts cause = hindrance.empty() ? howLeaderWon(q, s) : hindrance.first() + q.timeoutOf(s);
        return q.answer(clauseOf(WhyNotServing, s), electionProgress(q, s) + whyChoiceFailed(q, s) + cause, goal);
    }
    if (!q.serving.has(s)) return q.answer(clauseOf(WhyNotServing, s), fact(WaitsForDisk, s), {Serves, s});
    if (!q.isQuorumFor(s, q.activeTeam(s)))
        return q.answer(clauseOf(WhyStillLeads, s), timeoutOrUnaware(q, s) + whyQuorumIsGone(q, s), goal);
    const Facts won = howLeaderWon(q, s);
    const bool isForgotten = won.empty() && q.trace.firstKept() > 0;
    const std::optional<Clause> together = startedAtOnce(q, q.trace, s);
    const Facts opening = together ? Facts(q.last(K::ServerStarted, s), *together) : whyElectionWasOpen(q, s);
    return q.answer(clauseOf(WhyLeads, s),
                    (isForgotten ? fact(Forgotten) : opening + won + newerLogMissedBy(q, s)) + quorumOf(q, s));
}

Answers aboutLearner(const Explainer& q, ServerId s) {
    const ServerId leader = q.replica(s).leader();
    const Goal goal{Serves, s};
    Facts lost = q.apart(s, only(leader));
    if (lost.has(HaveCrashed)) lost += fact(q.passes(leader, s) ? CloseInFlight : CloseCannotArrive, s, leader);
    if (lost.empty() && !q.leading(leader))
        lost = fact(q.last(K::StateChanged, leader), IsNotLeading, leader) + whyChoiceFailed(q, s);
    if (!q.serving.has(s)) {
        Facts waits = lost + q.timeoutOf(s);
        if (waits.empty())
            waits = q.replica(s).writesFile() || q.replica(s).fsyncing()
                        ? fact(WaitsForDisk, s) + q.diskTrouble(only(s))
                        : electionProgress(q, leader);
        return q.answer(clauseOf(WhyNotServing, s),
                        fact(q.last(K::LeaderElected, s), MustSynchronize, s, leader) + waits, goal);
    }
    const Clause stillFollows = clauseOf(WhyStillFollows, s, leader);
    if (lost.empty() && !q.learnerAt(leader, s)) {
        const Event* dropped = q.last(K::ConnectionClosed, leader, nullptr, withPeer(s));
        return q.answer(stillFollows, (dropped ? decided(q.causeOf(*dropped)) : Facts()) + timeoutOrUnaware(q, s),
                        goal);
    }
    if (!lost.empty())
        return q.answer(stillFollows, lost.has(CloseInFlight) ? lost : lost + timeoutOrUnaware(q, s), goal);
    if (!q.isQuorumFor(leader, q.activeTeam(leader)))
        return q.answer(stillFollows, whyQuorumIsGone(q, leader) + timeoutOrUnaware(q, leader), goal);
    return q.answer(clauseOf(WhyFollows, s, leader), (triggerOf(q, s) + whyChosen(q, s)) + ifNonmember(q, s));
}

/// A server that keeps starting over is in the middle of some attempt at any moment, which explains nothing.
Facts whyItKeepsFailing(const Explainer& q, ServerId s) {
    constexpr int kFewest = 3, kMostCounted = 100;
    const Facts disks = q.diskTrouble(only(s));
    if (disks.empty()) return {};
    int attempts = 0;
    q.trace.newest({{K::StateChanged, K::ServerServing, K::ServerStarted, K::DiskFreed}, s}, [&](const Event& e) {
        if (e.kind != K::StateChanged) return true;
        return isLooking(e) && ++attempts == kMostCounted;
    });
    if (attempts < kFewest || !q.lackOfQuorum(s).empty()) return {};
    return disks.first() + whyRoleEnded(q, lastLooking(q, s)).first() + fact(KeepsFailing, s, attempts);
}

Answers aboutNotLeading(const Explainer& q, ServerId s) {
    if (q.leading(s) || !q.up.has(s)) return {};
    const Clause question = clauseOf(WhyNotLeader, s);
    if (const Facts outside = ifNonmember(q, s); !outside.empty()) return q.answer(question, outside);
    if (q.replica(s).isObserver()) return q.answer(question, fact(IsObserver, s));
    if (const Facts loop = whyItKeepsFailing(q, s); !loop.empty()) return q.answer(question, loop.first(2), {Leads, s});
    Facts facts = whyChosen(q, s);
    if (q.replica(s).state() == ServerState::Looking) {
        const bool isInElection = !q.workingLeader && q.lackOfQuorum(s).empty();
        facts = isInElection ? facts + electionProgress(q, s) : whyLooking(q, s);
    } else if (facts.has(JoinedLeader)) {
        facts = triggerOf(q, s) + facts;
        if (q.workingLeader == q.replica(s).leader() && s > q.workingLeader) facts += fact(LeaderStays);
    }
    return q.answer(question, facts, {Leads, s});
}

/// The oldest write that a leader has not committed.
Answers aboutOpenWrite(const Explainer& q, ServerId s) {
    const Leading* role = q.leading(s);
    return role && !role->outstanding.empty() ? aboutWrite(q, Write(q, role->outstanding.front().txn)) : Answers();
}

/// Nothing unless the server has restarted in the present experiment.
Answers aboutRestart(const Explainer& q, ServerId s) {
    const Event* started = q.last(K::ServerStarted, s);
    if (!started || !q.last(K::ServerStarted, s, started) || !q.lab.experiment() ||
        started->id < q.lab.experiment()->outline().first)
        return {};
    int replayed = 0;
    const Event* loaded =
        q.trace.newest({{K::TxnReplayed, K::SnapshotLoaded}, s, started->id}, [&replayed](const Event& e) {
            if (e.kind == K::TxnReplayed) ++replayed;
            return e.kind == K::SnapshotLoaded;
        });
    if (!loaded || loaded->time != started->time) return {};
    // A server without files writes an empty snapshot, and loads that.
    const Event* before = q.trace.find(loaded->id - 1);
    const bool wasEmpty = before && before->kind == K::SnapshotTaken;
    const Zxid snapshot{fields::read<K::SnapshotLoaded>(*loaded, 0)};
    return q.answer(clauseOf(WhyRestored, s),
                    wasEmpty ? fact(loaded, StartedEmpty, s) : fact(loaded, LoadedSnapshot, s, snapshot, replayed));
}

/// Of those that may win, the one with the best vote.
ServerId frontRunner(const Explainer& q) {
    const auto progress = [&q](ServerId s) {
        return std::pair(q.leading(s) && !q.leading(s)->established, q.replica(s).state() == ServerState::Looking);
    };
    const auto voteOf = [&q](ServerId s) {
        return Vote{s, q.replica(s).lastProcessed(), q.replica(s).disk().currentEpoch.value_or(0)};
    };
    ServerId best;
    q.candidates().forEach([&](ServerId s) {
        if (best && progress(s) < progress(best)) return;
        if (!best || progress(s) > progress(best) ||
            compareVotes(q.world.configOf(s), voteOf(s), voteOf(best)).firstWins)
            best = s;
    });
    return best;
}

}  // namespace

Facts triggerOf(const Explainer& q, ServerId s) {
    const Event *looking = lastLooking(q, s), *role = q.last(K::StateChanged, s);
    if (role != looking && q.last(K::StateChanged, s, role) != looking) return {};  // It got the role without one.
    const Facts facts = whyRoleEnded(q, looking).first();
    const bool isFirstStart =
        !facts.empty() && facts.all().front().clause.id == Started && !q.last(K::LeaderEstablished, {}, looking);
    return isFirstStart ? Facts() : facts;
}

Facts triggerOfElection(const Explainer& q, ServerId leader) {
    const Event* term = q.last(K::LeaderEstablished, leader);
    const Facts ended = whyTermEnded(q, term ? q.last(K::LeaderEstablished, {}, term) : nullptr, term).first();
    return ended.empty() ? triggerOf(q, leader) : ended;
}

Facts whyNoLeader(const Explainer& q) {
    if (const std::optional<Clause> obstacle = obstacleToElection(q)) {
        const ServerId first = firstOf(q.up);
        Facts cuts = obstacle->id == TooFewLinked ? q.cutOff(first, q.up).first() : Facts();
        // Those beyond that cut may be enough, and then it takes another.
        if (const ServerSet others = cuts.empty() ? ServerSet() : q.up - q.linkedWith(first, q.up);
            any(others) && q.isQuorumFor(firstOf(others), others))
            cuts = withOwnSide(q, cuts, first) + q.cutOff(firstOf(others), others).first();
        return Facts(nullptr, *obstacle) + cuts + q.stopped(first ? q.votersFor(first) : q.all - q.world.nonmembers());
    }
    const ServerId s = frontRunner(q);
    if (!s) return {};
    const bool isElecting = q.replica(s).state() == ServerState::Looking || (q.leading(s) && !isEstablished(q, s));
    Facts role(aboutRole(q, s));
    const Facts vacancy = isElecting ? whyTermEnded(q, q.last(K::LeaderEstablished), nullptr).first() : Facts();
    if (vacancy.empty()) return role;
    const auto counted = static_cast<std::size_t>(std::ranges::count(role.all(), false, &Fact::isAttached));
    return vacancy +
           (q.leading(s) ? role : role.last(role.has(Restarted) || role.has(LostItsLeader) ? counted - 1 : 2));
}

Answers aboutRole(const Explainer& q, ServerId s) {
    if (!q.up.has(s)) return aboutStopped(q, s);
    if (const Facts loop = whyItKeepsFailing(q, s); !loop.empty())
        return q.answer(clauseOf(WhyNotServing, s), loop, {Serves, s});
    if (q.leading(s)) return aboutLeader(q, s);
    if (q.learning(s)) return aboutLearner(q, s);
    if (q.replica(s).state() == ServerState::Looking)
        return q.answer(clauseOf(WhyLooking, s),
                        whyLooking(q, s).first(Answer::kMostFacts) + whyNewerLogLost(q, s, q.workingLeader),
                        {Serves, s});
    return q.answer(clauseOf(WhyNotServing, s), fact(WaitsForDisk, s), {Serves, s});
}

Answers aboutServer(const Explainer& q, ServerId s) {
    const Answers role = aboutRole(q, s), oddities = aboutOddities(q, s);
    const bool isInUsualRole = role.front().question.id == WhyLeads || role.front().question.id == WhyFollows;
    Answers answers = (isInUsualRole ? oddities + role : role + oddities) + aboutNotLeading(q, s);
    if (!q.runs(s)) return answers + (q.workingLeader ? aboutRole(q, q.workingLeader) : Answers());
    answers += aboutOpenWrite(q, s);
    if (const ServerId ahead = mostAdvanced(q); ahead && q.server(ahead).applied() > q.server(s).applied())
        if (const TxnRef newest = lastCommitted(q, q.server(s).applied(), q.server(ahead).applied(), {}))
            answers +=
                q.answer(clauseOf(WhyBehind, s, newest->zxid), whyBehind(q, s, newest->zxid), {Apply, s, newest->zxid});

    if (const Event* joined = q.learning(s) ? q.last(K::StateChanged, s) : nullptr) {
        const Event* plan = q.trace.newest({{K::SyncPlanned}, {}, q.trace.size(), joined->id}, withPeer(s));
        if (plan && !isEmptySynchronization(*plan)) answers += aboutSynchronization(q, plan);
    }
    if (const ServerId leader = q.replica(s).leader(); leader && leader != s) answers += aboutRole(q, leader);
    return answers + aboutStartOfEpoch(q, q.replica(s).lastProcessed()) + aboutRestart(q, s);
}

Answers aboutEnsemble(const Explainer& q) {
    const ServerId leader = q.workingLeader;
    Answers answers = leader ? aboutRole(q, leader) : q.answer(clauseOf(WhyNoLeader), whyNoLeader(q), {AnyLeader});
    const ServerSet absent = leader ? q.all - q.inService() - q.world.nonmembers() : ServerSet();
    if (const Facts cause = leader ? q.apart(leader, absent) : Facts();
        !cause.empty() && q.isQuorumFor(leader, q.activeTeam(leader))) {
        const Answers stillServing = q.answer(clauseOf(WhyStillServing), cause.first(2) + quorumOf(q, leader));
        const Event* established = q.last(K::LeaderEstablished, leader);
        const bool isNewer = established && std::ranges::any_of(cause.all(), [&](const Fact& one) {
                                 return one.event > established->id;
                             });
        answers = isNewer ? stillServing + answers : answers + stillServing;
    }
    if (const Answers speed = aboutSpeed(q); !speed.empty())
        answers = speed.front().question.id == WhySlowWrites || !any(absent) ? speed + answers : answers + speed;
    q.up.forEach([&](ServerId s) {
        if (!q.leading(s)) return;
        answers += aboutRole(q, s);
        if (s != leader) answers += aboutOpenWrite(q, s);
    });
    if (const ServerId s = firstOf(absent - (q.all - q.up))) answers += aboutRole(q, s);
    const Event* proposed = q.world.traffic().isOn ? nullptr : q.last(K::ProposalMade);
    const Write newest = proposed ? Write(q, *proposed) : Write();
    return leader || !newest.isCommitted ? answers + aboutWrite(q, newest) : answers;
}

}  // namespace zab::why
