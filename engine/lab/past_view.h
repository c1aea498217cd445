// SPDX-License-Identifier: GPL-3.0-or-later
// What a view of one moment keeps of the past, because a class has not seen it yet: read from the trace.
#pragma once

#include "engine/lab/cluster_view.h"

namespace zab {

class Trace;
class World;

/// Fills in ServerView::decided, LogCell::voided and ClientView::lookups of a view that has its servers and clients.
void showPast(ClusterView& view, const World& world, const Trace& trace);

}  // namespace zab
