// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/pending_list.h"

#include <utility>

namespace zab {

bool isHttp(const PendingInput& in) { return std::holds_alternative<HttpPacket>(in.message); }

bool asksHttp(const PendingInput& in) {
    const MessageType type = messageType(in.message);
    return isHttp(in) && type != MessageType::EurekaResponse && type != MessageType::ServiceAnswer &&
           type != MessageType::HttpReset && type != MessageType::Connect;
}

bool opensConnection(const PendingInput& in) {
    return asksHttp(in) || std::holds_alternative<FollowerInfo>(in.message) ||
           messageType(in.message) == MessageType::ClientConnect;
}

bool sameConnection(const PendingInput& a, const PendingInput& b) {
    return a.from == b.from && a.to == b.to && a.connection == b.connection && isHttp(a) == isHttp(b);
}

bool firesLater(const PendingInput& a, const PendingInput& b) {
    if (a.due != b.due) return a.due > b.due;
    return a.rank != b.rank ? a.rank > b.rank : a.sequence > b.sequence;
}

void PendingList::push(PendingInput&& in) {
    std::uint32_t slot = 0;
    if (m_free.empty()) {
        slot = static_cast<std::uint32_t>(m_slots.size());
        m_slots.push_back(std::move(in));
    } else {
        slot = m_free.back();
        m_free.pop_back();
        std::destroy_at(&m_slots[slot]);  // assigning a variant costs twice as much
        std::construct_at(&m_slots[slot], std::move(in));
    }
    m_heap.push_back({m_slots[slot].due, slot});
    std::push_heap(m_heap.begin(), m_heap.end(), later());
}

// The same steps as std::pop_heap in libstdc++, but the child is chosen without a branch: which one is earlier cannot
// be predicted.
PendingInput PendingList::pop() {
    const Later isLater = later();
    const std::uint32_t slot = m_heap.front().slot;
    const Key last = m_heap.back();
    m_heap.pop_back();
    if (const std::size_t size = m_heap.size(); size > 0) {
        Key* const heap = m_heap.data();
        std::size_t hole = 0;
        for (std::size_t child = 2; child < size; child = 2 * hole + 2) {
            child -= static_cast<std::size_t>(isLater(heap[child], heap[child - 1]));
            heap[hole] = heap[child];
            hole = child;
        }
        if (2 * hole + 2 == size) {  // an only child
            heap[hole] = heap[size - 1];
            hole = size - 1;
        }
        for (; hole > 0 && isLater(heap[(hole - 1) / 2], last); hole = (hole - 1) / 2)
            heap[hole] = heap[(hole - 1) / 2];
        heap[hole] = last;
    }
    m_free.push_back(slot);
    return std::move(m_slots[slot]);
}

}  // namespace zab
