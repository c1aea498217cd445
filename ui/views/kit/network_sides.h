// SPDX-License-Identifier: GPL-3.0-or-later
// The sides of a partition.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/world/command.h"

namespace zab {

/// Groups the servers so that every link between two groups is cut both ways. Without a partition, there is one group.
std::vector<std::vector<ServerId>> networkSides(const ClusterView& cluster);

/// The path of the button on a border. Its target names one server on each side.
inline constexpr const char* kHealBorder = "heal border";
/// Returns the commands that join the sides of these two servers, and leave all other borders as they are.
std::vector<HealLink> linksAcrossBorder(const ClusterView& cluster, ServerId one, ServerId other);

}  // namespace zab
