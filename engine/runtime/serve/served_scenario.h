// SPDX-License-Identifier: GPL-3.0-or-later
// The ensemble that real clients get unless they ask for another.
#pragma once

#include "engine/simulator/world/scenario.h"

namespace zab {

/// ZooKeeper 3.8 on a network and disks that take no time. Old files are purged, so that memory stays flat.
Scenario servedScenario(int voters = 3, int observers = 0);

}  // namespace zab
