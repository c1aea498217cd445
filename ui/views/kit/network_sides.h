// SPDX-License-Identifier: GPL-3.0-or-later
// The sides of a partition.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

namespace zab {

/// Groups of servers between which every link is cut both ways. One group if there is no partition.
std::vector<std::vector<ServerId>> networkSides(const ClusterView& cluster);

}  // namespace zab
