// SPDX-License-Identifier: GPL-3.0-or-later
// A server keeps one connection for each client, so it must read a client's closeSession before its next connection.
#pragma once

#include "engine/zookeeper/server/protocol.h"
#include "engine/zookeeper/zab/message.h"

namespace zab {

inline bool isCloseRequest(const Message& message) {
    const auto* packet = std::get_if<ClientPacket>(&message);
    return packet && packet->type == MessageType::ClientRequest &&
           static_cast<const ClientCallBody&>(*packet->body).request.op() == OpCode::CloseSession;
}

}  // namespace zab
