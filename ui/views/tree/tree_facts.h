// SPDX-License-Identifier: GPL-3.0-or-later
// The facts that the Tree view needs from the engine. No function here gets slower as the tree grows.
#pragma once

#include "ui/views/kit/client_words.h"
#include "ui/views/kit/session_time.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/tree/pending_writes.h"

#include <optional>

namespace zab {

/// The chosen server, or a running one in its place. nullptr if all are down, or if no tree is known.
const ServerView* treeServerOf(const ViewInput& in);

/// The znode that the step is about; empty if there is none.
std::string znodeInFocus(const ViewInput& in);
/// The few paths at which the tree is opened, the most important first. Their znodes may be missing.
std::vector<std::string> activePaths(const ViewInput& in, const ServerView& shown, const ClientView* opened,
                                     const std::vector<PendingWrite>& writes);

/// The running servers on which a znode is missing, extra, or has another version.
std::vector<const ServerView*> dissentersOn(const ClusterView& cluster, const ServerView& shown,
                                            const std::string& path);

/// The running client whose threads the user or the lesson has asked for; nullptr if there is none.
const ClientView* requestedClient(const ViewInput& in);
/// A client through whose threads a notification is passing; nullptr if there is none.
const ClientView* notifiedClient(const ViewInput& in);

}  // namespace zab
