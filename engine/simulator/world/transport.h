// SPDX-License-Identifier: GPL-3.0-or-later
// Lets a host carry the packets between actors. The world still decides when a packet arrives and whether it is lost.
#pragma once

#include <memory>

namespace zab {

struct PendingInput;

class Transport {
public:
    virtual ~Transport() = default;
    /// Takes a packet from its sender, and passes it to World::dispatch() before it returns.
    virtual void send(PendingInput& packet) = 0;
    /// Brings a packet that is due to its receiver, and passes it to World::process() before it returns.
    virtual void deliver(PendingInput& packet) = 0;
};

/// A transport refers to its world by address, so it stays behind when the world is copied, moved or rewound.
struct TransportSlot {
    TransportSlot() = default;
    TransportSlot(const TransportSlot&) noexcept {}
    // NOLINTNEXTLINE(bugprone-unhandled-self-assignment): nothing is assigned
    TransportSlot& operator=(const TransportSlot&) noexcept { return *this; }
    ~TransportSlot() = default;

    std::unique_ptr<Transport> transport;
};

}  // namespace zab
