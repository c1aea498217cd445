// SPDX-License-Identifier: GPL-3.0-or-later
// One server or one client on the loopback network.
#pragma once

#include "engine/simulator/world/pending_list.h"

#include <QObject>

#include <functional>

namespace zab {

class NetworkNode : public QObject {
    Q_OBJECT

public:
    /// Lets the actor react to a packet. The packets that it sends in return come back through send().
    using Process = std::function<void(PendingInput& packet)>;

    NetworkNode(ActorId actor, Process process, QObject* parent);

    void send(PendingInput& packet);

public slots:
    void receive(zab::PendingInput& packet);

signals:
    /// The packet has left this node. The network may move from it.
    void sent(zab::PendingInput& packet);

private:
    ActorId m_actor;
    Process m_process;
};

}  // namespace zab
