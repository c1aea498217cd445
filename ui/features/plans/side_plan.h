// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that keep clients on the side of a partition where they are drawn.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/world/command.h"

#include <map>
#include <optional>

namespace zab {

/// Whether a link between two servers is cut, in either direction.
bool hasCutLink(const ClusterView& view);
/// No direction of the link between them is cut.
bool areLinked(const ClusterView& view, ServerId a, ServerId b);
/// The servers that this one reaches directly or through others, itself included.
std::vector<ServerId> sideAround(const ClusterView& view, ServerId server);
/// The server that a client is drawn with; 0 if there is none.
ServerId homeServer(const ClientView& client);

/// During a partition, the client also moves to the server's side.
ConnectClient connectionTo(const ClusterView& view, ClientId client, ServerId server);

/// For servers and clients: whether each is split off from the rest.
using SplitOff = std::map<ActorId, bool>;
/// Adds the missing servers and clients: a server stays with the rest, and a client goes with its server. Real clients
/// are removed, because they are on no side.
SplitOff completeSplit(const ClusterView& view, SplitOff split);
/// Nothing if all are on one side.
std::optional<Partition> partitionFor(const ClusterView& view, const SplitOff& split);
/// Cuts the server off together with its clients. Nothing if it has none.
std::optional<Partition> isolationWithClients(const ClusterView& view, ServerId server);

}  // namespace zab
