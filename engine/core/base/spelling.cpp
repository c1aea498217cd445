// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/base/spelling.h"

#include "engine/core/base/utf8.h"

#include <algorithm>

namespace zab::script {
namespace {

/// How the units of a text are stored; one byte: as UTF-8.
struct Units {
    std::size_t bytes = 1;
    bool bigEndian = false;
    std::size_t mark = 0;   ///< length of the byte order mark
};

/// In UTF-16 most characters of a script have a zero byte, always on the same side.
Units unmarked(std::string_view bytes) {
    std::size_t zeros[2] = {0, 0};
    for (std::size_t i = 0; i < bytes.size(); ++i) zeros[i & 1] += bytes[i] == '\0' ? 1 : 0;
    const std::size_t most = std::max(zeros[0], zeros[1]), least = std::min(zeros[0], zeros[1]);
    const bool wide = most > bytes.size() / 8 && least < most / 8 && bytes.find('\0') < bytes.find_last_not_of('\0');
    return wide ? Units{2, zeros[0] > zeros[1], 0} : Units{};
}

Units unitsOf(std::string_view bytes) {
    using namespace std::string_view_literals;
    if (bytes.starts_with("\xef\xbb\xbf"sv)) return {1, false, 3};
    if (bytes.starts_with("\xff\xfe\0\0"sv)) return {4, false, 4};
    if (bytes.starts_with("\0\0\xfe\xff"sv)) return {4, true, 4};
    if (bytes.starts_with("\xff\xfe"sv)) return {2, false, 2};
    if (bytes.starts_with("\xfe\xff"sv)) return {2, true, 2};
    return unmarked(bytes);
}

std::string fromUnits(std::string_view bytes, const Units& units) {
    std::string out;
    char32_t high = 0;   // the first half of a pair, waiting for the second
    for (std::size_t at = 0; at + units.bytes <= bytes.size(); at += units.bytes) {
        char32_t c = 0;
        for (std::size_t i = 0; i < units.bytes; ++i) c = c << 8 | static_cast<unsigned char>(bytes[at + (units.bigEndian ? i : units.bytes - 1 - i)]);
        const bool second = c >= 0xdc00 && c < 0xe000;
        if (high && second) c = 0x10000 + ((high - 0xd800) << 10) + (c - 0xdc00);
        else if (high) appendUtf8(out, high);
        high = c >= 0xd800 && c < 0xdc00 ? c : 0;
        if (!high) appendUtf8(out, std::min<char32_t>(c, 0x110000));
    }
    if (high || bytes.size() % units.bytes != 0) out += '\xff';   // the file was cut off
    return out;
}

struct Form {
    char32_t first, last;
    char plain;
};

constexpr Form kForms[] = {
    {0x00a0, 0x00a0, ' '},     {0x00ad, 0x00ad, kUnseen}, {0x00b5, 0x00b5, 'u'},     {0x00b7, 0x00b7, '*'},     {0x03bc, 0x03bc, 'u'},
    {0x1680, 0x1680, ' '},     {0x180e, 0x180e, kUnseen}, {0x2000, 0x200a, ' '},     {0x200b, 0x200f, kUnseen}, {0x2010, 0x2015, '-'},
    {0x2022, 0x2023, '*'},     {0x202a, 0x202e, kUnseen}, {0x202f, 0x202f, ' '},     {0x2043, 0x2043, '*'},
    {0x205f, 0x205f, ' '},     {0x2060, 0x2064, kUnseen}, {0x2066, 0x2069, kUnseen}, {0x2212, 0x2212, '-'},     {0x2219, 0x2219, '*'},
    {0x2460, 0x249b, '*'},     {0x25a0, 0x25a1, '*'},     {0x25aa, 0x25ab, '*'},     {0x25b6, 0x25b8, '*'},     {0x25cb, 0x25cb, '*'},     {0x25cf, 0x25cf, '*'},
    {0x25e6, 0x25e6, '*'},     {0x2794, 0x27be, '*'},     {0x3000, 0x3000, ' '},     {0x3001, 0x3001, ','},     {0x3002, 0x3002, '.'},
    {0x301c, 0x301c, '-'},     {0x30fc, 0x30fc, '-'},     {0xf0a7, 0xf0a8, '*'},     {0xf0b7, 0xf0b7, '*'},     {0xfe00, 0xfe0f, kUnseen}, {0xfe58, 0xfe58, '-'},
    {0xfe63, 0xfe63, '-'},     {0xfeff, 0xfeff, kUnseen}, {0xff61, 0xff61, '.'},     {0xff64, 0xff64, ','}};

}  // namespace

std::string_view asUtf8(std::string_view bytes, std::string& held) {
    const Units units = unitsOf(bytes);
    std::string_view text = bytes.substr(units.mark);
    if (units.bytes > 1) text = held = fromUnits(text, units);
    constexpr std::string_view filling("\0\x1a", 2);   // of blocks, and the end of a file in DOS
    const std::size_t last = text.find_last_not_of(filling);
    return text.substr(0, last == std::string_view::npos ? 0 : last + 1);
}

bool isWordProcessor(std::string_view text) { return text.starts_with("{\\rtf") || text.starts_with("PK\x03\x04"); }

char plainForm(char32_t c) {
    if (c < 0x80) return c == '\t' ? ' ' : static_cast<char>(c);
    if (c >= 0xff01 && c <= 0xff5e) return static_cast<char>(c - 0xfee0);   // full-width
    const auto* form = std::lower_bound(std::begin(kForms), std::end(kForms), c, [](const Form& f, char32_t wanted) { return f.last < wanted; });
    return form != std::end(kForms) && form->first <= c ? form->plain : '\0';
}

bool isJoiner(char32_t c) { return c == 0x200c || c == 0x200d || (c >= 0xfe00 && c <= 0xfe0f); }

bool endsLine(char32_t c, bool inQuotes) {
    const bool control = c == '\n' || c == '\r' || c == 0x0b || c == 0x0c;   // 0x0b: a line of a slide that is no paragraph
    return control || (!inQuotes && (c == 0x85 || c == 0x2028 || c == 0x2029));
}

std::u32string_view closersOf(char32_t c) {
    switch (c) {
        case U'"': return U"\"";
        case U'\uff02': return U"\uff02";
        case U'\'': return U"'";
        case U'\u201c':   // English and Chinese begin with what ends a German string
        case U'\u201d':
        case U'\u201e':
        case U'\u201f': return U"\u201c\u201d\u201f";
        case U'\u2018':
        case U'\u2019':
        case U'\u201a': return U"\u2018\u2019";
        case U'\u00ab': return U"\u00bb";
        case U'\u00bb': return U"\u00ab\u00bb";
        case U'\u300c': return U"\u300d";
        case U'\u300e': return U"\u300f";
        default: return {};
    }
}

}  // namespace zab::script
