// SPDX-License-Identifier: GPL-3.0-or-later
// What happened in a real ensemble, as far as its logs tell. All times are corrected for the servers' clocks.
#pragma once

#include "engine/real_ensemble/incident/stored_history.h"
#include "engine/real_ensemble/logs/log_facts.h"

#include <algorithm>
#include <tuple>

namespace zab::real {

/// A short log does not mention all voters, so with fewer than these some are probably missing.
constexpr std::ptrdiff_t kFewestVoters = 3;
/// A search for a leader that seems longer than this may have ended during a gap in the log.
constexpr WallTime kLongestTrustedSearchMs = 120'000;

enum class Role : std::uint8_t { Starting, Looking, Following, Leading, Observing, Down, Unknown };

struct Interval {
    Role role = Role::Unknown;
    WallTime from = 0, to = 0;
    Evidence evidence;        ///< of the role, and of its beginning
    MyId leader = kNoServer;  ///< the leader that the server follows or observes
    std::optional<WallTime> servesFrom;
    Evidence serves;
    bool beganEarlier = false;  ///< `from` is only the first sign of the role
    /// If no line marks the start of the interval, as with a crash, both are set and the start lies between them.
    std::optional<WallTime> earliestFrom, latestFrom;
};

struct ServerClock {
    std::int64_t offsetMs = 0;  ///< the server's timestamps minus the common time, including the zone
    int zoneMinutes = 0;        ///< the part of `offsetMs` that looks like a time zone
    Evidence evidence;          ///< Unknown: no message was logged at both ends
};

struct ServerHistory {
    MyId id = kNoServer;
    bool isObserver = false;
    bool hasLog = false;  ///< false: only other servers mention it
    Evidence identity;
    std::vector<std::string> files;
    std::string release;
    ServerClock clock;
    std::vector<Interval> intervals;  ///< in order, without gaps
    std::string name = {};            ///< shown if `identity` is Unknown, because `id` is then a placeholder
    bool isStandalone = false;        ///< the server last ran without an ensemble, so it has no role
    std::vector<ClockJump> clockJumps = {};
};

/// A notification as its receiver logged it.
struct HeardNotification {
    WallTime at = 0;
    MyId receiver = kNoServer, sender = kNoServer, candidate = kNoServer;
    ServerState senderState = ServerState::Looking;
    Round round = 0;
    Zxid zxid;
    Epoch epoch = 0;
    Evidence evidence;
};

struct CastVote {
    WallTime at = 0;
    MyId voter = kNoServer, candidate = kNoServer;
    Round round = 0;
    Zxid zxid;
    Epoch epoch = 0;
    Evidence evidence;
};

struct LearnerSync {
    MyId server = kNoServer;
    WallTime at = 0;
    SyncMode sync = SyncMode::None;
    std::optional<Zxid> had, got;
    std::optional<WallTime> servesFrom;  ///< none: the attempt failed, or the logs do not tell
    Evidence evidence;
    bool crossesEpochs = false;  ///< The leader has logged that it cannot send TRUNC across epochs.
};

/// An incident has one Election for each time that a server was LEADING.
struct Election {
    WallTime decided = 0, ended = 0;
    MyId leader = kNoServer;
    std::optional<Round> round;
    std::optional<Epoch> epoch;
    std::optional<WallTime> established;
    std::vector<CastVote> votes;  ///< in order of time
    std::vector<LearnerSync> learners;
    Evidence evidence, establishedEvidence;
    bool beganEarlier = false;     ///< the election is not in the logs: `decided` is only the first sign of this leader
    std::optional<Zxid> lastZxid;  ///< the newest transaction that the leader had when it won
};

/// The time between two leaders that served, or after the last one, or all of it if the logs show none.
struct LeaderlessPeriod {
    WallTime from = 0, to = 0;
    WallTime earliestFrom = 0, latestFrom = 0;   ///< the logs put its beginning between these
    MyId before = kNoServer, after = kNoServer;  ///< kNoServer: there is none, or the logs do not name it
    Evidence begin, end;
    bool isOpen = false;        ///< the logs end without a leader
    bool isUpperBound = false;  ///< the next election is not in the logs, so a leader may have served well before `to`
    /// Only these servers are known to have had no leader. The list is empty if a majority's logs show the outage.
    std::vector<MyId> onlyFor = {};
    /// If the leader had to wait for a timeout: when it last heard from a quorum. It could commit nothing after that.
    std::optional<WallTime> stalledFrom = {};
    Evidence stall = {};

    /// Returns false if the period may only be a gap in the logs.
    [[nodiscard]] bool isShown() const { return begin.certainty != Certainty::Unknown; }
    [[nodiscard]] bool isOfEnsemble() const { return isShown() && onlyFor.empty(); }
    /// Returns a sort key. An outage of the whole ensemble outranks one of single servers, and length breaks ties.
    [[nodiscard]] std::tuple<bool, bool, WallTime> gravity() const {
        return {isOfEnsemble(), isShown(), to - stalledFrom.value_or(from)};
    }
};

/// A period in which a server's process was frozen.
struct Pause {
    MyId server = kNoServer;
    WallTime from = 0, to = 0;
    Evidence evidence;
    bool isLowerBound = false;  ///< the freeze may have begun well before `from`
};

/// A connection between a leader and a learner ended, or a leader gave up.
struct LostContact {
    WallTime at = 0;
    MyId server = kNoServer, peer = kNoServer;
    bool isLeader = false;   ///< `server` was leading
    bool isTimeout = false;  ///< the other side was silent, and did not close the connection
    std::string reason;      ///< as logged
    Evidence evidence;
    bool isStepDown = false;    ///< a leader gave up; otherwise peer = kNoServer means that the logs do not name it
    std::int64_t waitedMs = 0;  ///< how long the other side had been silent before a timeout; 0 = unknown
    bool isBroken = false;      ///< each side logged that the other had closed the connection, so neither had
    bool isOwnFailure = false;  ///< A learner gave up after an exception that is not about its connection.
};

/// Forgotten: the epochs began again, so the ensemble has lost its data. No line tells when.
enum class SessionEnd : std::uint8_t { Unknown, Closed, Expired, Forgotten };

struct SessionHistory {
    SessionId id;
    std::optional<WallTime> begin, end;
    SessionEnd why = SessionEnd::Unknown;
    std::int64_t timeoutMs = 0;  ///< 0 = unknown
    std::vector<MyId> servers;   ///< the servers that the session was connected to
    std::string address;
    Evidence beginEvidence, endEvidence;
};

/// A leader that had lost its quorum "expired" a session, to no effect.
struct VoidExpiry {
    WallTime at = 0;
    MyId server = kNoServer;
    SessionId session;
    std::int64_t timeoutMs = 0;
    Evidence evidence;
};

struct RefusedClient {
    std::string address;
    Zxid seen;
    WallTime from = 0, to = 0;
    std::vector<MyId> by;
    std::int64_t times = 0;
    Evidence evidence;
};

/// A server has logged how long it was LOOKING.
struct ElectionWait {
    MyId server = kNoServer;
    std::int64_t ms = 0;
    Evidence evidence;
};

struct SlowFsync {
    MyId server = kNoServer;
    WallTime at = 0;  ///< when the fsync ended
    std::int64_t ms = 0;
    Evidence evidence;
};

/// A full disk, no memory and the like, in the log's own words.
struct Trouble {
    MyId server = kNoServer;
    WallTime at = 0;
    std::string text;
    Evidence evidence;
    const KnownProblem* problem = nullptr;
};

/// Transactions that one server had and the ensemble dropped.
struct NeverCommitted {
    MyId server = kNoServer;
    Zxid from, to;
    std::optional<bool> stillOnDisk;  ///< known only with its data directory
    Evidence evidence;
    std::optional<WallTime> droppedAt = {};  ///< when the server synchronized with a newer leader
};

struct Incident {
    WallTime begin = 0, end = 0;
    bool hasZone = false;  ///< the times are known to be UTC; otherwise they are as most servers wrote them
    std::int64_t tickTimeMs = 0, initLimit = 0, syncLimit = 0;  ///< 0 = unknown
    std::vector<ServerHistory> servers;                         ///< by id
    std::vector<HeardNotification> notifications;
    std::vector<Election> elections;
    std::vector<LeaderlessPeriod> withoutLeader;
    std::vector<Pause> paused;
    std::vector<LostContact> lostContacts;
    std::vector<SessionHistory> sessions;
    std::vector<VoidExpiry> voidExpiries;
    std::vector<RefusedClient> refused;
    std::vector<SlowFsync> slowFsyncs;
    std::vector<Trouble> troubles;
    std::vector<FoundProblem> problems;
    std::vector<NeverCommitted> neverCommitted;
    std::shared_ptr<const StoredHistory> stored;  ///< null without data directories
    LineCounts counts;
    LineRef firstNotUnderstood;
    std::vector<LineRef> doubtsAboutTime;  ///< where a clock may have gone back by an unknown amount
    UnexplainedErrors unexplained;
    std::vector<std::string> files;
    ElectionWait longestElection;

    /// The order of different servers' lines is uncertain then, so it proves nothing.
    [[nodiscard]] bool hasClockJump() const {
        return !doubtsAboutTime.empty() ||
               std::ranges::any_of(servers, [](const ServerHistory& one) { return !one.clockJumps.empty(); });
    }
    /// Null if there was always a leader.
    [[nodiscard]] const LeaderlessPeriod* worstOutage() const {
        const auto worst = std::ranges::max_element(withoutLeader, {}, &LeaderlessPeriod::gravity);
        return worst == withoutLeader.end() ? nullptr : &*worst;
    }
};

}  // namespace zab::real
