// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/host/loopback_network.h"

#include "engine/simulator/world/world.h"

namespace zab {

LoopbackNetwork::LoopbackNetwork(World& world, Trace& trace) : m_world(world), m_trace(trace) {}

void LoopbackNetwork::send(PendingInput& packet) { linkOf(packet.from).node->send(packet); }

void LoopbackNetwork::dispatch(PendingInput& packet) { m_world.dispatch(packet, m_trace); }

void LoopbackNetwork::deliver(PendingInput& packet) { emit linkOf(packet.to).port->arrived(packet); }

const LoopbackNetwork::Link& LoopbackNetwork::linkOf(ActorId actor) {
    Link& link = m_links[actor];
    if (link.node) return link;

    const auto process = [this](PendingInput& packet) { m_world.process(packet, m_trace); };
    link = {new NetworkNode(actor, process, this), new NetworkPort(this)};
    // The connections are direct, because only the world's scheduler may decide the order of packets.
    connect(link.node, &NetworkNode::sent, this, &LoopbackNetwork::dispatch, Qt::DirectConnection);
    connect(link.port, &NetworkPort::arrived, link.node, &NetworkNode::receive, Qt::DirectConnection);
    return link;
}

}  // namespace zab
