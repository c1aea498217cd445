// SPDX-License-Identifier: GPL-3.0-or-later
// 4,096 events of a run, and where to find them by who and by cause. Read by every copy of the trace.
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
    /// It is nobody else's any more, and will be written again.
    void reuse() {
        delete m_index.exchange(nullptr);
        delete m_actors.exchange(nullptr);
    }

    /// Places in this chunk, ascending. Only for a full one: it is sorted when somebody asks for the first time (0.2
    /// ms), from any thread.
    std::span<const std::uint16_t> causedBy(EventId cause) const;
    std::span<const std::uint16_t> ofActor(ActorId actor) const;
    /// False only if it has no such event; no actor means any. Also only for a full chunk, but it needs no sorting.
    bool mayHave(EventKind kind, ActorId actor) const;

private:
    using Places = std::array<std::uint16_t, kSize>;
    struct Index {
        Places byCause, byActor;
    };
    const Index& index() const;
    using ActorsByKind = std::array<std::uint64_t, static_cast<std::size_t>(EventKind::Count_)>;  ///< hashed to a bit

    union {  // left uninitialized: only written events are read
        std::array<Event, kSize> m_events;
    };
    mutable std::atomic<const Index*> m_index{nullptr};
    mutable std::atomic<const ActorsByKind*> m_actors{nullptr};
};

}  // namespace zab
