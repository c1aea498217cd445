// SPDX-License-Identifier: GPL-3.0-or-later
// These functions decide which znode the toolbar and the server cards may follow, and which server the Tree view does.
#pragma once

#include "ui/views/kit/view_input.h"

namespace zab {

/// Returns the followed path if the server cards should have a line for it, and otherwise an empty one.
std::string pathForCards(const ClusterView& cluster, const Trace& trace, const std::string& followed, bool isSelected);

/// Only a client's own server has its watch and fires it, so the Tree view turns to that server. It does so as soon
/// as the client asks for the watch.
struct WatchedServer {
    EventId since = kNoEvent;
    ServerId server = {};
};
/// Returns the newest in the experiment, or nothing if there is none, or if traffic would keep bringing new ones.
std::optional<WatchedServer> newestWatchedServer(const ClusterView& cluster, const Trace& trace);

}  // namespace zab
