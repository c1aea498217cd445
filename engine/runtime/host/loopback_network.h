// SPDX-License-Identifier: GPL-3.0-or-later
// Passes the packets of one world between its servers and clients as Qt signals:
// NetworkNode::sent -> the world's scheduler -> NetworkPort::arrived -> NetworkNode::receive.
#pragma once

#include "engine/runtime/host/network_node.h"
#include "engine/simulator/world/transport.h"

#include <QObject>

#include <map>

namespace zab {

class Trace;
class World;

/// The network's end of the link to one node. No other node hears its signal.
class NetworkPort : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

signals:
    void arrived(zab::PendingInput& packet);
};

class LoopbackNetwork : public QObject, public Transport {
    Q_OBJECT

public:
    LoopbackNetwork(World& world, Trace& trace);

    void send(PendingInput& packet) override;
    void deliver(PendingInput& packet) override;

    struct Link {
        NetworkNode* node = nullptr;
        NetworkPort* port = nullptr;
    };
    /// An actor is linked to the network when it is first named, because clients appear during a run.
    const Link& linkOf(ActorId actor);

private slots:
    void dispatch(zab::PendingInput& packet);

private:
    World& m_world;
    Trace& m_trace;
    std::map<ActorId, Link> m_links;
};

}  // namespace zab
