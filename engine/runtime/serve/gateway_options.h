// SPDX-License-Identifier: GPL-3.0-or-later
// How the gateway is opened, and what it says of itself. Values only.
#pragma once

#include "engine/core/base/types.h"

#include <string>
#include <vector>

namespace zab {

struct GatewayOptions {
    std::string address = "127.0.0.1";    ///< on which it listens; "0.0.0.0": all of this machine
    int firstPort = 2181;                 ///< that of S1, the others follow; 0: any that are free
    int maxClientCnxns = 0;               ///< from one address to one server; 0: no limit
    std::vector<std::string> words{"*"};  ///< 4lw.commands.whitelist
    std::string dataDir;                  ///< only for the words that tell of it
    int mostClients = kMostClients - kMostOwnClients;
    bool answersPings = false;  ///< by itself, for a lab that is slower than its clients
    bool operator==(const GatewayOptions&) const = default;
};

struct GatewayState {
    GatewayOptions options;     ///< with the ports that it has
    std::string connectString;  ///< "127.0.0.1:2181,127.0.0.1:2182"
    int connections = 0;
    bool hasLeftTheirBranch = false;  ///< clients have had answers in a branch that the run has left since
    bool isInPast = false;            ///< requests wait until the run has come to where it was
    bool operator==(const GatewayState&) const = default;
};

}  // namespace zab
