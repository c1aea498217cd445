// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/base/spelling.h"

#include <algorithm>

namespace zab::script {
namespace {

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

std::string_view withoutPadding(std::string_view text) {
    if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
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
