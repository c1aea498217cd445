// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/host/network_node.h"

#include "engine/core/base/check.h"

namespace zab {

NetworkNode::NetworkNode(ActorId actor, Process process, QObject* parent)
    : QObject(parent), m_actor(actor), m_process(std::move(process)) {}

void NetworkNode::send(PendingInput& packet) {
    ZAB_CHECK(packet.from == m_actor);
    emit sent(packet);
}

void NetworkNode::receive(PendingInput& packet) {
    ZAB_CHECK(packet.to == m_actor);
    m_process(packet);
}

}  // namespace zab
