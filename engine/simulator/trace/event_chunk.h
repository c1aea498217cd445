// SPDX-License-Identifier: GPL-3.0-or-later
// A block of 4,096 events of a run, indexed by actor and by cause. All copies of the trace share it.
#pragma once

#include "engine/core/base/event.h"

#include <array>
#include <atomic>
#include <cstdint>
#include <span>

namespace zab {

class EventChunk {
public:
    static constexpr int kBits = 12;
    static constexpr std::size_t kSize = std::size_t{1} << kBits;

    EventChunk() {}  // "= default" would make make_shared clear 360 KB that are about to be overwritten
    EventChunk(const EventChunk&) = delete;
    EventChunk& operator=(const EventChunk&) = delete;
    ~EventChunk() { reuse(); }

    const Event& operator[](std::size_t i) const { return m_events[i]; }
    Event& operator[](std::size_t i) { return m_events[i]; }
    /// Drops the indexes so that the chunk can be overwritten. No other trace may still share the chunk.
    void reuse() {
        delete m_index.exchange(nullptr);
        delete m_actors.exchange(nullptr);
    }

    /// These return ascending positions in the chunk, which must be full. The first call builds the index (0.2 ms), and
    /// may come from any thread.
    std::span<const std::uint16_t> causedBy(EventId cause) const;
    std::span<const std::uint16_t> ofActor(ActorId actor) const;
    /// Returns false only if the chunk has no such event. An empty `actor` matches any actor. The chunk must be full,
    /// but this call needs no sorted index.
    bool mayHave(EventKind kind, ActorId actor) const;

private:
    using Places = std::array<std::uint16_t, kSize>;
    struct Index {
        Places byCause, byActor;
    };
    const Index& index() const;
    /// each actor is hashed to one bit
    using ActorsByKind = std::array<std::uint64_t, static_cast<std::size_t>(EventKind::Count_)>;

    union {  // left uninitialized: only written events are read
        std::array<Event, kSize> m_events;
    };
    mutable std::atomic<const Index*> m_index{nullptr};
    mutable std::atomic<const ActorsByKind*> m_actors{nullptr};
};

}  // namespace zab
