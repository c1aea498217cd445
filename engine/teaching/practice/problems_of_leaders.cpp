// SPDX-License-Identifier: GPL-3.0-or-later
// Problems about who can lead. Each is given its case, and draws a situation in which a misconception is wrong.
#include "engine/teaching/practice/problem_writer.h"

#include <algorithm>

namespace zab::practice {
namespace {

int majorityOf(int count) { return count / 2 + 1; }

// --- Quorum ----------------------------------------------------------------------------------------------------------

/// Only the last case needs the second hour.
enum class QuorumCase : std::uint8_t { LeaderGoesOn, NewLeaderGoesOn, TooManyCrash, SmallSide, Observers };

/// The question is about the first server of `side`, which is a voter.
struct Split {
    int voters = 0, observers = 0;
    Servers crashed = {}, side = {}, rest = {};

    Servers votersAmong(Servers servers) const {
        std::erase_if(servers, [this](ServerId s) { return s.value > voters; });
        return servers;
    }
    int votersIn(const Servers& servers) const { return static_cast<int>(votersAmong(servers).size()); }
    /// Servers with empty disks elect the largest id.
    bool hasLeader() const { return std::ranges::count(side, ServerId{voters}) > 0; }
    bool hasQuorum() const { return votersIn(side) >= majorityOf(voters); }
    bool hasMostOfThoseRunning() const { return votersIn(side) > votersIn(rest); }
    bool hasMostWithObservers() const { return std::ssize(side) >= majorityOf(voters + observers); }
};

Split drawSplit(ProblemWriter& writer, bool hasObservers) {
    Split split{writer.draw(3, hasObservers ? 5 : 7), hasObservers ? writer.draw(1, 2) : 0};
    const int crashedPercent = 25, sidePercent = writer.chance(25) ? 100 : 60;
    for (const ServerId server : firstServers(split.voters + split.observers)) {
        if (writer.chance(crashedPercent)) split.crashed.push_back(server);
        else (writer.chance(sidePercent) ? split.side : split.rest).push_back(server);
    }
    return split;
}

Split splitAtTheEdge(ProblemWriter& writer) {
    constexpr std::size_t kMostNamed = 4;
    using enum QuorumCase;
    const auto wanted = writer.wanted<QuorumCase>();
    const bool hasObservers = wanted == Observers, goesOn = hasObservers ? writer.chance(50) : wanted < TooManyCrash;
    const bool temptsToGoOn = !goesOn && writer.chance(75);
    for (;;) {
        Split split = drawSplit(writer, hasObservers);
        const std::size_t named = split.crashed.size() + (split.rest.empty() ? 0 : split.side.size());
        const bool isAtEdge = split.votersIn(split.side) == majorityOf(split.voters) - (goesOn ? 0 : 1);
        const bool isReadable = named > 0 && split.crashed.size() <= kMostNamed && named <= kMostNamed + 2;
        if (!isAtEdge || !isReadable || (temptsToGoOn && !split.hasMostOfThoseRunning())) continue;
        const bool fits =
            goesOn ? split.hasLeader() == (wanted == LeaderGoesOn) : split.rest.empty() == (wanted == TooManyCrash);
        if (hasObservers ? split.hasMostWithObservers() != goesOn : fits) return split;
    }
}

Phrase questionAbout(const Split& split) {
    if (split.rest.empty()) return say::problemAskCrashes(listOf(split.crashed), split.side.front());
    if (split.crashed.empty()) return say::problemAskSplit(listOf(split.side), split.side.front());
    return say::problemAskCrashesAndSplit(listOf(split.crashed), listOf(split.side), split.side.front());
}

// --- Election --------------------------------------------------------------------------------------------------------

enum class ElectionCase : std::uint8_t { ByCounter, ByEpoch, ById, TooFew };

struct Candidate {
    ServerId id;
    std::vector<Zxid> log;

    std::pair<Zxid, ServerId> rank() const { return {log.back(), id}; }
    std::pair<std::int64_t, ServerId> length() const {
        return {log.front().counter() + (log.size() > 1 ? log.back().counter() : 0), id};
    }
};

/// Either all logs are from one epoch, or a quorum has writes of the next one. So no server has joined an epoch that
/// its log does not show.
std::vector<Candidate> drawLogs(ProblemWriter& writer, int count) {
    const Epoch epoch = writer.draw(1, 5);
    const int shared = writer.draw(2, 3);
    const int newer = writer.chance(30) ? 0 : writer.draw(majorityOf(count), count - 1);
    std::vector<Candidate> all;
    for (const ServerId id : writer.serversInAnyOrder(count)) {
        if (std::ssize(all) < newer)
            all.push_back({id, {Zxid::make(epoch, shared), Zxid::make(epoch + 1, writer.draw(1, 2))}});
        else all.push_back({id, {Zxid::make(epoch, shared + writer.draw(0, 3))}});
    }
    return all;
}

/// The first `running` candidates start.
struct Race {
    std::vector<Candidate> candidates;
    std::size_t running = 0;

    std::span<const Candidate> starters() const { return std::span(candidates).first(running); }
    bool hasQuorum() const { return 2 * running > candidates.size(); }
    Candidate best() const { return std::ranges::max(starters(), {}, &Candidate::rank); }
    Candidate longest() const { return std::ranges::max(starters(), {}, &Candidate::length); }
    ServerId largestId() const { return std::ranges::max(starters(), {}, &Candidate::id).id; }
    Servers tied() const {
        Servers all;
        for (const Candidate& one : starters())
            if (one.log.back() == best().log.back()) all.push_back(one.id);
        return sortedById(all);
    }
    ElectionCase decidedBy() const {
        if (!hasQuorum()) return ElectionCase::TooFew;
        if (tied().size() > 1) return ElectionCase::ById;
        return longest().log.back().epoch() < best().log.back().epoch() ? ElectionCase::ByEpoch
                                                                        : ElectionCase::ByCounter;
    }
};

Race drawRace(ProblemWriter& writer) {
    const auto wanted = writer.wanted<ElectionCase>();
    const int count = writer.chance(20) ? 3 : 5;
    const bool isTie = wanted == ElectionCase::ById, isTooFew = wanted == ElectionCase::TooFew;
    const ServerId winner{isTie ? writer.draw(2, count) : writer.draw(1, count - 1)};
    for (;;) {
        const int running = isTooFew ? majorityOf(count) - 1 : writer.draw(majorityOf(count), count);
        Race race{drawLogs(writer, count), static_cast<std::size_t>(running)};
        writer.shuffle(race.candidates);
        const bool defeatsLargestId = race.largestId() != winner || winner.value == count;
        if (race.decidedBy() == wanted && (isTooFew || (race.best().id == winner && defeatsLargestId))) return race;
    }
}

Phrase whyItLeads(const Race& race) {
    const Candidate best = race.best(), longest = race.longest();
    if (race.decidedBy() == ElectionCase::ById)
        return say::problemWinsTie(best.id, listOf(race.tied()), best.log.back());
    if (race.decidedBy() == ElectionCase::ByEpoch)
        return say::problemWinsByEpoch(best.id, best.log.back(), longest.id, longest.log.back());
    return say::problemWinsByZxid(best.id, best.log.back());
}

Phrase whyItLoses(const Candidate& loser, const Candidate& winner) {
    const Zxid own = loser.log.back(), other = winner.log.back();
    if (own == other) return say::problemLosesById(loser.id, winner.id, own);
    if (own.epoch() == other.epoch()) return say::problemLosesByCounter(loser.id, own, winner.id, other);
    return say::problemLosesByEpoch(loser.id, own, winner.id, other, other.epoch());
}

QuizOption optionOfCandidate(ServerId id, const Race& race) {
    QuizOption option{id, lineOf(id, "LEADING"), {}};
    const auto own = std::ranges::find(race.starters(), id, &Candidate::id);
    if (own == race.starters().end()) {
        option.belief = say::problemBeliefOffLeads;
        option.rebuttal = say::problemStaysOff(id);
    } else if (!race.hasQuorum()) {
        option.belief = say::quizBeliefLiving;
        option.rebuttal =
            say::problemLacksVotes(id, majorityOf(static_cast<int>(race.candidates.size())), race.running);
    } else if (id == race.best().id) {
        option.reason = whyItLeads(race);
        option.because = lineOf("leader", id, "and", id, "logged", race.best().log.back());
    } else {
        if (id == race.longest().id) option.belief = say::quizBeliefLongestLog;
        if (id == race.largestId()) option.belief = say::quizBeliefLargestId;
        option.rebuttal = whyItLoses(*own, race.best());
    }
    return option;
}

// --- Vote ------------------------------------------------------------------------------------------------------------

enum class VoteCase : std::uint8_t { OlderRound, ByEpoch, ByCounter, ById };

struct VoteMeeting {
    ServerId receiver, sender, third;
};

std::string slowLinkOf(const VoteMeeting& servers) {
    return "link " + toString(servers.receiver) + '-' + toString(servers.sender) + " latency 60ms jitter 0us";
}

/// Plays until the vote has arrived, and asks. Of three servers, two votes for the sender are a quorum, so the rule
/// that notices it tells whether the receiver has switched. `words` has the texts that the two options share.
void askAboutVote(ProblemWriter& writer, const VoteMeeting& servers, bool switches, const QuizOption& words) {
    const auto [receiver, sender, third] = servers;
    quiz::DryRun& run = writer.run();
    const Phrase question = say::problemAskVote(receiver, quiz::replicaOf(run.world(), receiver).round(), sender,
                                                quiz::replicaOf(run.world(), sender).round());
    const auto isAboutVote = [&servers](const Event& e) {
        const bool compares = e.rule == RuleId::VoteHigherEpochWins || e.rule == RuleId::VoteNewerZxidWins ||
                              e.rule == RuleId::VoteHigherIdWins || e.rule == RuleId::RoundOlderIgnored;
        return compares && e.actor == ActorId(servers.receiver);
    };
    std::string decision;
    const auto goalNow = [&] {
        if (const Event* e = run.newest(isAboutVote))
            decision = lineOf("rule", ruleInfo(e->rule).id, "at", servers.receiver);
        return decision;
    };
    if (!run.waitFor(goalNow, sec(1))) return;
    const std::string counts = lineOf("rule ElectionQuorumWaits at", receiver);
    QuizOption keeps{receiver, lineOf("no", counts), words.belief, {}, decision, words.rebuttal};
    QuizOption takes{sender, counts, words.belief, {}, decision, words.rebuttal};
    (switches ? takes : keeps).reason = words.reason;
    Draft draft{question, say::problemHintVote, {keeps, takes}, true};
    if (sender < receiver) std::swap(draft.answers.front(), draft.answers.back());
    if (writer.wanted<VoteCase>() == VoteCase::OlderRound)
        writer.ask(draft, {Subject::Kind::Vote, receiver, sender}, ClauseId::WhyNoVote);
    else
        writer.ask(draft, {Subject::Kind::Vote, receiver, receiver},
                   switches ? ClauseId::WhyVoted : ClauseId::WhyVotedForItself);
}

constexpr const char* kLookOfVotes = "view election\ndetails states zxids epochs rounds";

/// The old leader has restarted, so it counts its rounds from 1 again. Its history is the better one.
void voteOfOlderRound(ProblemWriter& writer, const VoteMeeting& servers) {
    const Epoch epoch = writer.draw(3, 7);
    const int last = writer.draw(4, 9);
    Situation situation{.servers = {3, {.log = {Zxid::make(epoch, last)}}}};
    rowOf(situation, servers.sender).state = Situation::State::Leads;
    rowOf(situation, servers.receiver).log = {Zxid::make(epoch, last - writer.draw(1, 3))};
    if (!writer.setUp(situation, {lineOf("crash", servers.sender, servers.third, "drop-queued"), "run 20ms",
                                  slowLinkOf(servers), lineOf("start", servers.sender), "run 10ms", kLookOfVotes}))
        return;
    const auto roundOf = [&writer](ServerId id) { return quiz::replicaOf(writer.run().world(), id).round(); };
    const auto newer = roundOf(servers.receiver), older = roundOf(servers.sender);
    askAboutVote(writer, servers, false,
                 {.text = {},
                  .holds = {},
                  .belief = say::problemBeliefOldRound,
                  .reason = say::problemIgnoresRound(servers.receiver, newer, older),
                  .rebuttal = say::problemRoundIsOver(servers.sender, older, servers.receiver, newer)});
}

/// The smaller id has the better history, unless the two are tied.
void voteOfSameRound(ProblemWriter& writer, const Servers& three) {
    const auto [smaller, larger] = std::minmax(three[0], three[1]);
    const Epoch epoch = writer.draw(3, 7);
    const int shared = writer.draw(2, 6);
    std::vector<Zxid> better{Zxid::make(epoch, shared)}, worse = better;
    const auto wanted = writer.wanted<VoteCase>();
    const bool isTie = wanted == VoteCase::ById, isByEpoch = wanted == VoteCase::ByEpoch;
    if (isByEpoch) {
        better.push_back(Zxid::make(epoch + 1, writer.draw(1, 2)));
        worse = {Zxid::make(epoch, shared + writer.draw(1, 3))};
    } else if (!isTie) {
        better = {Zxid::make(epoch, shared + writer.draw(1, 3))};
    }
    const ServerId winner = isTie ? larger : smaller, loser = isTie ? smaller : larger;
    const bool switches = isByEpoch || writer.chance(65);
    const VoteMeeting servers{switches ? loser : winner, switches ? winner : loser, three[2]};
    Situation situation{.servers = {3, {.log = better, .state = Situation::State::Off}}};
    rowOf(situation, loser).log = worse;
    if (!writer.setUp(situation, {slowLinkOf(servers), lineOf("start", smaller, larger), "run 10ms", kLookOfVotes}))
        return;
    Phrase reason = say::problemVotesByZxid(servers.receiver, winner, better.back(), worse.back());
    if (isByEpoch) reason = say::problemVotesByEpoch(servers.receiver, winner, epoch + 1, epoch);
    if (isTie) reason = say::problemVotesById(servers.receiver, winner);
    askAboutVote(writer, servers, switches,
                 {.text = {},
                  .holds = {},
                  .belief = isTie ? Phrase() : Phrase(say::problemBeliefIdFirst),
                  .reason = reason,
                  .rebuttal = whyItLoses({loser, worse}, {winner, better})});
}

}  // namespace

void quorum(ProblemWriter& writer) {
    const Split split = splitAtTheEdge(writer);
    const Servers all = firstServers(split.voters + split.observers);
    std::vector<std::string> lines{lineOf("servers", all.size())};
    if (split.observers > 0) lines.push_back(lineOf("observers", namesOf({all.begin() + split.voters, all.end()})));
    lines.insert(lines.end(), {"view overview", split.observers > 0 ? "details states" : "details none", "start all",
                               "run until quiet", "run 1500ms"});
    writer.setUp(lines);
    quiz::DryRun& run = writer.run();
    if (!split.crashed.empty()) run.act(lineOf("crash", namesOf(split.crashed)));
    Servers others = split.rest;
    others.insert(others.end(), split.crashed.begin(), split.crashed.end());
    if (!split.rest.empty()) run.act(lineOf("partition", namesOf(split.side), "|", namesOf(sortedById(others))));
    run.act(split.rest.empty() ? "run 5s" : "run 16s");

    const ServerId asked = split.side.front();
    const int has = split.votersIn(split.side), needs = majorityOf(split.voters);
    const bool hasObservers = split.observers > 0;
    const std::string stopped = lineOf(asked, "LOOKING");
    QuizOption yes{say::quizYes, "otherwise", say::quizBeliefLiving, {}, "leader"};
    QuizOption no{say::quizNo, stopped, say::quizBeliefNeedsAll};
    const bool hasLeader = std::ranges::count(split.side, quiz::soleLeader(run.before())) > 0;
    if (hasLeader != split.hasLeader()) return;
    const Phrase counted = listOf(split.votersAmong(split.side));
    yes.rebuttal = say::problemSideIsShort(needs, counted);
    no.rebuttal = (hasLeader ? say::problemSideIsEnough : say::problemSideElects)(counted, has, split.voters);
    if (!hasLeader) no.belief = say::problemBeliefLeaderNeeded;
    if (hasObservers) yes.belief = no.belief = say::problemBeliefObserversCount;
    if (split.hasQuorum())
        yes.reason = (hasObservers ? say::problemGoesOnByVotes : say::problemGoesOn)(asked, has, split.voters, needs);
    else no.reason = (hasObservers ? say::problemStopsByVotes : say::problemStops)(asked, has, split.voters, needs);
    const Draft draft{questionAbout(split), say::problemHintQuorum, {yes, no}, true};
    if (!split.hasQuorum()) writer.ask(draft, {Subject::Kind::Server, asked}, ClauseId::WhyLooking);
    else if (hasLeader) writer.ask(draft, {}, ClauseId::WhyStillServing);
    else writer.ask(draft, {Subject::Kind::Server, quiz::soleLeader(run.world())}, ClauseId::WhyLeads);
}

void election(ProblemWriter& writer) {
    const Race race = drawRace(writer);
    const auto count = static_cast<int>(race.candidates.size());
    Situation situation{.servers = std::vector<Situation::Server>(race.candidates.size())};
    for (const Candidate& one : race.candidates)
        rowOf(situation, one.id) = {.log = one.log, .state = Situation::State::Off};
    if (!writer.setUp(situation, {"view logs", "details zxids epochs"})) return;
    Servers starting;
    for (const Candidate& one : race.starters()) starting.push_back(one.id);
    std::ranges::sort(starting);
    writer.run().act(lineOf("start", namesOf(starting)));
    if (writer.run().waitFor("leader", sec(2))) writer.run().act("run until quiet");

    const bool startsAll = std::ssize(starting) == count;
    Phrase question = say::problemAskSomeStart(listOf(starting));
    if (startsAll) question = say::problemAskAllStart;
    else if (starting.size() == 1) question = say::problemAskOneStarts(listOf(starting));
    Draft draft{question, say::problemHintElection, {}, true};
    for (const ServerId id : firstServers(count)) draft.answers.push_back(optionOfCandidate(id, race));
    draft.answers.push_back({say::quizNobody, "otherwise", startsAll ? Phrase() : Phrase(say::quizBeliefNeedsAll),
                             race.hasQuorum() ? Phrase() : say::problemTooFew(majorityOf(count), count, race.running),
                             lineOf(namesOf(starting), "LOOKING"),
                             say::problemStartersElect(race.running, count, race.best().id)});
    writer.ask(draft, {Subject::Kind::Server, race.best().id},
               race.hasQuorum() ? ClauseId::WhyLeads : ClauseId::WhyLooking);
}

void vote(ProblemWriter& writer) {
    const Servers three = writer.serversInAnyOrder(3);
    if (writer.wanted<VoteCase>() != VoteCase::OlderRound) return voteOfSameRound(writer, three);
    // Within one round, the smaller id mostly wins. So here the larger one mostly keeps its vote.
    const auto [smaller, larger] = std::minmax(three[0], three[1]);
    voteOfOlderRound(
        writer, writer.chance(80) ? VoteMeeting{larger, smaller, three[2]} : VoteMeeting{smaller, larger, three[2]});
}

}  // namespace zab::practice
