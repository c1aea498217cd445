// SPDX-License-Identifier: GPL-3.0-or-later
// The periods without a leader: the gaps between the times in which one served.
#include "engine/real_ensemble/incident/steps.h"

#include <map>

namespace zab::real {
namespace {

struct LeaderTerm {
    WallTime from = 0;
    Evidence begin;
    LeaderlessPeriod after;  ///< the outage that follows this term, assuming that no other leader takes over
    bool isEndKnown = true;  ///< false: the logs only lose sight of the leader
    bool beganEarlier = false;
};

LeaderlessPeriod periodFrom(WallTime from, MyId before, Evidence evidence) {
    LeaderlessPeriod period;
    period.from = period.earliestFrom = period.latestFrom = from;
    period.before = before;
    period.begin = std::move(evidence);
    return period;
}

/// If a freeze cost the leader its role, the term ends at the start of the freeze.
void endAtPause(const Incident& incident, const Election& election, LeaderTerm& term) {
    const std::int64_t longestAfterWaking = syncLimitMs(incident) + 2 * std::max(incident.tickTimeMs, kReactionMs);
    for (const Pause& pause : itemsBetween(incident.paused, &Pause::from, term.from, election.ended)) {
        if (pause.server != election.leader || election.ended - pause.to > longestAfterWaking) continue;
        const auto losses = itemsBetween(incident.lostContacts, &LostContact::at, pause.from, pause.to);
        const auto lost = std::ranges::find(losses, election.leader, &LostContact::peer);
        const bool isWitnessed = lost != losses.end();
        if (!isWitnessed && pause.evidence.certainty == Certainty::Logged &&
            (syncLimitMs(incident) == 0 || pause.to - pause.from < syncLimitMs(incident)))
            continue;
        term.after = periodFrom(pause.from, election.leader, inferredFrom(pause.evidence));
        term.isEndKnown = true;
        if (pause.evidence.certainty == Certainty::Logged) return;
        // The learners' wait began at the leader's last message, and it sends one every half tick.
        if (isWitnessed && syncLimitMs(incident) > 0)
            term.after.latestFrom = std::min(lost->at, pause.from + incident.tickTimeMs / 2);
        else if (const Interval* leading = intervalAt(*withId(incident.servers, election.leader), pause.from))
            term.after.earliestFrom = std::min(pause.from, leading->servesFrom.value_or(leading->from));
        return;
    }
}

LeaderTerm reignOf(const Incident& incident, const Election& election, WallTime established) {
    LeaderTerm term{established, election.establishedEvidence, periodFrom(election.ended, election.leader, {})};
    const Interval* next = intervalAt(*withId(incident.servers, election.leader), election.ended);
    if (next && next->role != Role::Leading) {
        term.after.begin = next->evidence;
        if (next->role == Role::Unknown && !next->evidence.lines.empty())
            term.after.begin.certainty = Certainty::Inferred;
        // Without its own log, a leader's end may show only when somebody hears from it again.
        const bool isSighting =
            election.evidence.certainty != Certainty::Logged && next->evidence.certainty != Certainty::Logged;
        term.after.earliestFrom =
            std::min(election.ended, next->earliestFrom.value_or(isSighting ? established : election.ended));
        term.after.latestFrom = std::max(election.ended, next->latestFrom.value_or(election.ended));
    }
    term.isEndKnown = next && next->role != Role::Leading && next->role != Role::Unknown;
    // A leader is LOOKING before it follows, so the lines that show the end of its term are missing.
    if (next && isLearner(next->role) && next->evidence.certainty == Certainty::Logged)
        term.after.begin.certainty = Certainty::Unknown;
    term.beganEarlier = election.beganEarlier;
    endAtPause(incident, election, term);
    return term;
}

std::vector<LeaderTerm> reignsIn(const Incident& incident) {
    std::vector<LeaderTerm> terms;
    for (const Election& election : incident.elections)
        if (election.established) terms.push_back(reignOf(incident, election, *election.established));
    std::ranges::stable_sort(terms, {}, &LeaderTerm::from);
    // A learner that serves proves that there is a leader, even if no line names it.
    std::vector<LeaderTerm> unnamed;
    for (const ServerHistory& server : incident.servers) {
        for (const Interval& interval : server.intervals) {
            if (!isLearner(interval.role) || !interval.servesFrom || interval.leader != kNoServer) continue;
            const LeaderTerm* named = lastItemUpTo(terms, &LeaderTerm::from, *interval.servesFrom + kJitterMs);
            if (named && named->after.from >= *interval.servesFrom) continue;
            const Evidence end = &interval == &server.intervals.back() ? Evidence() : (&interval + 1)->evidence;
            unnamed.push_back({*interval.servesFrom, inferredFrom(interval.serves),
                               periodFrom(interval.to, kNoServer, {Certainty::Unknown, end.lines}), false,
                               interval.beganEarlier});
        }
    }
    terms.insert(terms.end(), unnamed.begin(), unnamed.end());
    std::ranges::stable_sort(terms, {}, &LeaderTerm::from);
    return terms;
}

/// The earliest of the servers' last searches for a leader that began in [from, to].
const Interval* searchBetween(const Incident& incident, WallTime from, WallTime to) {
    const Interval* earliest = nullptr;
    for (const ServerHistory& server : incident.servers) {
        const Interval* last = nullptr;
        for (const Interval& interval : itemsBetween(server.intervals, &Interval::from, from, to))
            if (interval.role == Role::Looking) last = &interval;
        if (last && (!earliest || last->from < earliest->from)) earliest = last;
    }
    return earliest;
}

void addOpenPeriod(Incident& incident, LeaderlessPeriod period) {
    if (period.from >= incident.end) return;
    period.to = incident.end;
    period.isOpen = true;
    for (const ServerHistory& server : incident.servers)
        if (server.intervals.back().role == Role::Looking) cite(period.end, server.intervals.back().evidence);
    incident.withoutLeader.push_back(std::move(period));
}

void addPeriodWithoutAnyLeader(Incident& incident) {
    const Interval* first = nullptr;
    for (const ServerHistory& server : incident.servers) {
        const auto search = std::ranges::find(server.intervals, Role::Looking, &Interval::role);
        if (search == server.intervals.end() || server.intervals.back().role != Role::Looking) continue;
        if (!first || search->from < first->from) first = &*search;
    }
    if (first) addOpenPeriod(incident, periodFrom(first->from, kNoServer, inferredFrom(first->evidence)));
}

/// Whether the server's role is unknown for much of the range, because its log has a gap, starts late or ends early.
bool hasGap(const ServerHistory& server, WallTime from, WallTime to) {
    const Interval* first = intervalAt(server, from);
    WallTime knownUntil = from;
    for (const Interval& one : itemsBetween(server.intervals, &Interval::from, first ? first->from : from, to)) {
        if (one.role == Role::Unknown) continue;
        if (one.from - knownUntil > kLongestTrustedSearchMs) return true;
        knownUntil = std::max(knownUntil, one.to);
    }
    return to - knownUntil > kLongestTrustedSearchMs;
}

/// Whether the server's own log shows that the server had no leader during `period`.
bool isWitness(const ServerHistory& server, const LeaderlessPeriod& period) {
    if (!server.hasLog) return false;
    // The server may have had a leader during a gap, so it cannot confirm the full length of the period.
    if (!period.isUpperBound && hasGap(server, period.from, period.to)) return false;
    const auto isIdle = [](const Interval& one) { return one.role == Role::Looking || one.role == Role::Down; };
    const Interval* first = intervalAt(server, period.from);
    if (first && first->role == Role::Looking && period.from - first->from > kLongestTrustedSearchMs) first = nullptr;
    return server.id == period.before || server.id == period.after || (first && isIdle(*first)) ||
           std::ranges::any_of(itemsBetween(server.intervals, &Interval::from, period.from, period.to), isIdle);
}

/// While a minority has no leader, the others may well have one.
void limitToWitnesses(const Incident& incident, LeaderlessPeriod& period) {
    std::ptrdiff_t voters = 0, votingWitnesses = 0;
    for (const ServerHistory& server : incident.servers) {
        voters += server.isObserver ? 0 : 1;
        if (!isWitness(server, period)) continue;
        votingWitnesses += server.isObserver ? 0 : 1;
        period.onlyFor.push_back(server.id);
    }
    if (period.onlyFor.empty()) period.begin.certainty = Certainty::Unknown;
    if (2 * votingWitnesses > std::max(voters, kFewestVoters)) period.onlyFor.clear();
}

/// Returns when each follower that the leader lost around `end` went silent, according to either side's log.
std::vector<std::pair<WallTime, LineRef>> lastWordsOfFollowers(const Incident& incident, MyId leader, WallTime end) {
    const WallTime reach = 2 * std::max(incident.tickTimeMs, kReactionMs) + kJitterMs;
    std::map<MyId, std::pair<WallTime, LineRef>> byFollower;
    for (const LostContact& lost :
         itemsBetween(incident.lostContacts, &LostContact::at, end - reach, end + kJitterMs)) {
        const MyId id = lost.isLeader ? lost.peer : lost.server;
        const ServerHistory* follower = withId(incident.servers, id);
        if ((lost.isLeader ? lost.server : lost.peer) != leader || (follower ? follower->isObserver : !lost.isTimeout))
            continue;
        const std::pair silent(lost.at - lost.waitedMs, lost.evidence.lines.front());
        auto& known = byFollower.try_emplace(id, silent).first->second;
        if (silent.first < known.first) known = silent;
    }
    std::vector<std::pair<WallTime, LineRef>> all;
    all.reserve(byFollower.size());
    for (const auto& [id, silent] : byFollower) all.push_back(silent);
    std::ranges::stable_sort(all, std::greater(), &std::pair<WallTime, LineRef>::first);
    return all;
}

/// A leader has its quorum until the last follower that it needs goes silent, and notices that only after a timeout.
void addStall(const Incident& incident, LeaderlessPeriod& period) {
    const ServerHistory* leader = withId(incident.servers, period.before);
    const Interval* next = leader ? intervalAt(*leader, period.from) : nullptr;
    if (!next || next->role == Role::Down) return;
    const auto lastWords = lastWordsOfFollowers(incident, period.before, period.from);
    const std::ptrdiff_t voters = std::ranges::count(incident.servers, false, &ServerHistory::isObserver);
    const std::ptrdiff_t needed = std::min(std::max(voters, kFewestVoters) / 2, std::ssize(lastWords));
    if (needed == 0) return;
    const auto& [silent, line] = *(lastWords.begin() + needed - 1);
    if (silent >= period.from - std::max(incident.tickTimeMs, kReactionMs)) return;
    period.stalledFrom = silent;
    period.stall = {Certainty::Inferred, {line}};
}

void addPeriodsBetweenTerms(Incident& incident) {
    const std::vector<LeaderTerm> terms = reignsIn(incident);
    if (terms.empty()) return addPeriodWithoutAnyLeader(incident);
    const LeaderTerm* last = &terms.front();
    for (const LeaderTerm& term : std::span(terms).subspan(1)) {
        const MyId leader = term.after.before;
        LeaderlessPeriod period = last->after;
        // Followers notice one loss a moment apart, and the later one does not show that a leader was back in between.
        const bool isSameLoss = leader == kNoServer && period.before == kNoServer && term.beganEarlier &&
                                term.after.from >= period.from && term.after.from - period.from <= kReactionMs;
        if (isSameLoss && period.from < term.from) continue;
        if (period.from >= term.from) {
            // A leader that is cut off may notice it only after the others have chosen a new one.
            const bool isChange = leader != kNoServer && period.before != kNoServer && leader != period.before;
            const Interval* search = isChange ? searchBetween(incident, last->from, term.from) : nullptr;
            if (search) {
                period = periodFrom(search->from, period.before, inferredFrom(search->evidence));
                period.earliestFrom =
                    syncLimitMs(incident) > 0 ? std::max(last->from, period.from - syncLimitMs(incident)) : last->from;
            }
        }
        // If the logs only mention a leader at two times, the ensemble may also have had a leader in between.
        const bool isShown = last->isEndKnown || !term.beganEarlier || searchBetween(incident, period.from, term.from);
        if (period.from < term.from && isShown) {
            period.isUpperBound = term.beganEarlier;
            if (term.beganEarlier && !last->isEndKnown) period.begin.certainty = Certainty::Unknown;
            period.to = term.from;
            period.latestFrom = std::min(period.latestFrom, period.to);
            period.after = leader;
            period.end = term.begin;
            incident.withoutLeader.push_back(std::move(period));
        }
        // An old leader that is only sighted while its successor serves does not end the successor's reign.
        if ((leader != kNoServer && !term.beganEarlier) || term.after.from > last->after.from) last = &term;
    }
    if (last->isEndKnown || searchBetween(incident, last->after.from, incident.end))
        addOpenPeriod(incident, last->after);
}

/// Whether some log shows a search for a leader in the middle of that time, and has no gap there.
bool isCovered(const Incident& incident, WallTime from, WallTime to) {
    return std::ranges::any_of(incident.servers, [=](const ServerHistory& server) {
        const Interval* middle = server.hasLog ? intervalAt(server, from + (to - from) / 2) : nullptr;
        return middle && middle->role == Role::Looking && !hasGap(server, from, to);
    });
}

/// The last gap that interrupts a search for a leader in that period, unless another log covers it.
const Interval* lastGapIn(const Incident& incident, const LeaderlessPeriod& period) {
    const Interval* last = nullptr;
    for (const ServerHistory& server : incident.servers) {
        if (!server.hasLog) continue;
        for (const Interval& gap : itemsBetween(server.intervals, &Interval::from, period.from, period.to)) {
            const bool endsSearch =
                gap.role == Role::Unknown && &gap != server.intervals.data() && (&gap - 1)->role == Role::Looking;
            const WallTime end = std::min(gap.to, period.to);
            if (!endsSearch || end - gap.from <= kLongestTrustedSearchMs || isCovered(incident, gap.from, end))
                continue;
            if (!last || gap.to > last->to) last = &gap;
        }
    }
    return last;
}

/// A leader may have served during a gap in the logs, so a period that contains one is only an upper bound.
void allowForGaps(Incident& incident) {
    const Interval* searchAfterGap = nullptr;
    for (LeaderlessPeriod& period : incident.withoutLeader) {
        const Interval* gap = lastGapIn(incident, period);
        if (!gap) continue;
        period.isUpperBound = true;
        if (!period.isOpen) continue;
        period.isOpen = false;
        period.end = {};
        searchAfterGap = searchBetween(incident, gap->to, incident.end);
        if (searchAfterGap) period.to = searchAfterGap->from;
    }
    if (searchAfterGap)
        addOpenPeriod(incident, periodFrom(searchAfterGap->from, kNoServer, inferredFrom(searchAfterGap->evidence)));
}

}  // namespace

void findLeaderlessPeriods(Incident& incident) {
    addPeriodsBetweenTerms(incident);
    allowForGaps(incident);
    for (LeaderlessPeriod& period : incident.withoutLeader) {
        limitToWitnesses(incident, period);
        addStall(incident, period);
    }
}

}  // namespace zab::real
