// SPDX-License-Identifier: GPL-3.0-or-later
// The facts of a ClusterView that only the trace knows.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

namespace zab {

class Trace;
class World;

/// Fills in LogCell::voided of a view that has its servers.
void showPast(ClusterView& view, const World& world, const Trace& trace);

}  // namespace zab
