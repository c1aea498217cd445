// SPDX-License-Identifier: GPL-3.0-or-later
// The four-letter words that a server answers on its client port, with the fields of ZooKeeper 3.8.
#pragma once

#include "engine/host/gateway_options.h"
#include "engine/wire/codes.h"

#include <array>
#include <optional>

namespace zab {

class Replica;
class World;

/// What has gone through one socket, or through all of a server.
struct Traffic {
    std::int64_t received = 0, sent = 0;
    std::int64_t replies = 0, leastMs = 0, mostMs = 0, sumMs = 0, lastMs = 0;  ///< from a request to its reply
    void addLatency(std::int64_t ms);
};

struct SocketFacts {
    std::string address;  ///< with its port
    Traffic traffic;
    std::int64_t queued = 0, establishedMs = 0, repliedMs = 0;
    SessionId session;
    std::int32_t timeoutMs = 0, lastXid = -1;
    OpCode lastOp = OpCode::None;
    Zxid lastZxid{-1};
};

struct PortFacts {
    ServerId server;
    int port = 0;
    SimTime since;  ///< when it was opened
    Traffic traffic;
    std::array<std::int64_t, 3> proposalBytes{-1, -1, -1};  ///< while it leads: the last, the least, the greatest
    Zxid newestProposal;
    /// Takes in what it has committed as the leader since the last call. O(those).
    void noteProposals(const Replica& replica);
};

bool isFourLetterWord(std::string_view word);

/// `sockets`: all of that port. srst and crst reset what they are given. O(sockets + what is listed).
std::string answerFourLetters(std::string_view word, const World& world, const GatewayOptions& options, PortFacts& port, const std::vector<SocketFacts*>& sockets);

}  // namespace zab
