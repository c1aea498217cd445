// SPDX-License-Identifier: GPL-3.0-or-later
// One thing that was seen in a real ensemble. Logs and a live ensemble both become a list of these.
#pragma once

#include "engine/core/base/event.h"
#include "engine/real_ensemble/observed/evidence.h"
#include "engine/zookeeper/wire/codes.h"

#include <optional>

namespace zab::real {

struct SeenTree;

/// Each comment names the fields that the kind uses, besides `server`.
enum class Observed : std::uint8_t {
    Started,         ///< the process runs, and has no role yet
    Down,            ///< the process has ended, or refuses connections
    Paused,          ///< the process is frozen; number = for how many ms
    Resumed,         ///< the process runs again
    OutOfSight,      ///< nothing is known about the server from here on; text = why, in the user's language
    Role,            ///< state; peer = its leader, if known
    Serving,         ///< the server serves clients, which establishes a leader; epoch
    NotServing,      ///< the server runs, but serves no clients and does not report its role
    Voted,           ///< candidate, round, zxid, epoch
    HeardVote,       ///< peer = the sender, state = the sender's; candidate, round, zxid, epoch
    Synchronized,    ///< server = the learner, peer = the leader; sync, had, zxid = what it got
    LostPeer,        ///< its connection to its leader or learner ended; peer; text = the reason as logged
    LostQuorum,      ///< a leader gives up; text = the reason as logged
    Position,        ///< zxid = the newest that it has; number = its client connections, or -1
    Transaction,     ///< zxid, op, text = the path; holders; committed
    Uncommitted,     ///< its log ends with transactions that the ensemble drops; had = the first, zxid = the last
    SlowFsyncBegan,  ///< number = how many ms the fsync will take
    SlowFsync,       ///< the fsync has ended; number = ms
    SessionOpened,   ///< session; number = its timeout in ms, or 0
    SessionClosed,   ///< session
    SessionExpired,  ///< session; number = its timeout in ms; committed = false if the expiry never took effect
    ClientRefused,   ///< text = the client's address; zxid = what it has seen; number = how often
    Tree,            ///< tree
    Note,            ///< text, in the user's language; server may be kNoServer
    LogsEnd,         ///< the last line of all
};

struct Observation {
    WallTime at = 0;
    Observed what = Observed::Note;
    MyId server = kNoServer, peer = kNoServer, candidate = kNoServer;
    ServerState state = ServerState::Looking;
    SyncMode sync = SyncMode::None;
    std::optional<Zxid> zxid = {}, had = {};
    Epoch epoch = 0;
    Round round = 0;
    SessionId session = {};
    std::int64_t number = 0;
    OpCode op = OpCode::None;
    bool committed = true;
    std::vector<MyId> holders = {};  ///< the servers that have the transaction in their logs
    std::string text = {};
    std::shared_ptr<const SeenTree> tree = {};
    Evidence evidence = {};
};

struct ObservedServer {
    MyId id = kNoServer;
    bool isObserver = false;
    bool hasId = true;      ///< false: `id` is only a number that ZabLab gave it
    std::string host = {};  ///< where a live server is asked
};

}  // namespace zab::real
