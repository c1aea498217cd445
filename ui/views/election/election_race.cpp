// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/election/election_race.h"

#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/leadership.h"
#include "ui/views/kit/session_time.h"
#include "ui/words/narration/deciding_comparison.h"
#include "ui/words/text/quorum_words.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

using VoteField = VoteComparison::Field;

/// What it would offer as a candidate now.
std::optional<VoteView> historyOf(const ViewInput& in, const ServerView& server) {
    if (!server.known.hasZxid || !server.known.hasEpoch || server.observer) return std::nullopt;
    return VoteView{server.id, historyZxidOf(in.cluster, server), server.currentEpoch, server.round};
}

bool areEqualIn(const VoteView& a, const VoteView& b, std::size_t field) {
    return field == 0 ? a.peerEpoch == b.peerEpoch : a.zxid == b.zxid;
}

/// `votes` has the best first, and `decides` has put it before the second.
void enterRivals(ElectionRace& race, const ViewInput& in, const std::vector<VoteView>& votes,
                 std::optional<VoteField> decides) {
    for (const VoteView& vote : votes) {
        Candidacy& candidacy = race.candidates[vote.leader];
        candidacy = {.has = vote, .isRival = true, .isBest = decides && &vote == &votes.front(), .decides = decides};
        if (!decides || candidacy.isBest) continue;
        // Otherwise a larger number in the deciding column would seem to have lost.
        const RuleId rule = compareVotes(in.cluster, votes.front(), vote).rule;
        if (rule == RuleId::VoteHigherEpochWins && decides != VoteField::Epoch) candidacy.lostBy = VoteField::Epoch;
        if (rule == RuleId::VoteNewerZxidWins && decides == VoteField::MyId) candidacy.lostBy = VoteField::Zxid;
    }
}

void markDecidingField(ElectionRace& race, const std::vector<VoteView>& votes, VoteField field) {
    const auto decides = static_cast<std::size_t>(field);
    race.decides = field;
    for (std::size_t i = 0; i < kVoteFields; ++i) {
        const auto isLikeBest = [&](const VoteView& vote) { return areEqualIn(vote, votes.front(), i); };
        QString& verdict = race.verdicts.at(i);
        if (i >= decides) verdict = i == decides ? ViewText::tr("decides") : ViewText::tr("unused");
        else if (std::ranges::all_of(votes, isLikeBest)) verdict = ViewText::tr("equal");
        else verdict = isLikeBest(votes[1]) ? ViewText::tr("best tied") : ViewText::tr("ignored");
    }
}

/// Why the server has not compared the vote that it has just received; empty if it has.
QString whyNotCompared(const ViewInput& in) {
    const Event* handled = handledVote(in);
    const ServerView* receiver = handled ? in.server(handled->actor.server()) : nullptr;
    if (!receiver) return {};
    const QString name = serverWord(receiver->id, in.cluster.myIds);
    if (voteLedTo(in, *handled, RuleId::NotificationLookingAnswered))
        return ViewText::tr("%1 is not LOOKING, so it just replies that %2 was elected.")
            .arg(name, serverWord(receiver->vote.leader, in.cluster.myIds));
    if (!voteLedTo(in, *handled, RuleId::RoundOlderIgnored)) return {};
    return ViewText::tr("%1 is in round %2, so it ignores a vote from round %3.")
        .arg(name)
        .arg(receiver->round)
        .arg(fields::Vote{*handled}.round());
}

/// By the time of an answer, the servers have the new epoch. Beside the compared votes, that would seem to have lost.
void enterHistoriesOfRound(ElectionRace& race, const ViewInput& in, const VoteComparison& comparison) {
    std::set<ServerId> entered;
    const auto enter = [&](const Event& e) {
        const ServerId server = e.actor.server();
        if (e.rule == RuleId::RoundBegins && race.candidates[server].has && entered.insert(server).second)
            race.candidates[server].has = voteOfEvent(e);
    };
    for (EventId id = comparison.event; id >= in.oldestEvent(); --id) enter(in.trace.at(id));
    for (EventId id = comparison.event; id < in.trace.size(); ++id) enter(in.trace.at(id));
}

QString remarkOnWinner(const ViewInput& in, ServerId winner, ServerId loser) {
    return ViewText::tr("Why %1 won against %2: their numbers when they voted")
        .arg(serverWord(winner, in.cluster.myIds), serverWord(loser, in.cluster.myIds));
}

/// Returns the comparisons that the winner has won since its last round began.
std::vector<const Event*> comparisonsWon(const ViewInput& in, const Event& established, EventId first) {
    constexpr std::array kRules{RuleId::VoteHigherEpochWins, RuleId::VoteNewerZxidWins, RuleId::VoteHigherIdWins};
    const ServerId winner = established.actor.server();
    std::vector<const Event*> won;
    for (EventId id = established.id; id >= first; --id) {
        const Event& e = in.trace.at(id);
        if (e.rule == RuleId::RoundBegins && e.actor == established.actor) break;
        if (std::ranges::count(kRules, e.rule) == 0) continue;
        if (const fields::VoteOrder order{e}; order.winner() == winner && order.loser() != winner) won.push_back(&e);
    }
    return won;
}

/// Returns the comparison with the rival that the result names: a larger id, or else a tie.
const Event* comparisonWithRival(const std::vector<const Event*>& won) {
    const auto weightOf = [](const Event* e) {
        const fields::VoteOrder order{*e};
        return std::tuple(order.loser() > order.winner(), e->rule == RuleId::VoteHigherIdWins, order.loser());
    };
    return won.empty() ? nullptr : std::ranges::max(won, {}, weightOf);
}

ServerId largestTiedId(const std::vector<const Event*>& won) {
    ServerId tied;
    for (const Event* e : won)
        if (e->rule == RuleId::VoteHigherIdWins) tied = std::max(tied, fields::VoteOrder{*e}.loser());
    return tied;
}

/// By the time of a result, all servers have the winner's history, so only their votes show that it was newer.
/// Returns false unless the last actions have led to an election that a newer history decided.
bool enterWinByHistory(ElectionRace& race, const ViewInput& in) {
    const Event* term = termOfResult(in);
    if (in.isPlain() || !term) return false;
    const Event* previous = in.trace.lastMoment(EventKind::LeaderEstablished, term->id);
    const EventId first = std::max(in.oldestEvent(), previous ? previous->id : 0);
    const std::vector<const Event*> won = comparisonsWon(in, *term, first);
    std::map<ServerId, std::optional<VoteView>> cast;
    for (EventId id = first; id < term->id; ++id)
        if (const Event& e = in.trace.at(id); e.rule == RuleId::RoundBegins) cast[e.actor.server()] = voteOfEvent(e);
    // The result of a first election names the runner-up.
    const auto hasWeakerLoser = [&](const Event* a, const Event* b) {
        const std::optional<VoteView>&one = cast[fields::VoteOrder{*a}.loser()],
              &other = cast[fields::VoteOrder{*b}.loser()];
        return other && (!one || compareVotes(in.cluster, *other, *one).firstWins);
    };
    const Event* comparison =
        previous || won.empty() ? comparisonWithRival(won) : std::ranges::max(won, hasWeakerLoser);
    if (comparison && comparison->rule == RuleId::VoteHigherIdWins) comparison = comparisonWithRival(won);
    if (!comparison || comparison->rule == RuleId::VoteHigherIdWins) return false;

    const fields::VoteOrder order{*comparison};
    const std::optional<VoteView> winner = cast[order.winner()], loser = cast[order.loser()];
    if (!winner || !loser || compareVotes(in.cluster, *winner, *loser).rule != comparison->rule) return false;
    for (auto& [server, candidacy] : race.candidates)
        if (candidacy.has) candidacy.has = cast[server];
    std::vector votes{*winner, *loser};
    VoteField decides = comparison->rule == RuleId::VoteHigherEpochWins ? VoteField::Epoch : VoteField::Zxid;
    race.decision = comparison->id;
    race.remark = remarkOnWinner(in, order.winner(), order.loser());
    // The newer history has put that rival out, and the id has decided among the rest.
    const std::optional<VoteView> tied = cast[largestTiedId(won)];
    if (tied && compareVotes(in.cluster, *winner, *tied).rule == RuleId::VoteHigherIdWins) {
        votes.insert(votes.begin() + 1, *tied);
        decides = VoteField::MyId;
        race.remark = ViewText::tr("Why %1 won against %2 and %3: their numbers when they voted")
                          .arg(serverWord(order.winner(), in.cluster.myIds), serverWord(tied->leader, in.cluster.myIds),
                               serverWord(order.loser(), in.cluster.myIds));
    }
    enterRivals(race, in, votes, decides);
    markDecidingField(race, votes, decides);
    return true;
}

/// The two votes that one server has compared. False if the step is about no such thing.
bool enterComparison(ElectionRace& race, const ViewInput& in) {
    const std::optional<VoteComparison> comparison = shownComparison(in);
    if (!comparison) return false;
    std::vector votes{comparison->own, comparison->received};
    if (comparison->receivedWins) std::swap(votes[0], votes[1]);
    if (!in.options.evidence.empty() && !in.cluster.isReal()) enterHistoriesOfRound(race, in, *comparison);
    enterRivals(race, in, votes, comparison->decides);
    markDecidingField(race, votes, comparison->decides);
    race.decision = comparison->event;
    const auto name = [&in](ServerId server) { return serverWord(server, in.cluster.myIds); };
    // An answer is about the winner, not about the server that happened to compare the votes.
    if (!in.options.evidence.empty()) race.remark = remarkOnWinner(in, votes[0].leader, votes[1].leader);
    else
        race.remark = ViewText::tr("%1 compared its vote for %2 with a vote for %3: %4 is better.")
                          .arg(name(comparison->server), name(comparison->own.leader),
                               name(comparison->received.leader), name(votes[0].leader));
    return true;
}

QString obstacleOfVoter(const ViewInput& in, const ServerView& voter, const ServerIds& group) {
    if (const SideQuorum quorum = quorumOfSide(in.cluster, group); !quorum.isEnough && !voter.finalizing) {
        const QString name = serverWord(voter.id, in.cluster.myIds);
        if (const std::optional<QuorumWords> words = quorumWordsOf(in.cluster, voter, group))
            return ViewText::tr("%1 reaches no quorum (%2).").arg(name, words->count);
        return ViewText::tr("%1 reaches only %2 of %3 voters, which is no quorum.")
            .arg(name)
            .arg(quorum.up)
            .arg(quorum.voters);
    }
    if (!voter.vote.leader || std::ranges::count(group, voter.vote.leader) > 0) return {};
    return ViewText::tr("The candidate, %1, is unreachable.").arg(serverWord(voter.vote.leader, in.cluster.myIds));
}

/// Votes for it may travel through others, but it has to hear from a quorum itself.
QString obstacleOfBest(const ViewInput& in, ServerId best) {
    const ServerView* server = in.server(best);
    if (!server || !isLookingVoter(*server) || server->finalizing) return {};
    ServerIds heard{best};
    for (const LinkView& link : in.cluster.links) {
        const ServerView* other = in.server(link.a == best ? link.b : link.a);
        if ((link.a == best || link.b == best) && !link.cutAB && !link.cutBA && other->life == ServerLife::Up)
            heard.push_back(other->id);
    }
    if (isQuorumFor(in.cluster, *server, heard)) return {};
    return ViewText::tr("%1 is the best candidate, but it has no links to a quorum.")
        .arg(serverWord(best, in.cluster.myIds));
}

/// A candidate with an older history is not out before it has compared its vote with a better one.
void dropUncompared(CandidateRanking& ranking, const ViewInput& in) {
    if (!ranking.decides) return;
    const VoteView best = ranking.votes[0], second = ranking.votes[1];
    const RuleId deciding = compareVotes(in.cluster, best, second).rule;
    std::erase_if(ranking.votes, [&](const VoteView& vote) {
        const ServerView* server = in.server(vote.leader);
        return server && isLookingVoter(*server) && server->vote.leader == server->id && vote.leader != best.leader &&
               compareVotes(in.cluster, best, vote).rule != deciding;
    });
}

/// Each side of the network has its own. The one that the step is about comes first.
void enterRaces(ElectionRace& race, const ViewInput& in, const ServerView& featured) {
    std::vector voters{&featured};
    for (const ServerView& server : in.cluster.servers)
        if (isLookingVoter(server)) voters.push_back(&server);
    std::set<ServerId> entered;
    int decided = 0;
    for (const ServerView* voter : voters) {
        if (entered.contains(voter->id)) continue;
        const ServerIds group = votersInReach(in, *voter);
        entered.insert(group.begin(), group.end());
        if (const ServerView* winner = voter->state == ServerState::Looking ? leaderToJoin(in, *voter) : nullptr) {
            if (voter == &featured)
                race.remark =
                    ViewText::tr("%1 has already won. The others just tell %2 whom they follow.")
                        .arg(serverWord(winner->id, in.cluster.myIds), serverWord(voter->id, in.cluster.myIds));
            continue;
        }
        for (const ServerId id : group) race.candidates[id].mayJoin = true;
        CandidateRanking ranking = rankCandidates(in, *voter, group);
        dropUncompared(ranking, in);
        if (voter == &featured) {
            race.remark = obstacleOfVoter(in, *voter, group);
            if (race.remark.isEmpty() && ranking.decides)
                race.remark = obstacleOfBest(in, ranking.votes.front().leader);
            race.isHopeless = !race.remark.isEmpty();
        }
        enterRivals(race, in, ranking.votes, ranking.decides);
        if (ranking.decides && ++decided == 1) markDecidingField(race, ranking.votes, *ranking.decides);
    }
    if (race.isHopeless && race.decides)
        race.verdicts.at(static_cast<std::size_t>(*race.decides)) = ViewText::tr("differs");
    if (decided < 2) return;
    race.decides.reset();
    race.verdicts = {};
}

/// The caption of a changed vote names the field that changed it, which need not be the one that decides the race.
void enterRacesOrChange(ElectionRace& race, const ViewInput& in, const ServerView& featured) {
    ElectionRace ofChange = race;
    enterRaces(race, in, featured);
    const bool isOfChange = in.subject.event && (in.cluster.subject.topic == StepTopic::NewRound ||
                                                 decidingComparison(in.cluster.subject, in.trace));
    if (isOfChange && race.decides && enterComparison(ofChange, in) && ofChange.decides != race.decides)
        race = std::move(ofChange);
}

/// During Play the servers may be ahead of the step, so their state has to bear it out.
bool isStillVoting(const ViewInput& in, const ServerView& voter) {
    if (voter.state == ServerState::Looking) return true;
    if (voter.serving || voter.resigning) return false;
    const ServerView* leader = in.server(voter.leader);
    if (!leader || leader->life != ServerLife::Up || leader->state != ServerState::Leading) return true;
    return in.cluster.subject.election.stage <= ElectionStage::Wait && !leader->serving;
}

/// A server that joins by a snapshot gets the zxid at which the epoch began, so servers in sync can differ in it.
QString remarkOnEqualHistories(const ViewInput& in, const ElectionRace& race) {
    std::set<Zxid> zxids;
    for (const ServerView& server : in.cluster.servers)
        if (const std::optional<VoteView>& has = race.candidates.at(server.id).has; has && server.serving)
            zxids.insert(has->zxid);
    if (zxids.size() < 2 || zxids.rbegin()->counter() != 0) return {};
    return ViewText::tr("%1 is no write. It only marks the start of an epoch.").arg(zxidWord(*zxids.rbegin()));
}

/// Logs have single votes but no stages, and they may lack some of the candidates.
void enterObserved(ElectionRace& race, const ViewInput& in) {
    race.isVoting = in.cluster.source == ViewSource::Logs;
    if (race.isVoting) enterComparison(race, in);
    else race.remark = ViewText::tr("A running server does not report its votes. Open its log to see them.");
}

}  // namespace

ElectionRace electionRaceOf(const ViewInput& in) {
    ElectionRace race;
    for (const ServerView& server : in.cluster.servers) {
        race.candidates[server.id].has = historyOf(in, server);
        if (isLookingVoter(server)) race.round = std::max(race.round.value_or(server.round), server.round);
    }
    if (in.cluster.isReal()) {
        enterObserved(race, in);
        return race;
    }
    const ServerView* voter = featuredVoter(in);
    race.isVoting = voter && isStillVoting(in, *voter);
    if (race.isVoting) race.round = voter->round;
    // A server that starts late is about to learn the round of the others.
    for (const ServerId other : race.isVoting ? votersInReach(in, *voter) : ServerIds())
        if (isLookingVoter(*in.server(other))) race.round = std::max(race.round, {in.server(other)->round});
    if (const ServerView* leader = in.server(in.cluster.leader); leader && !race.round) race.round = leader->round;
    if (isQuestionOpen(in)) return race;
    const bool isOfOneVote = in.cluster.subject.isDetail || in.options.stepByVote || !in.options.evidence.empty();
    if (isOfOneVote && enterComparison(race, in)) return race;
    if (race.isVoting) enterRacesOrChange(race, in, *voter);
    else if (!enterWinByHistory(race, in)) race.remark = remarkOnEqualHistories(in, race);
    if (const Zxid inherited = inheritedWriteOf(in);
        inherited != Zxid() && race.remark.isEmpty() && !race.isVoting && in.cluster.subject.topic == StepTopic::Serve)
        race.remark = ViewText::tr("The new leader, %1, has committed its whole log, up to %2.")
                          .arg(serverWord(in.cluster.leader, in.cluster.myIds), zxidWord(inherited));
    if (const QString why = isOfOneVote ? whyNotCompared(in) : QString(); !why.isEmpty()) race.remark = why;
    return race;
}

}  // namespace zab
