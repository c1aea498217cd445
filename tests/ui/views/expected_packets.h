// SPDX-License-Identifier: GPL-3.0-or-later
// Which packets a view must show, worked out from the trace without the product's own filter.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/trace/trace.h"

namespace zab::tests {

/// Outside a lesson, a packet is left out if one of its ends has changed its role or its connection since, and if both
/// happened in an earlier experiment.
inline std::vector<PacketView> expectedPackets(const ClusterView& cluster, const Trace& trace) {
    using enum EventKind;
    int texts = 0;
    bool hasQuestion = false;
    std::map<ActorId, EventId> lastChanges;
    for (EventId id = trace.firstKept(); id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        texts += e.kind == Say ? 1 : 0;
        hasQuestion = hasQuestion || e.kind == Ask;
        const bool endsConnection =
            e.kind == StateChanged || e.kind == ClientDisconnected || e.kind == ClientConnecting;
        if (endsConnection && id < cluster.experiment.first) lastChanges[e.actor] = id;
    }
    bool isFirstExperiment = true;
    for (std::size_t i = 0; i < trace.actionsBefore(cluster.experiment.first); ++i)
        isFirstExperiment = isFirstExperiment && trace.actions()[i].experiment == kNoEvent;
    std::vector<PacketView> packets = cluster.packets;
    if (isFirstExperiment || hasQuestion || texts > 1) return packets;
    std::erase_if(packets,
                  [&](const PacketView& p) { return std::max(lastChanges[p.from], lastChanges[p.to]) > p.event; });
    return packets;
}

/// Whether the sender has stayed with that leader since it sent the packet.
inline bool isOfConnectionTo(ServerId leader, const PacketView& packet, const Trace& trace) {
    for (EventId id = trace.size() - 1; id >= trace.firstKept(); --id)
        if (const Event& e = trace.at(id); e.kind == EventKind::LeaderElected && e.actor == packet.from)
            return id < packet.event && fields::Vote{e}.candidate() == leader;
    return true;
}

}  // namespace zab::tests
