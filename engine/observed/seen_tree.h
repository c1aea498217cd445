// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a live ensemble's tree that a client session has read so far.
#pragma once

#include "engine/lab/cluster_view.h"

namespace zab::real {

struct SeenTree {
    DataTree tree;
};

/// Puts the tree, and the lock chains in it, into a view whose servers are filled in.
void showTree(const SeenTree& seen, ClusterView& view);

}  // namespace zab::real
