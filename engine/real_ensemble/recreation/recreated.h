// SPDX-License-Identifier: GPL-3.0-or-later
// An incident as .lab commands for the simulator, and how the simulated run differs from it. ui/words/incidents adds
// the words.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/real_ensemble/incident/incident.h"

#include <set>

namespace zab::real {

/// One step of the script. Each comment names the fields that the kind uses.
struct RecreatedStep {
    enum class Kind : std::uint8_t {
        Prelude,            ///< brings about the state in which the logs begin; servers = the leader, if there is one
        Start,              ///< servers
        Wipe,               ///< servers
        Crash,              ///< servers
        Freeze,             ///< servers; number = ms
        Thaw,               ///< servers
        SlowDisk,           ///< servers; number = ms
        SlowEpochFile,      ///< servers; number = ms
        DiskRecovers,       ///< servers
        EpochFileRecovers,  ///< servers
        Cut,                ///< servers = both ends
        Heal,               ///< servers = both ends
        Session,            ///< client; session; servers = where it connects; number = its timeout in ms
        Silence,            ///< client; session
        Writes,             ///< zxid = what the real ensemble had reached; number = how many the script sends
        LateWrites,         ///< servers = the leader that could not commit them; zxid = the last; number = how many
        Led,                ///< no command: in the logs, servers begins to serve here; number = its epoch, or 0
    };
    Kind kind = Kind::Start;
    WallTime at = 0;
    std::vector<MyId> servers = {};
    Evidence evidence = {};
    std::int64_t number = 0;
    Zxid zxid = {};
    SessionId session = {};
    int client = 0;
    std::vector<std::string> lines = {};  ///< a `run to`, then the commands
};

struct RecreatedDifference {
    enum class Kind : std::uint8_t {
        Leaders,       ///< realLeaders, simulatedLeaders
        Epoch,         ///< leader; real, simulated
        Sync,          ///< server, leader, epoch; real and simulated are SyncModes, None if it does not synchronize
        Outage,        ///< real, simulated in ms; leader = the one that ended it, or kNoServer for the total
        Expiries,      ///< real, simulated
        VoidExpiries,  ///< real, simulated
        LostWrites,    ///< real, simulated
        KeptWrites,    ///< keepers still have dropped writes in their logs, after they joined a newer epoch
        NoRefusal,     ///< only the real servers refused a client
    };
    Kind kind = Kind::Leaders;
    std::int64_t real = 0, simulated = 0;
    MyId leader = kNoServer, server = kNoServer;
    Epoch epoch = 0;
    std::vector<MyId> realLeaders = {}, simulatedLeaders = {}, keepers = {};

    bool operator==(const RecreatedDifference&) const = default;
};

struct RecreatedComparison {
    enum class Aspect : std::uint8_t { Leaders, Epochs, Syncs, Outages, Expiries, LostWrites, Refusals };
    std::set<Aspect> aspects;  ///< what was compared; of all else, nothing is known
    std::vector<RecreatedDifference> differences;
};

struct RecreatedRun {
    enum class Problem : std::uint8_t { None, NoLogs, TooFewServers, TooManyServers, NothingHappens, Unplayable };
    /// What the known bugs of `release` do to the run. Only with Needed does `setup` turn them on.
    enum class Bugs : std::uint8_t { ChangeNothing, Needed, FitWorse };
    Problem problem = Problem::None;
    std::vector<std::string> setup;
    std::vector<RecreatedStep> steps;
    std::string lastLine;  ///< runs to the end
    RecreatedComparison comparison;

    WallTime from = 0, to = 0;     ///< the part of the incident that the script covers
    bool isExcerpt = false;        ///< the incident has more faults, outside that part
    std::int64_t shortenedTo = 0;  ///< ms to which longer quiet stretches are cut; 0 if there are none
    bool hasFewerWrites = false;   ///< the script omits writes, so its zxids are smaller than the real ones
    bool hasFewerSessions = false;
    bool assumesTicks = false;  ///< the logs do not tell tickTime, initLimit or syncLimit
    std::string release;  ///< of the real servers; empty if the logs name none, several, or one without known bugs
    Bugs bugs = Bugs::ChangeNothing;
    std::int64_t snapCount = 0;  ///< as estimated from the data directories; 0 for the default
};

/// Only faults and load go into the script, never an outcome. It is played with and without the bugs of the
/// servers' release, each time with a bounded number of events.
Slices<RecreatedRun> recreateRun(const Incident& incident);

}  // namespace zab::real
