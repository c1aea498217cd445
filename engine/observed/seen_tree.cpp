// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/observed/seen_tree.h"

namespace zab::real {

void showTree(const SeenTree& seen, ClusterView& view) {
    for (ServerView& server : view.servers) server.tree = seen.tree;
}

}  // namespace zab::real
