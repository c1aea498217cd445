// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a command is a request, a fault or a repair, and what it is aimed at.
#pragma once

#include "engine/simulator/trace/action_mark.h"
#include "engine/zookeeper/zab/quorum.h"

#include <string>

namespace zab {

class World;
struct Command;
struct Scenario;

struct CommandTraits {
    enum class Kind : std::uint8_t {
        Other,
        // Requests
        Connect,
        Probe,   ///< The request only reads, and leaves nothing behind in ZooKeeper.
        Update,  ///< It leaves a write, a watch or a place in a recipe behind.
        Close,
        // Faults and repairs
        Sudden,   ///< It could happen at any moment, like a crash.
        Setting,  ///< It changes a speed or a value, which matters only when that is used.
        Files,    ///< It replaces the files of a stopped server.
        Armed,    ///< It takes effect when a matching request comes.
        Packet,   ///< It names one pending input, so it depends on the exact run before it.
    };
    /// What a fault leaves broken until a repair.
    enum class Part : std::uint8_t {
        Nothing,
        Process,
        Links,
        LinkQuality,
        DiskSpeed,
        DiskHonesty,
        DiskSpace,
        Clock,
        Processing,
        ClientPort,
    };

    /// This is true for a fault, and for closing a session, which also removes znodes and locks.
    bool disturbs() const { return role == CommandRole::Fault || kind == Kind::Close; }
    bool isPlainRequest() const { return role == CommandRole::Request && !disturbs(); }
    bool isFaultOrRepair() const { return role == CommandRole::Fault || role == CommandRole::Repair; }
    /// This is true for a new server and for a reconfig. No other update is aimed at servers.
    bool changesMembers() const { return kind == Kind::Update && servers.count() > 0; }

    CommandRole role = CommandRole::None;
    Kind kind = Kind::Other;
    Part part = Part::Nothing;
    ServerSet servers = {};
    ClientId client = {}, lastClient = {};  ///< a range of clients; both are 0 if the command names none
    std::string path = {};
};

/// A setting is a fault if it is worse than the scenario's normal value, and a repair otherwise.
CommandTraits traitsOf(const Command& command, const Scenario& scenario);

/// Whether the part that a fault has broken is still broken at any of its servers or clients.
bool isInForce(const CommandTraits& fault, const World& world);

}  // namespace zab
