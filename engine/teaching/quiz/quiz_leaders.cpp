// SPDX-License-Identifier: GPL-3.0-or-later
// Questions about who leads: elections, crashes, partitions, newcomers.
#include "engine/script/language/words.h"
#include "engine/script/player/until.h"
#include "engine/simulator/facts/reach.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/teaching/quiz/quiz_dry_run.h"

#include <algorithm>

namespace zab::quiz {
namespace {

/// Long enough for servers that have not noticed a cut yet.
SimTime timeToSettle(const EnsembleConfig& config) {
    return sec((config.syncTimeout() + config.tickTime * 2).us / sec(1).us + 1);
}

bool mayLead(const EnsembleConfig& config, ServerId s) { return config.isVoter(s) && config.member(s).weight > 0; }

bool somebodyIsCrowned(const World& w) {
    return script::leaderOf(w) || !serversWhere(w, [&](ServerId s) {
                                       return runs(w, s) && replicaOf(w, s).state() == ServerState::Leading;
                                   }).empty();
}

/// What a server has said for itself when it began its newest round.
Vote ownVoteOf(const DryRun& r, ServerId s) {
    if (const Event* e =
            r.newest([&](const Event& x) { return x.rule == RuleId::RoundBegins && x.actor == ActorId(s); }))
        return {s, fields::Vote{*e}.zxid(), fields::Vote{*e}.epoch()};
    const Replica& replica = replicaOf(r.before(), s);
    if (const auto* looking = std::get_if<Looking>(&replica.role())) return looking->initial;
    return {s, replica.lastProcessed(), replica.disk().currentEpoch.value_or(0)};
}

/// A write or a synchronization that ends between the question and the election changes a vote behind the back of the
/// class.
bool votesAsItWasSeen(const DryRun& r, ServerId s) {
    if (!runs(r.before(), s) || !mayLead(r.config(), s)) return true;
    const Replica& seen = replicaOf(r.before(), s);
    const Vote vote = ownVoteOf(r, s);
    return vote.peerEpoch == seen.disk().currentEpoch.value_or(0) &&
           (vote.zxid == seen.lastProcessed() || vote.zxid == seen.disk().last());
}

/// Against the largest id of those that follow it now, if that is larger, else against the best of them. Empty if it
/// has won by being early.
Phrase whyElected(const DryRun& r, ServerId winner, ServerId& rival) {
    const World& w = r.world();
    const Vote won = ownVoteOf(r, winner);
    Servers betterButCut;
    Vote lost;
    for (const ServerId s :
         serversWhere(w, [&](ServerId t) { return t != winner && runs(w, t) && mayLead(r.config(), t); })) {
        const Vote vote = ownVoteOf(r, s);
        if (compareVotes(r.config(), vote, won).firstWins) {
            if (!isCut(w, s, winner)) return {};
            betterButCut.push_back(s);
        } else if (replicaOf(w, s).leader() == winner &&
                   (!lost.leader || s > winner || compareVotes(r.config(), vote, lost).firstWins)) {
            lost = vote;
        }
    }
    rival = lost.leader;
    if (!rival) return {};
    Phrase why;
    switch (compareVotes(r.config(), won, lost).rule) {
        case RuleId::VoteHigherEpochWins:
            why = say::quizWinsByEpoch(winner, rival, won.peerEpoch, lost.peerEpoch);
            break;
        case RuleId::VoteNewerZxidWins: why = say::quizWinsByZxid(winner, rival, won.zxid, lost.zxid); break;
        case RuleId::VoteHigherIdWins: why = say::quizWinsById(winner, rival, won.peerEpoch, won.zxid); break;
        case RuleId::WithoutVoteOrder: why = say::quizWinsWithoutOrder(winner, rival); break;
        default: return {};
    }
    return betterButCut.empty() ? why : say::quizCutOffFirst(winner, listOf(betterButCut), why);
}

/// The one with the most of it; 0 where several have as much.
template <class Measure>
ServerId aheadBy(const Servers& servers, Measure measure) {
    const auto best = std::ranges::max_element(servers, {}, measure);
    return best != servers.end() && std::ranges::count(servers, measure(*best), measure) == 1 ? *best : ServerId();
}

Servers votingFor(const World& w, ServerId candidate) {
    return serversWhere(w, [&](ServerId s) {
        const auto* looking = std::get_if<Looking>(&replicaOf(w, s).role());
        return runs(w, s) && w.config().isVoter(s) &&
               (looking ? looking->proposal.leader : replicaOf(w, s).leader()) == candidate;
    });
}

/// Whom each wrong rule would elect of these, as the class sees them at the question.
std::vector<std::pair<ServerId, Phrase>> wronglyElected(const World& w, const Servers& running) {
    Servers able;
    std::ranges::copy_if(running, std::back_inserter(able), [&](ServerId s) { return mayLead(w.config(), s); });
    if (able.empty()) return {};
    const auto records = [&](ServerId s) {
        std::size_t count = 0;
        for (const LogFile& file : replicaOf(w, s).disk().log.files()) count += file.readable();
        return count;
    };
    const auto history = [&](ServerId s) {
        return std::pair(replicaOf(w, s).disk().currentEpoch, replicaOf(w, s).disk().last());
    };
    return {
        {w.config().variants.holds(Seal::VoteOrder) ? ServerId() : aheadBy(able, history), say::quizBeliefOrderHolds},
        {able.back(), say::quizBeliefLargestId},
        {running.back(), say::quizBeliefAnybodyLeads},
        {aheadBy(able, records), say::quizBeliefLongestLog},
        {aheadBy(able, [&](ServerId s) { return runs(w, s) ? replicaOf(w, s).round() : 0; }),
         say::quizBeliefNewestRound},
        {somebodyIsCrowned(w) ? ServerId() : aheadBy(able, [&](ServerId s) { return votingFor(w, s).size(); }),
         say::quizBeliefMostVotes},
        {able.front(), say::quizBeliefFirstInList}};
}

/// Plays until somebody leads, or for long.
std::optional<Draft> whoLeads(DryRun& r, Phrase ask) {
    const World& w = r.world();
    r.waitFor("leader", timeToSettle(r.config()));
    if (r.failed()) return std::nullopt;
    const Servers running = serversWhere(w, [&](ServerId s) { return runs(w, s); });
    const ServerId winner = script::leaderOf(w);
    if (winner && !std::ranges::all_of(running, [&](ServerId s) { return votesAsItWasSeen(r, s); }))
        return std::nullopt;
    Draft draft{std::move(ask), say::quizHintVotes, {}};
    if (winner) {
        ServerId rival;
        Phrase why = whyElected(r, winner, rival);
        draft.answers.push_back({winner,
                                 lineOf("leader", winner),
                                 {},
                                 std::move(why),
                                 lineOf("leader", winner, "and", rival, "FOLLOWING")});
    }
    for (auto& [server, belief] : wronglyElected(r.before(), running)) {
        const bool isFavourite = draft.answers.empty();
        if (server)
            draft.answers.push_back(
                {server, lineOf("leader", server), isFavourite ? say::quizBeliefLiving : std::move(belief)});
    }
    const bool allRun = std::ssize(running) == r.config().serverCount();
    const Phrase stuck = allRun ? say::quizBeliefTie : say::quizBeliefNeedsAll;
    draft.answers.push_back({say::quizNoServer, "no leader",
                             soleLeader(r.before()) ? say::quizBeliefWaitsForLeader : stuck, whyNoQuorum(w)});
    return draft;
}

/// The others that run, in an order that the variation chooses.
Servers othersInAnyOrder(DryRun& r, ServerId leader) {
    Servers others = serversWhere(r.world(), [&](ServerId s) { return s != leader && runs(r.world(), s); });
    r.shuffle(others);
    return others;
}

Phrase whyTwoLead(const World& w, ServerId old, ServerId other) {
    const auto* still = std::get_if<Leading>(&replicaOf(w, old).role());
    if (!still || !still->established || whyQuorum(w, other).empty()) return {};
    if (whyQuorum(w, old).empty())
        return w.config().variants.holds(Seal::LeaderNeedsQuorum) ? Phrase() : say::quizNeverStepsDown(other, old);
    return w.config().variants.holds(Seal::QuorumMajority) ? Phrase() : say::quizHalfIsEnough(old, other);
}

}  // namespace

std::optional<Draft> election(DryRun& r) {
    const World& w = r.before();
    const Servers looking = serversWhere(w, [&](ServerId s) {
        return runs(w, s) && r.config().isVoter(s) && replicaOf(w, s).state() == ServerState::Looking;
    });
    if (somebodyIsCrowned(w) || looking.size() < 2) return std::nullopt;
    std::optional<Draft> draft = whoLeads(r, say::quizAskElection);
    const ServerId winner = script::leaderOf(r.world());
    // That nobody leads is so already; and where a quorum names the winner, the votes on the stage tell it.
    return winner && !isQuorum(r.config(), setOf(votingFor(w, winner))) ? draft : std::nullopt;
}

std::optional<Draft> start(DryRun& r) {
    const World& w = r.before();
    Servers down = serversWhere(w, [&](ServerId s) { return w.host(s).life == Life::Down; });
    if (somebodyIsCrowned(w) || down.empty() || r.config().standalone() || whyNoQuorum(w).empty()) return std::nullopt;
    ServerSet up = setOf(serversWhere(w, [&](ServerId s) { return runs(w, s); }));
    std::size_t enough = 0;
    while (enough < down.size() && !isQuorum(r.config(), up)) up.add(down[enough++]);
    const std::array counts{down.size(), enough, enough, enough > 1 ? enough - 1 : enough};
    down.resize(std::max<std::size_t>(1, counts.at(r.draw(counts.size()))));
    r.act(lineOf("start", namesOf(down)));
    return whoLeads(r, say::quizAskStart(listOf(down)));
}

std::optional<Draft> leaderCrash(DryRun& r) {
    const ServerId leader = soleLeader(r.before());
    if (!leader) return std::nullopt;
    r.act(lineOf("crash", leader));
    return whoLeads(r, say::quizAskLeaderCrash(leader));
}

std::optional<Draft> crashes(DryRun& r) {
    const ServerId leader = soleLeader(r.before());
    if (!leader || whyQuorum(r.before(), leader).empty()) return std::nullopt;
    Servers victims = othersInAnyOrder(r, leader);
    ServerSet left = setOf(victims) + leader;
    if (r.draw(2) == 0) victims.insert(victims.begin(), leader);
    // At the edge: as many as the ensemble bears, or one more.
    std::size_t fatal = 0;
    while (fatal < victims.size() && isQuorum(r.config(), left)) left.remove(victims[fatal++]);
    // Both answers must be possible, and the crash of the leader alone is another kind of question.
    if (fatal < 2 || (fatal == 2 && victims.front() == leader)) return std::nullopt;
    victims.resize(fatal - r.draw(2));
    std::ranges::sort(victims);
    const SimTime wait = sec((r.config().tickTime * 2).us / sec(1).us + 1);
    r.act(lineOf("crash", namesOf(victims)));
    r.act(lineOf("run", script::timeText(wait)));
    const World& w = r.world();
    if (serversWhere(w, [&](ServerId s) { return runs(w, s); }).empty()) return std::nullopt;
    const ServerId now = script::leaderOf(w);
    const std::string down = lineOf("down", namesOf(victims));
    return Draft{say::quizAskCrashes(listOf(victims), secondsOf(wait)),
                 say::quizHintQuorum,
                 {{say::quizYes, "leader", say::quizBeliefLiving, now ? whyQuorum(w, now) : Phrase(),
                   lineOf("leader and", down)},
                  {say::quizNo, "no leader", say::quizBeliefNeedsAll, whyNoQuorum(w), lineOf("no leader and", down)}},
                 true};
}

std::optional<Draft> partition(DryRun& r) {
    const ServerId leader = soleLeader(r.before());
    if (!leader || whyQuorum(r.before(), leader).empty()) return std::nullopt;
    // The side of the leader is just a quorum, or one short of it.
    Servers side{leader};
    for (const ServerId s : othersInAnyOrder(r, leader))
        if (!isQuorum(r.config(), setOf(side))) side.push_back(s);
    if (side.size() > 1 && r.draw(3) > 0) side.pop_back();
    std::ranges::sort(side);
    const World& w = r.world();
    const Servers rest = serversWhere(w, [&](ServerId s) { return !setOf(side).has(s); });
    if (std::ranges::none_of(rest, [&](ServerId s) { return runs(w, s) && r.config().isVoter(s); }))
        return std::nullopt;
    const SimTime wait = timeToSettle(r.config());
    r.act(lineOf("partition", namesOf(side), "|", namesOf(rest)));
    r.act(lineOf("run", script::timeText(wait)));
    const ServerId now = script::leaderOf(w);
    const bool isOpposite = now && !setOf(side).has(now) && !whyQuorum(w, now).empty();
    return Draft{say::quizAskPartition(listOf(side), secondsOf(wait)),
                 say::quizHintQuorum,
                 {{say::quizLeadsAsBefore(leader), lineOf("leader", leader), say::quizBeliefLeadsUntilCrash,
                   soleLeader(w) ? whyQuorum(w, leader) : Phrase()},
                  {say::quizOtherSideLeads, lineOf("leader and", leader, "LOOKING"), say::quizBeliefLosersElect,
                   isOpposite ? say::quizStepsDown(leader, whyQuorum(w, now)) : Phrase()},
                  {say::quizBothSidesLead, "otherwise", say::quizBeliefEachSide,
                   isOpposite ? whyTwoLead(w, leader, now) : Phrase(), lineOf(leader, now, "LEADING")},
                  {say::quizNobody, "no leader", say::quizBeliefPartitionStops, whyNoQuorum(w)}}};
}

std::optional<Draft> newcomer(DryRun& r) {
    const World& w = r.before();
    const ServerId leader = soleLeader(w);
    const Servers larger = serversWhere(
        w, [&](ServerId s) { return leader && s > leader && w.host(s).life == Life::Down && mayLead(r.config(), s); });
    if (larger.empty()) return std::nullopt;
    const ServerId joins = larger.back();
    const Epoch epoch = std::get<Leading>(replicaOf(w, leader).role()).epoch;
    r.act(lineOf("start", joins));
    if (!r.waitFor(lineOf(joins, "FOLLOWING"), DryRun::kPatience)) return std::nullopt;
    const bool isAlone =
        !r.newest([&](const Event& e) { return e.kind == EventKind::RoundStarted && e.actor != ActorId(joins); });
    const bool hasJoined =
        isAlone && replicaOf(r.world(), joins).leader() == leader && !whyQuorum(r.world(), leader).empty();
    return Draft{say::quizAskNewcomer(joins, leader),
                 say::quizHintNewcomer,
                 {{say::quizTakesOver(joins, leader), lineOf("leader", joins), say::quizBeliefLargestId},
                  {say::quizJustFollows(joins, leader),
                   lineOf(joins, "FOLLOWING and leader", leader, "and epoch", epoch),
                   {},
                   hasJoined ? say::quizJoins(joins, leader) : Phrase()},
                  {say::quizElectedAgain(leader), lineOf("leader", leader, "and epoch", epoch + 1),
                   say::quizBeliefNewElection}}};
}

}  // namespace zab::quiz
