// SPDX-License-Identifier: GPL-3.0-or-later
// Text from outside is looked at before it is believed.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace zab {

/// Length of the well-formed UTF-8 sequence at the beginning of `s`, 0 if there is none.
inline std::size_t utf8Length(std::string_view s) {
    if (s.empty()) return 0;
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(s[i]); };
    const unsigned char c = byte(0);
    const std::size_t n = c < 0x80 ? 1 : c >= 0xc2 && c < 0xe0 ? 2 : c >= 0xe0 && c < 0xf0 ? 3 : c >= 0xf0 && c < 0xf5 ? 4 : 0;
    if (n == 0 || n > s.size()) return 0;
    for (std::size_t i = 1; i < n; ++i)
        if ((byte(i) & 0xc0) != 0x80) return 0;
    if (n == 3 && ((c == 0xe0 && byte(1) < 0xa0) || (c == 0xed && byte(1) >= 0xa0))) return 0;
    if (n == 4 && ((c == 0xf0 && byte(1) < 0x90) || (c == 0xf4 && byte(1) >= 0x90))) return 0;
    return n;
}

/// The character that stands there in `n` bytes, as utf8Length has counted them.
inline char32_t utf8Character(std::string_view s, std::size_t n) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(s[i]); };
    char32_t c = n == 1 ? byte(0) : byte(0) & (0x7fU >> n);
    for (std::size_t i = 1; i < n; ++i) c = c << 6 | (byte(i) & 0x3fU);
    return c;
}

/// Half of a surrogate pair becomes bytes that are no UTF-8, which the reader refuses at their place.
inline void appendUtf8(std::string& out, char32_t c) {
    const auto put = [&](char32_t byte) { out += static_cast<char>(byte); };
    if (c < 0x80) return put(c);
    if (c < 0x800) {
        put(0xc0 | c >> 6);
    } else {
        if (c < 0x10000) {
            put(0xe0 | c >> 12);
        } else {
            put(0xf0 | c >> 18);
            put(0x80 | (c >> 12 & 0x3f));
        }
        put(0x80 | (c >> 6 & 0x3f));
    }
    put(0x80 | (c & 0x3f));
}

}  // namespace zab
