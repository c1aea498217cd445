// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/trace/event_chunk.h"

#include <algorithm>
#include <memory>
#include <numeric>

namespace zab {
namespace {

template <class Places, class Key>
void sortBy(Places& places, Key key) {
    std::iota(places.begin(), places.end(), std::uint16_t{0});
    std::ranges::stable_sort(places, {}, key);
}

template <class Places, class Key, class Value>
std::span<const std::uint16_t> placesOf(const Places& places, Key key, Value value) {
    return {std::ranges::lower_bound(places, value, {}, key), std::ranges::upper_bound(places, value, {}, key)};
}

/// Threads may race to fill it. The first one's value stays.
template <class T, class Fill>
const T& filledOnce(std::atomic<const T*>& slot, Fill fill) {
    if (const T* known = slot.load(std::memory_order_acquire)) return *known;
    auto made = std::make_unique<T>();
    fill(*made);
    const T* other = nullptr;
    return slot.compare_exchange_strong(other, made.get(), std::memory_order_acq_rel) ? *made.release() : *other;
}

std::uint64_t bitOfActor(ActorId actor) { return std::uint64_t{1} << (static_cast<std::uint32_t>(actor.value) % 64); }

}  // namespace

const EventChunk::Index& EventChunk::index() const {
    return filledOnce(m_index, [this](Index& made) {
        sortBy(made.byCause, [this](std::uint16_t i) { return m_events[i].cause; });
        sortBy(made.byActor, [this](std::uint16_t i) { return m_events[i].actor.value; });
    });
}

bool EventChunk::mayHave(EventKind kind, ActorId actor) const {
    const ActorsByKind& all = filledOnce(m_actors, [this](ActorsByKind& made) {
        for (const Event& e : m_events) made[static_cast<std::size_t>(e.kind)] |= bitOfActor(e.actor);
    });
    const std::uint64_t actors = all[static_cast<std::size_t>(kind)];
    return (actor == ActorId() ? actors : actors & bitOfActor(actor)) != 0;
}

std::span<const std::uint16_t> EventChunk::causedBy(EventId cause) const {
    return placesOf(index().byCause, [this](std::uint16_t i) { return m_events[i].cause; }, cause);
}

std::span<const std::uint16_t> EventChunk::ofActor(ActorId actor) const {
    return placesOf(index().byActor, [this](std::uint16_t i) { return m_events[i].actor.value; }, actor.value);
}

}  // namespace zab
