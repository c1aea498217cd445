// SPDX-License-Identifier: GPL-3.0-or-later
// One election for each time that a server was leading: its votes, its round and its epoch.
#include "engine/real_ensemble/incident/steps.h"

#include <map>
#include <set>

namespace zab::real {
namespace {

/// If a leader's log does not show when the leader was established, the first learner to serve gives the time.
void establishByLearners(Incident& incident) {
    for (const ServerHistory& server : incident.servers) {
        for (const Interval& learner : server.intervals) {
            ServerHistory* leader = learner.servesFrom ? withId(incident.servers, learner.leader) : nullptr;
            if (!leader || !learner.servesFrom || learner.leader == kNoServer) continue;
            const WallTime serves = *learner.servesFrom;
            Interval* leading = intervalAt(*leader, serves);
            if (!leading || leading->role != Role::Leading || leading->serves.certainty == Certainty::Logged) continue;
            // A leader that logged its start would have logged its quorum too.
            if (leading->evidence.certainty == Certainty::Logged && learner.serves.certainty != Certainty::Logged)
                continue;
            if (leading->servesFrom && *leading->servesFrom <= serves) continue;
            leading->servesFrom = serves;
            leading->serves = inferredFrom(learner.serves);
        }
    }
}

Election electionOf(const Incident& incident, const Interval& leading, const ServerLog& log) {
    Election election;
    election.decided = leading.from;
    election.ended = leading.to;
    election.leader = log.id;
    election.established = leading.servesFrom;
    election.evidence = leading.evidence;
    election.establishedEvidence = leading.serves;
    election.beganEarlier = leading.beganEarlier;
    for (const LogFact& fact : factsBetween(log, leading.from, leading.to)) {
        if (fact.kind != FactKind::QuorumFormed || !fact.zxid) continue;
        election.epoch = fact.zxid->epoch();
        cite(election.establishedEvidence, fact.line);
    }
    for (const HeardNotification& heard :
         itemsBetween(incident.notifications, &HeardNotification::at, leading.from, leading.to)) {
        if (heard.sender != log.id || heard.senderState != ServerState::Leading) continue;
        election.round = heard.round;
        election.lastZxid = heard.zxid;
        // Until it has its quorum, a leader answers with the old epoch.
        if (!election.epoch && heard.epoch > heard.zxid.epoch() &&
            (leading.servesFrom ? heard.at >= *leading.servesFrom : leading.beganEarlier))
            election.epoch = heard.epoch;
    }
    return election;
}

/// The transactions that a leader and its learners handle are of its epoch, apart from those of a DIFF.
void addEpochOfWrites(const Incident& incident, const ServerLogs& logs, Election& election) {
    if (election.epoch || !election.established) return;
    for (std::size_t i = 0; i < logs.size(); ++i) {
        for (const LogFact& fact : factsBetween(logs[i], *election.established, election.ended)) {
            if ((fact.kind != FactKind::FirstProposal && fact.kind != FactKind::NewLogFile) || !fact.zxid) continue;
            const Interval* interval = intervalAt(incident.servers[i], fact.stamp);
            const bool isOfLeader = logs[i].id == election.leader || (interval && interval->leader == election.leader);
            if (isOfLeader && interval && interval->servesFrom && *interval->servesFrom <= fact.stamp)
                election.epoch = std::max(election.epoch.value_or(0), fact.zxid->epoch());
        }
    }
}

/// If the election has no round yet, the last vote for its leader supplies the round.
std::optional<Round> roundOf(const Incident& incident, const Election& election) {
    if (election.round) return election.round;
    std::optional<Round> round;
    for (const HeardNotification& heard :
         itemsBetween(incident.notifications, &HeardNotification::at, election.decided - kReactionMs, election.decided))
        if (heard.candidate == election.leader) round = heard.round;
    return round;
}

/// Each election has a new round, unless a restart has begun the count again.
bool isOfSameRound(const Incident& incident, const Election& first, const Election& sighting) {
    if (!sighting.beganEarlier || !sighting.round || first.leader != sighting.leader ||
        roundOf(incident, first) != sighting.round)
        return false;
    const auto between =
        itemsBetween(withId(incident.servers, first.leader)->intervals, &Interval::from, first.ended, sighting.decided);
    return !first.established || ((!sighting.epoch || sighting.epoch == first.epoch) &&
                                  std::ranges::count(between, Role::Down, &Interval::role) == 0);
}

/// A leader that the others lose sight of and find again, in the same epoch or round, was elected only once.
void joinSightings(Incident& incident) {
    std::vector<Election>& elections = incident.elections;
    std::vector<Election> joined;
    std::map<MyId, std::size_t> lastOf;
    for (Election& election : elections) {
        const auto last = lastOf.find(election.leader);
        const bool isSeenAgain = last != lastOf.end() && election.evidence.certainty != Certainty::Logged &&
                                 election.epoch && election.epoch == joined[last->second].epoch;
        if (!joined.empty() && isOfSameRound(incident, joined.back(), election)) {
            joined.back().ended = election.ended;
            if (joined.back().established) continue;
            joined.back().epoch = election.epoch;
            joined.back().established = election.established;
            joined.back().establishedEvidence = election.establishedEvidence;
        } else if (!isSeenAgain) {
            lastOf[election.leader] = joined.size();
            joined.push_back(std::move(election));
        } else if (last->second + 1 == joined.size()) {
            joined.back().ended = election.ended;
        }
    }
    elections = std::move(joined);
}

/// A vote counts for the next election, unless the voter found a leader to serve with before that.
void addVotes(Incident& incident, const ServerLogs& logs) {
    std::map<MyId, std::vector<WallTime>> served;
    for (const ServerHistory& server : incident.servers)
        for (const Interval& interval : server.intervals)
            if (interval.servesFrom) served[server.id].push_back(*interval.servesFrom);
    std::set<std::tuple<const Election*, MyId, Round, MyId, Zxid, Epoch>> counted;
    for (const HeardNotification& heard : incident.notifications) {
        const ServerHistory *voter = withId(incident.servers, heard.sender),
                            *receiver = withId(incident.servers, heard.receiver);
        // An observer has no vote, and what it is told is the vote of the last election.
        if (heard.senderState != ServerState::Looking || !voter || !receiver || voter->isObserver ||
            receiver->isObserver)
            continue;
        const Interval* search = intervalAt(*voter, heard.at);
        const bool isLooking = search && search->role == Role::Looking;
        if (voter != receiver) {
            // The voter's own line has the better time, and what arrives late is not a new vote.
            const ServerLog* own = withId(logs, voter->id);

            if (voter->hasLog && own->firstStamp <= heard.at && heard.at <= own->lastStamp + kJitterMs) continue;
            if (!isLooking) continue;
        }
        // A voter that was already looking may still be catching up with a decision of a moment ago.

        const WallTime since = isLooking ? std::max(search->from, heard.at - kReactionMs) : heard.at;
        auto election = std::ranges::lower_bound(incident.elections, since, {}, &Election::decided);
        while (election != incident.elections.end() && election->ended < heard.at) ++election;
        if (election == incident.elections.end()) break;
        if (!itemsBetween(served[voter->id], std::identity(), heard.at, election->decided - 1).empty()) continue;
        if (counted.emplace(&*election, voter->id, heard.round, heard.candidate, heard.zxid, heard.epoch).second)
            election->votes.push_back(
                {heard.at, voter->id, heard.candidate, heard.round, heard.zxid, heard.epoch, heard.evidence});
    }
}

}  // namespace

void findElections(Incident& incident, const ServerLogs& logs) {
    establishByLearners(incident);
    for (std::size_t i = 0; i < logs.size(); ++i) {
        for (const Interval& interval : incident.servers[i].intervals) {
            if (interval.role != Role::Leading) continue;
            incident.elections.push_back(electionOf(incident, interval, logs[i]));
            addEpochOfWrites(incident, logs, incident.elections.back());
        }
    }
    std::ranges::stable_sort(incident.elections, {}, &Election::decided);
    joinSightings(incident);
    addVotes(incident, logs);
    for (Election& election : incident.elections) {
        for (const CastVote& vote : election.votes) {
            if (vote.candidate != election.leader || election.beganEarlier) continue;
            if (vote.at > election.decided && election.round) break;
            election.round = vote.round;
            election.lastZxid = vote.zxid;
        }
    }
}

}  // namespace zab::real
