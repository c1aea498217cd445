// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of a picture that a lesson can leave out. Each has a row in detail.cpp.
#pragma once

#include <cstdint>
#include <string_view>

namespace zab {

enum class Detail : std::uint8_t {
    Servers,
    Roles,  ///< which server leads
    Power,  ///< the power buttons
    States,
    Zxids,
    Epochs,
    Rounds,
    Sync,     ///< how a server joins its leader
    Packets,  ///< the names of the packets between servers
    Calls,    ///< the names of the requests, error codes and events of the client library
    Acks,
    Queues,
    Logs,
    Sessions,  ///< their timeouts and pings
    Timeouts,  ///< the countdowns
    Threads,
    Versions,  ///< a znode's Stat
    Ballots,   ///< the ballot boxes
    Phases,    ///< the phases of an election
    Tokens,    ///< fencing tokens
    Eureka,
    Scores,  ///< what each registry gave up in a partition
    Count_,
};

/// The word for it in a `details` line.
std::string_view detailName(Detail detail);
/// A lesson shows a basic detail from its start, unless it names the detail later.
bool isBasic(Detail detail);

}  // namespace zab
