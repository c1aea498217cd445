// SPDX-License-Identifier: GPL-3.0-or-later
// What the disks still know of deleted znodes while no server can be asked.
#pragma once

#include <set>
#include <string>

namespace zab {

class Trace;
class World;

/// Returns the znodes whose last committed change is a deletion. It reads only the end of the newest log.
std::set<std::string> loggedDeletions(const World& world, const Trace& trace);

}  // namespace zab
