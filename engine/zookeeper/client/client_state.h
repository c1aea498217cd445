// SPDX-License-Identifier: GPL-3.0-or-later
// The state that an application sees on its ZooKeeper handle (ZooKeeper.States).
#pragma once

#include <cstdint>

namespace zab {

/// Dead is the lab's own: the client's process is gone, so there is no handle to ask.
enum class ClientState : std::uint8_t { Dead, NotConnected, Connecting, Connected, ReadOnly, AuthFailed, Closed };

constexpr const char* clientStateName(ClientState state) {
    switch (state) {
        case ClientState::Dead: return "";
        case ClientState::NotConnected: return "NOT_CONNECTED";
        case ClientState::Connecting: return "CONNECTING";
        case ClientState::Connected: return "CONNECTED";
        case ClientState::ReadOnly: return "CONNECTEDREADONLY";
        case ClientState::AuthFailed: return "AUTH_FAILED";
        case ClientState::Closed: return "CLOSED";
    }
    return "";
}

}  // namespace zab
