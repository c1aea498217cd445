// SPDX-License-Identifier: GPL-3.0-or-later
// The logs of all servers as views may show them: what is committed, and what a recovery is about to change.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

namespace zab {

class SafetyChecker;
class Trace;
class World;

/// Fills in the logs, the recoveries and the commit point of a view that has its servers and packets.
void showLogs(ClusterView& view, const World& world, const SafetyChecker& checker);

/// Fills in LogCell::voided, which only the trace knows, of a view that has its logs.
void showPast(ClusterView& view, const World& world, const Trace& trace);

}  // namespace zab
