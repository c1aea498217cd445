// SPDX-License-Identifier: GPL-3.0-or-later
// An append-only sequence that is read by others while it grows: the record of a run, for two threads and for every
// branch.
#pragma once

#include "engine/core/base/check.h"
#include "engine/core/base/sole.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

namespace zab {

template <class T, int Bits>
using PlainChunk = std::array<T, (1U << Bits)>;

/// A copy shares all chunks (size / 2^Bits pointers) and never sees what is added behind it. Who has written the last
/// chunk goes on in it; another copy takes a chunk of its own before it writes. So any copy may be read and written in
/// any thread, while others are. push_back, []: O(1). Where a reader tells by itself when there is more, a
/// PersistentLog is smaller.
template <class T, int Bits, class Chunk = PlainChunk<T, Bits>>
class SharedLog {
public:
    SharedLog() = default;
    SharedLog(const SharedLog& o) : m_chunks(o.m_chunks), m_first(o.m_first), m_end(o.m_end) {}
    SharedLog(SharedLog&& o) noexcept { swap(o); }
    SharedLog& operator=(SharedLog o) noexcept {
        swap(o);
        return *this;
    }
    ~SharedLog() = default;

    /// Entries have their number for good: the first that is kept, and the one that comes next.
    std::size_t first() const { return m_first; }
    std::size_t end() const { return m_end; }
    const T& operator[](std::size_t i) const { return (*m_chunks[i >> Bits])[i & (kChunk - 1)]; }

    /// The chunk with the entries from number (i / 2^Bits) * 2^Bits on.
    const Chunk& chunkOf(std::size_t i) const { return *m_chunks[i >> Bits]; }

    /// Finds the first entry for which `isBefore` is false, by binary search. The entries must be partitioned by it.
    template <class F>
    std::size_t partitionPoint(F isBefore) const {
        std::size_t low = m_first, high = m_end;
        while (low < high) {
            const std::size_t middle = low + (high - low) / 2;
            if (isBefore((*this)[middle])) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    void push_back(T value) { extend() = std::move(value); }
    /// One entry more, which the caller overwrites before anybody copies this log.
    T& extend() {
        if ((m_end & (kChunk - 1)) == 0) newChunk();
        else if (!m_writes) ownLastChunk();
        return (*m_last)[m_end++ & (kChunk - 1)];
    }
    /// Forgets the entries from number `end` on.
    void truncate(std::size_t end) {
        if (end >= m_end) return;
        ZAB_CHECK(end >= m_first);
        m_end = end;
        m_chunks.resize((end + kChunk - 1) >> Bits);
        m_writes = false;  // A copy may still share the removed entries.
    }
    /// Drops the oldest chunks, and keeps each chunk that holds one of the newest `most` entries.
    void keepNewest(std::size_t most) {
        while (m_end - m_first > most && ((m_first >> Bits) + 1) << Bits <= m_end - most) {
            std::shared_ptr<Chunk>& oldest = m_chunks[m_first >> Bits];
            if (isSole(oldest)) m_spare = std::move(oldest);
            oldest.reset();
            m_first = ((m_first >> Bits) + 1) << Bits;
        }
    }
    /// Forgets all; the next entry has number `end`.
    void beginAt(std::size_t end) {
        m_chunks.assign(end >> Bits, nullptr);
        m_first = m_end = end;
        if ((end & (kChunk - 1)) != 0) newChunk();
    }

private:
    static constexpr std::size_t kChunk = std::size_t{1} << Bits;

    [[gnu::noinline]] void newChunk() {
        if constexpr (requires(Chunk& c) { c.reuse(); })
            if (m_spare) m_spare->reuse();
        m_chunks.push_back(m_spare ? std::move(m_spare) : std::make_shared<Chunk>());
        m_spare.reset();
        m_last = m_chunks.back().get();
        m_writes = true;
    }
    [[gnu::noinline]] void ownLastChunk() {
        const std::shared_ptr<Chunk> shared = std::move(m_chunks.back());
        m_chunks.pop_back();
        newChunk();
        for (std::size_t i = std::max(m_first, m_end & ~(kChunk - 1)); i < m_end; ++i)
            (*m_last)[i & (kChunk - 1)] = (*shared)[i & (kChunk - 1)];
    }
    void swap(SharedLog& o) noexcept {
        std::swap(m_chunks, o.m_chunks);
        std::swap(m_spare, o.m_spare);
        std::swap(m_last, o.m_last);
        std::swap(m_first, o.m_first);
        std::swap(m_end, o.m_end);
        std::swap(m_writes, o.m_writes);
    }

    std::vector<std::shared_ptr<Chunk>> m_chunks;  ///< by number; empty where the entries are forgotten
    std::shared_ptr<Chunk> m_spare;                ///< forgotten, and nobody else's: the next chunk
    Chunk* m_last = nullptr;
    std::size_t m_first = 0, m_end = 0;
    bool m_writes = false;  ///< this copy has made the last chunk
};

}  // namespace zab
