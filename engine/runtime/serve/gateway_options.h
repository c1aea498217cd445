// SPDX-License-Identifier: GPL-3.0-or-later
// These plain values hold the gateway's options and the state that it reports.
#pragma once

#include "engine/core/base/types.h"

#include <string>
#include <vector>

namespace zab {

struct GatewayOptions {
    std::string address = "127.0.0.1";    ///< The gateway listens here; "0.0.0.0" means all interfaces.
    int firstPort = 2181;                 ///< S1 gets this port and the others follow; 0 picks free ports.
    int maxClientCnxns = 0;               ///< This limits connections per address and server; 0 means no limit.
    std::vector<std::string> words{"*"};  ///< 4lw.commands.whitelist
    std::string dataDir;                  ///< The gateway needs this path only for four-letter words.
    int mostClients = kMostClients - kMostOwnClients;
    bool answersPings = false;  ///< The gateway replies to pings itself, so that a slow run keeps its clients.
    bool operator==(const GatewayOptions&) const = default;
};

struct GatewayState {
    GatewayOptions options;     ///< `firstPort` is the port that was actually opened.
    std::string connectString;  ///< "127.0.0.1:2181,127.0.0.1:2182"
    int connections = 0;
    bool hasLeftTheirBranch = false;  ///< Clients received replies in a branch that the run has since left.
    bool isInPast = false;            ///< The run is rewound, so requests wait until it catches up.
    bool operator==(const GatewayState&) const = default;
};

}  // namespace zab
