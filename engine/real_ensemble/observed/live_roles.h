// SPDX-License-Identifier: GPL-3.0-or-later
// What a server's state means in the view of a live ensemble, whose servers tell no role during an election.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

#include <algorithm>

namespace zab::real {

/// A read-only server is cut off from the quorum and serves its last tree. Only such a server replies while LOOKING.
inline bool servesReadOnly(const ClusterView& view, const ServerView& server) {
    return view.source == ViewSource::Live && server.life == ServerLife::Up && server.known.hasRole &&
           server.state == ServerState::Looking;
}

/// Whether the server is an established leader with leaderServes=no.
inline bool leadsWithoutClients(const ClusterView& view, const ServerView& server) {
    return view.source == ViewSource::Live && server.state == ServerState::Leading && !server.serving &&
           server.known.state == Certainty::Inferred;
}

/// Znodes can come only from a read-only server, so a lock may have another holder by now.
inline bool hasOnlyReadOnlySources(const ClusterView& view) {
    return std::ranges::none_of(view.servers, &ServerView::serving) &&
           std::ranges::any_of(view.servers, [&view](const ServerView& one) { return servesReadOnly(view, one); });
}

}  // namespace zab::real
