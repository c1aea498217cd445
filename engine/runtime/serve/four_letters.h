// SPDX-License-Identifier: GPL-3.0-or-later
// The four-letter words that a server answers on its client port, with the fields of ZooKeeper 3.8.
#pragma once

#include "engine/runtime/serve/gateway_options.h"
#include "engine/runtime/serve/port_facts.h"

namespace zab {

class World;

/// Whether a connection's first bytes are one.
bool beginsWithWord(std::string_view input);

/// `input`: the word, and all that has arrived behind it. `sockets`: all of that port. srst, crst and stmk change
/// what they are given. O(sockets + what is listed).
std::string answerFourLetters(std::string_view input, const World& world, const GatewayOptions& options,
                              PortFacts& port, const std::vector<SocketFacts*>& sockets);

}  // namespace zab
