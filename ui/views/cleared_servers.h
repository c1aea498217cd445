// SPDX-License-Identifier: GPL-3.0-or-later
// The user can clear a removed server out of the views. It stays in the run.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// Whether the server is off and not a member, so that nothing depends on it.
bool canBeCleared(const ClusterView& cluster, const ServerView& server);
/// Returns the cluster without those of the servers that can be cleared, and without all that points to them.
ClusterView withoutCleared(ClusterView cluster, const std::set<ServerId>& servers);

}  // namespace zab
