// SPDX-License-Identifier: GPL-3.0-or-later
// Reads jute records from a file that is too large to hold: only the current record and one chunk are in memory.
#pragma once

#include "engine/zookeeper/wire/checksums.h"
#include "engine/zookeeper/wire/jute.h"

#include <algorithm>
#include <functional>

namespace zab {

class JuteStream {
public:
    /// Appends about `count` more bytes to the string; none at the end.
    using Source = std::function<void(std::string& bytes, std::size_t count)>;
    explicit JuteStream(Source source) : m_source(std::move(source)) {}

    /// Calls `parse` with a JuteReader, again with more bytes while it fails. False, with nothing consumed, if it
    /// fails at the end of the stream too.
    bool read(const auto& parse) {
        do {
            JuteReader in(buffered());
            parse(in);
            if (!in.isGood()) continue;
            skip(buffered().size() - in.rest().size());
            return true;
        } while (fill());
        return false;
    }
    /// The next `count` bytes, or fewer at the end, without consuming them. Valid until the next read() or peek().
    std::string_view peek(std::size_t count) {
        while (buffered().size() < count && fill()) {}
        return buffered().substr(0, count);
    }
    /// Consumes bytes that peek() has returned.
    void skip(std::size_t count) { m_at += count; }

    std::size_t position() const { return m_dropped + m_at; }
    /// Adler-32 of all consumed bytes.
    std::uint32_t checksum() const { return adler32Of(std::string_view(m_buffer).substr(0, m_at), m_droppedChecksum); }

private:
    std::string_view buffered() const { return std::string_view(m_buffer).substr(m_at); }
    /// Doubles the unconsumed bytes, so that a long record is parsed only a few times.
    bool fill() {
        constexpr std::size_t kChunk = std::size_t{1} << 16;
        m_droppedChecksum = checksum();
        m_dropped += m_at;
        m_buffer.erase(0, m_at);
        m_at = 0;
        const std::size_t before = m_buffer.size();
        m_source(m_buffer, std::max(kChunk, before));
        return m_buffer.size() > before;
    }

    Source m_source;
    std::string m_buffer;
    std::size_t m_at = 0, m_dropped = 0;
    std::uint32_t m_droppedChecksum = 1;
};

}  // namespace zab
