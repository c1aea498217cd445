// SPDX-License-Identifier: GPL-3.0-or-later
// Replies to a four-letter word for a server with simulated clients, whose traffic no gateway has counted.
#pragma once

#include "engine/core/base/types.h"

#include <string>
#include <string_view>

namespace zab {

class Trace;
class World;

/// The server must be up. Its counters are taken from the newest events, and nothing is reset. Empty for a word that
/// ZooKeeper does not know.
std::string answerInRun(std::string_view word, ServerId server, const World& world, const Trace& trace);

}  // namespace zab
