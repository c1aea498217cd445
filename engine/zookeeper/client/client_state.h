// SPDX-License-Identifier: GPL-3.0-or-later
// The state that an application sees on its ZooKeeper handle (ZooKeeper.States).
#pragma once

#include <array>
#include <cstdint>

namespace zab {

/// Dead is the lab's own: the client's process is gone, so there is no handle to ask.
enum class ClientState : std::uint8_t { Dead, NotConnected, Connecting, Connected, ReadOnly, AuthFailed, Closed };

constexpr const char* clientStateName(ClientState state) {
    constexpr std::array kNames{"",      "NOT_CONNECTED", "CONNECTING", "CONNECTED", "CONNECTEDREADONLY", "AUTH_FAILED",
                                "CLOSED"};
    return kNames.at(static_cast<std::size_t>(state));
}

}  // namespace zab
