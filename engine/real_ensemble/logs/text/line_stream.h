// SPDX-License-Identifier: GPL-3.0-or-later
// Turns bytes, in chunks of any size, into lines. Gzip is detected from the content and unpacked.
#pragma once

#include "engine/core/files/text_encoding.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace zab::real {

class LineStream {
public:
    /// The rest of a longer line is skipped.
    static constexpr std::size_t kLongestLine = std::size_t{64} * 1024;

    /// `encoding` is as for files::TextDecoder.
    explicit LineStream(std::function<void(std::string_view)> onLine, QString encoding = {});
    LineStream(const LineStream&) = delete;
    LineStream& operator=(const LineStream&) = delete;
    ~LineStream();

    void feed(std::string_view bytes);
    void finish();
    /// Whether the present line certainly has no zero byte and no escape. A search per chunk is cheaper than per line.
    [[nodiscard]] bool isLineClean() const { return m_isChunkClean && m_partial.empty(); }
    /// Why a gzip file ended early, in zlib's words. Empty if it did not.
    const std::string& damage() const { return m_damage; }
    /// Returns the number of bytes after decompression.
    std::int64_t bytes() const { return m_bytes; }
    /// Returns the number of the first line with bytes that are no text, or 0 if there is none.
    std::int64_t firstUndecodedLine() const { return m_firstUndecodedLine; }

private:
    /// A file whose first line ends in a lone carriage return may end its lines in any way.
    enum class LineEnd : std::uint8_t { Undecided, LineFeed, Any };
    struct Gzip;

    void unpack(std::string_view bytes);
    void decode(std::string_view bytes, bool isEnd = false);
    void split(std::string_view text);
    void emitLine(std::string_view line);

    std::function<void(std::string_view)> m_onLine;
    std::unique_ptr<Gzip> m_gzip;
    bool m_isPlain = false;
    LineEnd m_lineEnd = LineEnd::Undecided;
    bool m_followsReturn = false, m_isChunkClean = false, m_isChunkText = false;
    QString m_encoding;
    std::optional<files::TextDecoder> m_decoder;
    std::string m_magic, m_head, m_partial, m_damage;
    std::int64_t m_bytes = 0, m_lines = 0, m_firstUndecodedLine = 0;
};

}  // namespace zab::real
