// SPDX-License-Identifier: GPL-3.0-or-later
// The CAP view: ZooKeeper on the left, Eureka on the right, and between them the clients that ask both.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The HitTarget::path of the button that asks the window to add Eureka to the run.
inline constexpr const char* kAddEureka = "add Eureka";
/// The HitTarget::path of the button that partitions or heals the network.
inline constexpr const char* kCapPartition = "cap partition";

/// The HitTarget::path of the button that opens the menu of providers and consumers.
inline constexpr const char* kCapMenu = "cap menu";

/// Whether the run has a service registry. If it has none, the view only offers to add them.
inline bool hasRegistries(const ClusterView& cluster) { return cluster.cap.eureka || cluster.cap.any; }

void drawCap(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
