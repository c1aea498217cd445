// SPDX-License-Identifier: GPL-3.0-or-later
// Turns bytes, in chunks of any size, into lines.
#include "engine/real_ensemble/logs/text/line_stream.h"

#include "engine/real_ensemble/logs/text/text_scan.h"

#include <zlib.h>
#include <algorithm>
#include <utility>

namespace zab::real {

namespace {

/// Text that was copied from a web page has these in place of spaces.
constexpr std::string_view kNoBreakSpace = "\xc2\xa0";

bool isText(std::string_view bytes) { return QByteArrayView(bytes.data(), std::ssize(bytes)).isValidUtf8(); }

std::string withOrdinarySpaces(std::string_view line) {
    std::string plain;
    for (std::size_t at = 0; (at = line.find(kNoBreakSpace)) != scan::kNowhere;) {
        plain.append(line.substr(0, at)).push_back(' ');
        line.remove_prefix(at + kNoBreakSpace.size());
    }
    return plain.append(line);
}

}  // namespace

struct LineStream::Gzip {
    z_stream stream = {};
    bool isReady = inflateInit2(&stream, 16 + MAX_WBITS) == Z_OK;
    bool isBetweenMembers = false;
    std::string output = std::string(std::size_t{128} * 1024, '\0');

    ~Gzip() { inflateEnd(&stream); }
};

LineStream::LineStream(std::function<void(std::string_view)> onLine, QString encoding)
    : m_onLine(std::move(onLine)), m_encoding(std::move(encoding)) {}

LineStream::~LineStream() = default;

void LineStream::feed(std::string_view bytes) {
    if (m_isPlain) return decode(bytes);
    if (m_gzip) return unpack(bytes);
    const std::size_t taken = std::min(bytes.size(), 2 - m_magic.size());
    m_magic.append(bytes.substr(0, taken));
    if (m_magic.size() < 2) return;
    m_isPlain = m_magic != "\x1f\x8b";
    if (!m_isPlain) m_gzip = std::make_unique<Gzip>();
    feed(std::exchange(m_magic, {}));
    feed(bytes.substr(taken));
}

void LineStream::finish() {
    decode(std::exchange(m_magic, {}), true);
    if (m_gzip && !m_gzip->isBetweenMembers && m_damage.empty()) m_damage = "unexpected end of file";
    if (!m_partial.empty()) emitLine(m_partial);
    m_partial.clear();
}

void LineStream::unpack(std::string_view bytes) {
    Gzip& gzip = *m_gzip;
    z_stream& stream = gzip.stream;
    if (!gzip.isReady) m_damage = zError(Z_MEM_ERROR);
    for (bool isFull = false; m_damage.empty() && (isFull || !bytes.empty());) {
        if (gzip.isBetweenMembers) {
            bytes.remove_prefix(std::min(bytes.find_first_not_of('\0'), bytes.size()));  // padding
            if (bytes.empty()) return;
            // "cat zookeeper.log*" puts plain text behind gzip.
            m_isPlain = bytes.front() != '\x1f';
            if (m_isPlain) return decode(bytes);
            gzip.isBetweenMembers = false;
            inflateReset(&stream);
        }
        const auto offered = static_cast<uInt>(std::min<std::size_t>(bytes.size(), 1U << 30));
        stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
        stream.avail_in = offered;
        stream.next_out = reinterpret_cast<Bytef*>(gzip.output.data());
        stream.avail_out = static_cast<uInt>(gzip.output.size());
        const int result = inflate(&stream, Z_NO_FLUSH);
        bytes.remove_prefix(offered - stream.avail_in);
        decode(std::string_view(gzip.output).substr(0, gzip.output.size() - stream.avail_out));
        isFull = stream.avail_out == 0;
        gzip.isBetweenMembers = result == Z_STREAM_END;
        if (result != Z_OK && result != Z_STREAM_END && result != Z_BUF_ERROR)
            m_damage = stream.msg != nullptr ? stream.msg : zError(result);
    }
}

void LineStream::decode(std::string_view bytes, bool isEnd) {
    m_bytes += static_cast<std::int64_t>(bytes.size());
    if (!m_decoder) {
        const std::size_t taken = std::min(bytes.size(), files::TextDecoder::kHeadBytes - m_head.size());
        m_head.append(bytes.substr(0, taken));
        bytes.remove_prefix(taken);
        if (m_head.size() < files::TextDecoder::kHeadBytes && !isEnd) return;
        split(m_decoder.emplace(m_head, m_encoding).toUtf8(m_head));
    }
    split(m_decoder->toUtf8(bytes));
}

void LineStream::split(std::string_view text) {
    m_isChunkText = isText(text);
    m_isChunkClean = text.find('\0') == scan::kNowhere && text.find('\x1b') == scan::kNowhere;
    while (!text.empty()) {
        // logrotate's copytruncate leaves a hole of zeros in front of the first line.
        if (m_partial.empty() && text.front() == '\0')
            text.remove_prefix(std::min(text.find_first_not_of('\0'), text.size()));
        if (m_followsReturn && !text.empty()) {
            m_followsReturn = false;
            const bool isPair = scan::take(text, "\n");
            if (m_lineEnd == LineEnd::Undecided)
                m_lineEnd = isPair || text.starts_with('\r') ? LineEnd::LineFeed : LineEnd::Any;
            if (!isPair && m_lineEnd == LineEnd::LineFeed) m_followsReturn = scan::take(text, "\r");
            continue;
        }
        const std::size_t end = m_lineEnd == LineEnd::LineFeed ? text.find('\n') : text.find_first_of("\r\n");
        const std::string_view part = text.substr(0, std::min(end, kLongestLine - m_partial.size()));
        if (end == std::string_view::npos) {
            m_partial.append(part);
            return;
        }
        emitLine(m_partial.empty() ? part : std::string_view(m_partial.append(part)));
        m_partial.clear();
        m_followsReturn = text[end] == '\r';
        if (!m_followsReturn && m_lineEnd == LineEnd::Undecided) m_lineEnd = LineEnd::LineFeed;
        text.remove_prefix(end + 1);
    }
}

void LineStream::emitLine(std::string_view line) {
    ++m_lines;
    // The end of an overlong line may cut a character in two.
    const bool isInDoubt = (!m_isChunkText || !m_partial.empty()) && line.size() < kLongestLine;
    if (isInDoubt && m_firstUndecodedLine == 0 && !isText(line)) m_firstUndecodedLine = m_lines;
    scan::take(line, "\xef\xbb\xbf");
    while (line.ends_with('\r')) line.remove_suffix(1);
    if (line.find(kNoBreakSpace) == scan::kNowhere) m_onLine(line);
    else m_onLine(withOrdinarySpaces(line));
}

}  // namespace zab::real
