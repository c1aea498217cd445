// SPDX-License-Identifier: GPL-3.0-or-later
// The sides of a partition.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

namespace zab {

/// Groups the servers so that every link between two groups is cut both ways. Without a partition, there is one group.
std::vector<std::vector<ServerId>> networkSides(const ClusterView& cluster);

}  // namespace zab
