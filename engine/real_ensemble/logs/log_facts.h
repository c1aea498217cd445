// SPDX-License-Identifier: GPL-3.0-or-later
// What ZooKeeper's log lines say, one fact per line that matters, whatever form and release they came in.
#pragma once

#include "engine/core/base/event.h"
#include "engine/real_ensemble/observed/evidence.h"
#include "engine/real_ensemble/problems/known_problem.h"

#include <optional>

namespace zab::real {

/// Each comment names the fields that the kind uses.
enum class FactKind : std::uint8_t {
    Started,          ///< the first line of a process; before = the line before it, number = ms since that
    Stopping,         ///< an orderly shutdown or a fatal error; text
    Setting,          ///< text = tickTime, initLimit or syncLimit; number
    Member,           ///< peer is in the ensemble; text = its election address
    State,            ///< "LOOKING", "FOLLOWING", ...; state
    Phase,            ///< "Peer state changed: following - broadcast"; state, phase
    NewElection,      ///< zxid = what it proposes
    Notification,     ///< peer = n.sid, state = n.state, candidate = n.leader, round, zxid, epoch; myState
    ElectionTook,     ///< state; number = ms
    CannotReach,      ///< "Cannot open channel to 3"; peer; text = the address, ": " and the exception
    ChannelBroken,    ///< "Connection broken for id 2"; peer; text = the exception
    ElectionRequest,  ///< "Received connection request from"; text = the address
    SeekingLeader,    ///< a learner tries to reach its leader; text = the address; peer if the line tells
    ConnectedLeader,  ///< a learner has reached its leader; text = the address
    LearnerJoined,    ///< "Follower sid: 1 : info"; peer; text = the address; state = Observing for an observer
    SyncCompared,     ///< "Synchronizing with Learner"; peer, had = peerLastZxid, zxid = maxCommittedLog
    CannotTruncate,   ///< "Cannot send TRUNC to peer sid: 2"; peer
    SyncSent,         ///< a leader sends; sync, peer if the line or its thread tells, zxid
    SyncReceived,     ///< a learner gets; sync, zxid
    NewLeaderSeen,    ///< "Learner received NEWLEADER message"
    UpToDateSeen,     ///< "Learner received UPTODATE message"
    FirstProposal,    ///< "Got zxid 0x200000001 expected 0x1"; zxid
    QuorumFormed,     ///< "Have quorum of supporters"; zxid, servers
    LostLeader,       ///< "Exception when following the leader"; text = the exception that follows
    LostLearner,      ///< "GOODBYE"; peer if its thread tells; text = the exception or reason before it
    LeaderShutdown,   ///< text = the reason
    Snapshot,         ///< a snapshot was taken or loaded; zxid
    NewLogFile,       ///< "Creating new log file"; zxid
    SessionOpened,    ///< session; number = its timeout in ms, or 0; text = the client's address, if logged
    SessionSeen,      ///< the session connects to this server; session; text = the client's address
    SessionDropped,   ///< its connection to this server has ended; session; text = the address, if logged
    SessionClosed,    ///< session
    SessionExpiring,  ///< session; number = its timeout in ms
    SessionInvalid,   ///< "Invalid session ... probably expired"; session; text = the client's address
    ClientRefused,    ///< the client is ahead; text = its address, zxid = its last zxid, had = the server's
    SlowFsync,        ///< number = ms
    JvmPause,         ///< JvmPauseMonitor's warning; number = ms
    ReadTimeout,      ///< an exception says that the other side was silent; before = the record above it
    Trouble,          ///< a known problem that does harm; problem, text
    Silence,          ///< this line is the first after a long gap; number = ms; before = the last line before the gap
    LastLine,         ///< the last line of a process, or of the input
};

/// The part of a fact that owns no memory.
struct FactValues {
    WallTime stamp = 0;  ///< as the server's clock had it; a stamp without a zone is read as UTC
    FactKind kind = FactKind::Trouble;
    ServerState state = ServerState::Looking, myState = ServerState::Looking;
    Phase phase = Phase::Election;
    SyncMode sync = SyncMode::None;
    const KnownProblem* problem = nullptr;
    MyId peer = kNoServer, candidate = kNoServer;
    std::optional<Zxid> zxid = {}, had = {};
    Epoch epoch = 0;
    Round round = 0;
    SessionId session = {};
    std::int64_t number = 0;
    std::int64_t repeats = 1;  ///< how many lines with the same content the fact represents
    WallTime lastStamp = 0;    ///< the timestamp of the last of those lines
};

struct LogFact : FactValues {
    std::vector<MyId> servers = {};
    std::string text = {};
    std::string thread = {};  ///< only that of a leader's LearnerHandler, which is named after the learner's address
    LineRef line = {}, before = {};
};

/// The stamps of a log go back here, although its lines go on. All later stamps have been moved forward by `ms`.
struct ClockJump {
    std::int64_t ms = 0;
    Evidence evidence;
};

/// Everything that one server wrote, in any number of files.
struct ServerLog {
    MyId id = kNoServer;        ///< if `identity` is Unknown, a stand-in that no line of the input mentions
    Evidence identity;          ///< why these lines are taken for that server's
    std::string name;           ///< the host, pod or container in front of its lines, or else its first file
    bool isStandalone = false;  ///< the server last ran without an ensemble
    std::vector<std::string> files;
    std::string release;   ///< "3.8.0", if it was logged
    bool hasZone = false;  ///< the stamps name their time zone
    WallTime firstStamp = 0, lastStamp = 0;
    LineRef firstLine, lastLine;
    std::vector<LogFact> facts;  ///< in the order in which they were written
    std::vector<ClockJump> clockJumps;
};

struct LineCounts {
    std::int64_t bytes = 0, lines = 0;
    std::int64_t zooKeeper = 0;      ///< log records, with the lines of their stack traces
    std::int64_t client = 0;         ///< a ZooKeeper client's records, with the lines of their stack traces
    std::int64_t loose = 0;          ///< those of a server or its start script that lack a time or a known layout
    std::int64_t records = 0;        ///< of a server, without their stack traces
    std::int64_t notUnderstood = 0;  ///< none of those, and not blank
    std::int64_t foreign = 0;        ///< the part of notUnderstood that is records of other programs
    std::int64_t unattributed = 0;   ///< records that were left out because no server is known
    std::int64_t droppedFacts = 0;   ///< left out to stay within the memory limit

    [[nodiscard]] bool hasContent() const { return zooKeeper + client + loose > 0; }
};

/// All records of one known problem.
struct FoundProblem {
    const KnownProblem* known = nullptr;
    std::vector<MyId> servers = {};              ///< the one that wrote the quoted record first; empty if none is known
    std::optional<WallTime> from = {}, to = {};  ///< only if a server's log has it
    std::int64_t times = 0;
    std::vector<std::string> quotes = {};  ///< of the first record: its message, exception and root cause
    Evidence evidence = {};
    std::vector<MyId> peers = {};  ///< the other servers that the records name
    bool isClients = false;
    bool isPersistent = false;  ///< the course of events shows that each new attempt failed in this way
};

/// An exit reason, an error or a warning that no fact accounts for. It stands for all that differ only in numbers.
struct QuotedError {
    enum class Severity : std::uint8_t { Exit, Error, Warning };

    Severity severity = Severity::Warning;
    std::vector<std::string> parts;  ///< the message, its exception, and the exception's root cause
    Evidence evidence;
    std::int64_t times = 0;
};

struct UnexplainedErrors {
    std::vector<QuotedError> quotes;  ///< the gravest first, and then in the order of the input
    std::int64_t records = 0;         ///< including those for which no quote was kept
};

struct LogFacts {
    std::vector<ServerLog> servers;  ///< by id
    LineCounts counts;
    LineRef firstNotUnderstood;
    std::vector<LineRef> doubtsAboutTime;
    UnexplainedErrors unexplained;
    std::vector<FoundProblem> problems;
    std::vector<std::string> files;            ///< the logs that were read
    std::vector<std::string> dataDirectories;  ///< folders with a version-2 folder, found on the way
};

}  // namespace zab::real
