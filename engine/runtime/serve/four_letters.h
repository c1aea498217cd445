// SPDX-License-Identifier: GPL-3.0-or-later
// The four-letter words that a server answers on its client port, with the fields of ZooKeeper 3.8.
#pragma once

#include "engine/runtime/serve/gateway_options.h"
#include "engine/runtime/serve/port_facts.h"

namespace zab {

class World;

/// Returns whether a connection's first bytes are a four-letter word.
bool beginsWithWord(std::string_view input);

/// `input` holds the word and any bytes after it, and `sockets` lists all connections to the port. srst, crst, and stmk
/// modify `port` or `sockets`. The time is linear in the sockets and the output.
std::string answerFourLetters(std::string_view input, const World& world, const GatewayOptions& options,
                              PortFacts& port, const std::vector<SocketFacts*>& sockets);

}  // namespace zab
