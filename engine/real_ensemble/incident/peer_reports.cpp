// SPDX-License-Identifier: GPL-3.0-or-later
// What the others' logs say about a server: when it died, and what it did while its own log is missing or mute.
#include "engine/real_ensemble/incident/steps.h"

#include <map>
#include <set>

namespace zab::real {
namespace {

/// The roles Down and Unknown mean that a peer lost the server. With Down, the host reported the process gone.
struct Sign {
    WallTime at = 0;
    Role role = Role::Unknown;
    MyId leader = kNoServer;
    LineRef line;
    bool beganEarlier = false;
    WallTime noticed = 0;  ///< later than `at` after a timeout
    bool isTimeout = false;
    const LogFact* vote = nullptr;  ///< set if the sign is a notification
    bool isHangUp = false;          ///< the server's host closed a connection, as it does when a process exits
    bool mayBeRejection = false;
    MyId witness = kNoServer;

    [[nodiscard]] bool isLoss() const { return role == Role::Down || role == Role::Unknown; }
};
using Signs = std::vector<Sign>;

std::optional<Sign> signIn(const LogFact& fact, const ServerHistory& writer, const ServerHistory& subject) {
    Sign sign{fact.stamp, Role::Unknown, kNoServer, fact.line, false, fact.stamp};
    switch (fact.kind) {
        case FactKind::Notification:
            sign.role = roleOf(fact.state);
            sign.beganEarlier = sign.role != Role::Looking;
            sign.vote = &fact;
            if (isLearner(sign.role)) sign.leader = fact.candidate;
            return sign;
        case FactKind::LearnerJoined:
        case FactKind::SyncCompared:
            sign.role = subject.isObserver ? Role::Observing : Role::Following;
            sign.leader = writer.id;
            return sign;
        case FactKind::ChannelBroken:
            sign.isHangUp = mentions(fact.text, "EOFException") || mentions(fact.text, "Channel eof");
            if (!sign.isHangUp && !mentions(fact.text, "reset")) return std::nullopt;
            sign.role = Role::Down;
            sign.witness = writer.id;
            return sign;
        case FactKind::CannotReach:
            if (!mentions(fact.text, "ConnectException") || isTimeoutText(fact.text)) return std::nullopt;
            sign.role = Role::Down;
            sign.beganEarlier = true;
            return sign;
        default: return std::nullopt;
    }
}

/// A server that is stuck in an election keeps opening connections. If the other side closes one before it has ever
/// been heard from, that may as well be a proxy, or a server that rejects it.
bool mayBeRejection(const Sign& sign, const ServerHistory& writer) {
    const Interval* own = intervalAt(writer, sign.at);
    const bool isStuck = own && own->role == Role::Looking && (own->beganEarlier || sign.at - own->from > kReactionMs);
    return sign.witness != kNoServer && isStuck;
}

/// One learner that loses its leader says nothing about the leader while another one stays with it.
bool keepsAnotherLearner(const Incident& incident, const LostContact& lost) {
    const WallTime later = lost.at + std::max(kReactionMs, incident.tickTimeMs);
    return std::ranges::any_of(incident.servers, [&](const ServerHistory& server) {
        const Interval* interval = intervalAt(server, lost.at);
        return server.id != lost.server && interval && interval->role == Role::Following && interval->servesFrom &&
               interval->leader == lost.peer && interval->to > later;
    });
}

/// Only a server that looks for a leader keeps connecting, and it does so at least once a minute.
void notePersistentHangUps(Incident& incident, const Sign& before, const Sign& sign) {
    const Interval* own = intervalAt(*withId(incident.servers, sign.witness), sign.at);
    const bool hasLeader = own && (own->role == Role::Leading || isLearner(own->role));
    if (hasLeader || sign.at - before.at > kLongestTrustedSearchMs) return;
    for (FoundProblem& found : incident.problems)
        if (found.known->id == "peer-hangs-up" && !found.servers.empty() && found.servers.front() == sign.witness)
            found.isPersistent = true;
}

/// A process ends only once. If connections keep breaking with no refusal between them, something still accepts them.
Signs withoutRepeatedHangUps(Incident& incident, const Signs& signs) {
    constexpr std::size_t kMostBreaksOfACrash = 2;  // a dying process may still accept one more connection
    Signs kept;
    const auto isBreak = [](const Sign& sign) { return sign.witness != kNoServer; };
    for (auto first = signs.begin(); first != signs.end();) {
        const auto last = std::find_if_not(first, signs.end(), isBreak);
        std::map<MyId, std::vector<const Sign*>> byWitness;
        bool repeats = false;
        for (const Sign& sign : std::span(first, last)) {
            std::vector<const Sign*>& earlier = byWitness[sign.witness];
            const WallTime lasted = earlier.empty() ? 0 : sign.at - earlier.front()->at;
            if (lasted > (earlier.size() < kMostBreaksOfACrash ? kReactionMs : kJitterMs)) {
                repeats = true;
                notePersistentHangUps(incident, *earlier.back(), sign);
            }
            earlier.push_back(&sign);
        }
        const auto next = last == signs.end() ? last : last + 1;
        kept.insert(kept.end(), repeats ? last : first, next);
        first = next;
    }
    std::erase_if(kept, [](const Sign& sign) { return sign.mayBeRejection; });
    return kept;
}

/// A vote waits in a queue, and is sent again over each new connection, so it may arrive long after its election.
/// And two servers that connect to each other at once drop one of the two connections.
Signs withoutMisleadingSigns(const Signs& signs) {
    Signs kept;
    std::set<std::tuple<Round, MyId, std::optional<Zxid>, Epoch>> heard;
    std::vector<const Sign*> nextLife(signs.size() + 1), nextRole(signs.size() + 1);
    for (std::size_t i = signs.size(); i-- > 0;) {
        nextLife[i] = signs[i].isLoss() ? nextLife[i + 1] : &signs[i];
        nextRole[i] = signs[i].isLoss() || signs[i].role == Role::Looking ? nextRole[i + 1] : &signs[i];
    }
    for (std::size_t i = 0; i < signs.size(); ++i) {
        const Sign& sign = signs[i];
        if (sign.role == Role::Down) {
            if (nextLife[i] && nextLife[i]->at - sign.at < 2 * kJitterMs) continue;
            heard.clear();
        } else if (sign.vote && sign.role == Role::Looking) {
            const LogFact& vote = *sign.vote;
            const bool isNew = heard.emplace(vote.round, vote.candidate, vote.zxid, vote.epoch).second;
            const Sign* next = nextRole[i];
            if (!isNew || (next && next->vote && next->vote->round == vote.round && next->at - sign.at < kJitterMs))
                continue;
        }
        kept.push_back(sign);
    }
    return kept;
}

std::map<MyId, Signs> signsIn(Incident& incident, const ServerLogs& logs) {
    std::map<MyId, Signs> signs;
    for (std::size_t i = 0; i < logs.size(); ++i) {
        const ServerHistory& writer = incident.servers[i];
        std::set<MyId> heardFrom;
        for (const LogFact& fact : logs[i].facts) {
            const ServerHistory* subject = fact.peer == writer.id ? nullptr : withId(incident.servers, fact.peer);
            std::optional<Sign> sign = subject ? signIn(fact, writer, *subject) : std::nullopt;
            if (!sign) continue;
            if (!sign->isLoss()) heardFrom.insert(fact.peer);
            sign->mayBeRejection = !heardFrom.contains(fact.peer) && mayBeRejection(*sign, writer);
            signs[fact.peer].push_back(*sign);
        }
        for (const Interval& interval : writer.intervals) {
            if (!isLearner(interval.role) || !interval.servesFrom) continue;
            for (const WallTime at : {interval.from, *interval.servesFrom})
                signs[interval.leader].push_back(
                    {at, Role::Leading, kNoServer, interval.serves.lines.front(), interval.beganEarlier, at});
        }
    }
    for (const LostContact& lost : incident.lostContacts) {
        if (lost.isOwnFailure || (!lost.isLeader && keepsAnotherLearner(incident, lost))) continue;
        const WallTime at = lost.at - lost.waitedMs;
        signs[lost.peer].push_back(
            {at, Role::Unknown, kNoServer, lost.evidence.lines.front(), false, lost.at, lost.isTimeout});
    }
    signs.erase(kNoServer);
    for (auto& [id, ofServer] : signs) {
        std::ranges::stable_sort(ofServer, {}, &Sign::noticed);
        ofServer = withoutMisleadingSigns(withoutRepeatedHangUps(incident, ofServer));
    }
    return signs;
}

/// Extends `intervals` with the roles that the signs show. The last interval is left open.
void follow(std::vector<Interval>& intervals, std::span<const Sign> signs, WallTime lastLife) {
    for (const Sign& sign : signs) {
        Interval* last = intervals.empty() ? nullptr : &intervals.back();
        if (last && sign.role == Role::Down && last->role == Role::Unknown && last->latestFrom &&
            sign.at - *last->latestFrom <= kReactionMs) {
            last->role = Role::Down;
            last->evidence.certainty = Certainty::Inferred;
        }
        const bool isSame =
            last && last->role == sign.role && (last->leader == sign.leader || last->leader == kNoServer);
        if (isSame && sign.isLoss()) cite(last->evidence, sign.line);
        if (!sign.isLoss()) lastLife = sign.at;
        if (isSame ||
            (sign.role == Role::Unknown && (!last || last->role == Role::Down || last->role == Role::Looking)))
            continue;
        Interval next;
        next.role = sign.role;
        next.leader = sign.leader;
        next.from = std::max({sign.at, lastLife, last ? last->from : sign.at});
        next.evidence = {sign.role == Role::Unknown ? Certainty::Unknown : Certainty::Inferred, {sign.line}};
        next.beganEarlier = sign.beganEarlier;
        if (sign.isLoss()) {
            const bool isPrompt = !sign.beganEarlier && !(sign.isTimeout && sign.at == sign.noticed);
            next.earliestFrom = isPrompt ? std::max(next.from - kJitterMs, lastLife) : lastLife;
            next.latestFrom = std::max(sign.noticed, next.from);
        }
        if (last) last->to = next.from;
        intervals.push_back(std::move(next));
    }
}

void dateCrash(Interval& before, Interval& down, const Signs& signs) {
    // Without a witness, a long silence before a start may as well have been a healthy time.
    constexpr std::int64_t kLongestRestartMs = 60000;
    const Sign *witness = nullptr, *broken = nullptr;
    for (const Sign& sign : itemsBetween(signs, &Sign::noticed, down.from - kJitterMs, down.to)) {
        if (!sign.isLoss()) witness = nullptr;
        if (sign.isLoss() && !witness && sign.noticed >= down.from - kJitterMs / 2) witness = &sign;
        // A server may hang and be killed later. A single reset proves no kill, because a reboot also causes one.
        const bool isBroken = sign.role == Role::Down && !sign.beganEarlier;
        const bool isKill = sign.isHangUp || (isBroken && broken && sign.at - broken->at < kJitterMs / 2);
        if (isKill && witness && witness->isTimeout) witness = &sign;
        if (isBroken) broken = &sign;
    }
    if (!witness) {
        if (down.to - down.from <= kLongestRestartMs) return;
        down.role = Role::Unknown;
        down.evidence.certainty = Certainty::Unknown;
        return;
    }
    down.evidence.lines.insert(down.evidence.lines.begin(), witness->line);
    down.latestFrom = std::max(down.from, witness->noticed);
    if (witness->beganEarlier) return;
    if (!witness->isTimeout || witness->at < witness->noticed)
        down.earliestFrom = std::max(down.from, witness->at - kJitterMs);
    before.to = down.from = std::max(down.from, witness->at);
}

/// What the signs say about [from, to), from the first of them on.
std::vector<Interval> peerReportsBetween(const Signs& signs, WallTime from, WallTime to) {
    std::vector<Interval> intervals;
    follow(intervals, itemsBetween(signs, &Sign::noticed, from, to - 1), from);
    if (!intervals.empty()) intervals.back().to = to;
    return intervals;
}

void addBeforeLog(std::vector<Interval>& all, const Interval& first, const Signs& signs, WallTime begin) {
    all = peerReportsBetween(signs, begin, first.from);
    // A vote from just before a log that begins in a settled role had waited in a queue.
    const bool isSettled = first.beganEarlier && first.role != Role::Looking;
    if (isSettled && !all.empty() && all.back().role == Role::Looking && first.from - all.back().from < kReactionMs) {
        all.pop_back();
        if (!all.empty()) all.back().to = first.from;
    }
    // Leading Down intervals are dropped, because every server is unreachable before it starts.
    const auto isAlive = [](const Interval& interval) { return interval.role != Role::Down; };
    all.erase(all.begin(), std::ranges::find_if(all, isAlive));
}

/// Appends an interval, or merges it with the last one if that has the same role and is only inferred.
void appendInterval(std::vector<Interval>& all, Interval interval) {
    if (!all.empty() && interval.beganEarlier && all.back().role == interval.role &&
        all.back().evidence.certainty != Certainty::Logged && !all.back().servesFrom) {
        interval.from = all.back().from;
        interval.beganEarlier = all.back().beganEarlier;
        if (interval.leader == kNoServer) interval.leader = all.back().leader;
        all.pop_back();
    }
    all.push_back(std::move(interval));
}

std::vector<Interval> withPeerReports(std::vector<Interval> own, const Signs& signs, WallTime begin, WallTime end) {
    for (std::size_t i = 1; i < own.size(); ++i)
        if (own[i].role == Role::Down && own[i].latestFrom) dateCrash(own[i - 1], own[i], signs);
    std::vector<Interval> all;
    addBeforeLog(all, own.front(), signs, begin);
    const WallTime lastLine = own.back().to;
    for (Interval& interval : own) {
        const bool isOpen = interval.role == Role::Unknown && !interval.latestFrom;
        std::vector<Interval> heard =
            isOpen ? peerReportsBetween(signs, interval.from, interval.to) : std::vector<Interval>();
        std::erase_if(heard, [](const Interval& part) { return part.from == part.to && part.role == Role::Unknown; });
        // The server wrote lines in this interval, so it was not down the whole time.
        if (!heard.empty() && heard.front().role == Role::Down) heard.erase(heard.begin());
        if (!heard.empty()) interval.to = heard.front().from;
        appendInterval(all, std::move(interval));
        for (Interval& part : heard) all.push_back(std::move(part));
    }
    // Others may log a server's last messages after its own last line.
    Signs later;
    for (const Sign& sign : itemsBetween(signs, &Sign::noticed, lastLine, INT64_MAX))
        if (sign.isLoss() || sign.at > lastLine + kJitterMs) later.push_back(sign);
    follow(all, later, lastLine);
    // A search that nobody logs anymore may have ended, so it does not last to the end of the other logs.
    WallTime lastSign = std::max(lastLine, all.back().from);
    for (const Sign& sign : later)
        if (sign.role == Role::Looking) lastSign = std::max(lastSign, sign.at);
    if (all.back().role == Role::Looking && end - lastSign > kLongestTrustedSearchMs) {
        all.back().to = lastSign;
        all.emplace_back().from = lastSign;
    }
    return all;
}

/// The first time in the interval at which a server with a log serves.
std::optional<WallTime> firstServiceIn(const Incident& incident, const Interval& search) {
    std::optional<WallTime> first;
    for (const ServerHistory& server : incident.servers) {
        const Interval* one = server.hasLog ? intervalAt(server, search.from) : nullptr;
        for (; one && one <= &server.intervals.back() && one->from < search.to; ++one)
            if (one->servesFrom) first = std::min(first.value_or(INT64_MAX), std::max(*one->servesFrom, search.from));
    }
    return first;
}

/// Only the leader hears that a search has ended. Once a leader serves, an old vote says nothing about the voter.
void endOldSearches(const Incident& incident, std::vector<Interval>& intervals) {
    std::vector<Interval> all;
    for (Interval& interval : intervals) {
        const auto served = interval.role == Role::Looking ? firstServiceIn(incident, interval) : std::nullopt;
        const WallTime end = interval.to;
        all.push_back(std::move(interval));
        if (!served || *served + kReactionMs >= end) continue;
        all.back().to = *served + kReactionMs;
        all.emplace_back().from = *served + kReactionMs;
        all.back().to = end;
    }
    intervals = std::move(all);
}

}  // namespace

void addPeerReports(Incident& incident, const ServerLogs& logs) {
    std::map<MyId, Signs> signs = signsIn(incident, logs);
    for (ServerHistory& server : incident.servers) {
        if (server.hasLog) {
            server.intervals =
                withPeerReports(std::move(server.intervals), signs[server.id], incident.begin, incident.end);
        } else {
            server.intervals.emplace_back().from = incident.begin;
            follow(server.intervals, signs[server.id], incident.begin);
        }
        server.intervals.back().to = incident.end;
        std::erase_if(server.intervals, [&](const Interval& interval) {
            return interval.role == Role::Unknown && interval.from == interval.to && interval.to < incident.end;
        });
    }
    for (ServerHistory& server : incident.servers)
        if (!server.hasLog) endOldSearches(incident, server.intervals);
}

}  // namespace zab::real
