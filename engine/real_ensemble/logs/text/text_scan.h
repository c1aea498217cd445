// SPDX-License-Identifier: GPL-3.0-or-later
// Takes words and numbers from the front of a text. A function that fails leaves the text unchanged.
#pragma once

#include "engine/core/base/split.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace zab::real::scan {

constexpr std::size_t kNowhere = std::string_view::npos;

constexpr bool isUpper(char c) { return c >= 'A' && c <= 'Z'; }
constexpr bool isLetter(char c) { return isUpper(c) || (c >= 'a' && c <= 'z'); }
constexpr bool isBlank(char c) { return c == ' ' || c == '\t'; }
inline bool contains(std::string_view text, std::string_view part) { return text.find(part) != kNowhere; }

/// Inlining reduces a comparison with a literal to a few instructions. Calls would take a fifth of the reading time.
[[gnu::always_inline]] inline bool begins(std::string_view text, std::string_view front) {
    if (front.empty() || text.size() < front.size()) return front.empty();
    return text[0] == front[0] && std::memcmp(text.data(), front.data(), front.size()) == 0;
}

[[gnu::always_inline]] inline bool take(std::string_view& text, std::string_view front) {
    if (!begins(text, front)) return false;
    text.remove_prefix(front.size());
    return true;
}

/// Eight bytes as one number.
inline std::uint64_t wordAt(const char* bytes) {
    std::uint64_t word = 0;
    std::memcpy(&word, bytes, sizeof word);
    return word;
}

/// A slot in a cache of 2^bits entries. It is several times as quick as std::hash, and a collision costs only time.
inline std::size_t cacheSlotOf(std::string_view text, int bits) {
    std::uint64_t hash = text.size() < 8 ? std::hash<std::string_view>()(text) : wordAt(&text[text.size() - 8]);
    for (std::size_t at = 0; at + 8 < text.size(); at += 8) hash = std::rotl(hash, 7) + wordAt(&text[at]);
    return static_cast<std::size_t>(hash * 0x9e3779b97f4a7c15 >> (64 - bits));
}

constexpr bool kIsLittleEndian = std::endian::native == std::endian::little;
constexpr std::uint64_t kEachByte = 0x0101010101010101;

/// The high bit of each of eight bytes that is `c`.
inline std::uint64_t marksOf(char c, const char* bytes) {
    constexpr std::uint64_t kLowBits = kEachByte * 0x7f;
    const std::uint64_t differences = wordAt(bytes) ^ kEachByte * static_cast<unsigned char>(c);
    // Only a byte of zero has no high bit and carries none into it.
    return ~(((differences & kLowBits) + kLowBits) | differences | kLowBits);
}

/// Works like find(), but avoids the call, which costs more than the search if `c` is near.
[[gnu::always_inline]] inline std::size_t findNear(std::string_view text, char c, std::size_t from = 0) {
    const std::size_t end = std::min(text.size(), from + 32);
    for (; kIsLittleEndian && from + 8 <= end; from += 8)
        if (const std::uint64_t marks = marksOf(c, text.data() + from); marks != 0)
            return from + static_cast<std::size_t>(std::countr_zero(marks)) / 8;
    return text.find(c, from);
}

/// Works like rfind(), but checks eight bytes at a time instead of one.
inline std::size_t findLast(std::string_view text, char c) {
    for (; kIsLittleEndian && text.size() >= 8; text.remove_suffix(8))
        if (const std::uint64_t marks = marksOf(c, text.data() + text.size() - 8); marks != 0)
            return text.size() - 1 - static_cast<std::size_t>(std::countl_zero(marks)) / 8;
    return text.rfind(c);
}

template <typename Predicate>
[[gnu::always_inline]] inline std::string_view takeWhile(std::string_view& text, Predicate isPart) {
    std::size_t n = 0;
    while (n < text.size() && isPart(text[n])) ++n;
    const std::string_view front(text.data(), n);
    text.remove_prefix(n);
    return front;
}

[[gnu::always_inline]] inline void skipBlanks(std::string_view& text) {
    takeWhile(text, [](char c) { return isBlank(c); });
}

inline std::string_view takeWord(std::string_view& text) {
    return takeWhile(text, [](char c) { return !isBlank(c); });
}

/// The name of a Java class, with its package.
inline std::string_view takeName(std::string_view& text) {
    static constexpr auto kIsInName = [] {
        std::array<bool, 256> table{};
        for (char c = 0; c <= 'z'; ++c)
            table[static_cast<unsigned char>(c)] = isLetter(c) || isDigit(c) || c == '.' || c == '_' || c == '$';
        return table;
    }();
    const auto isInName = [](char c) { return kIsInName[static_cast<unsigned char>(c)]; };
    const char* const name = text.data();
    // Names are long, but most begin alike, and four bytes at a time take a quarter of the branches.
    take(text, "org.apache.zookeeper.");
    while (text.size() >= 4 && isInName(text[0]) + isInName(text[1]) + isInName(text[2]) + isInName(text[3]) == 4)
        text.remove_prefix(4);
    takeWhile(text, isInName);
    return {name, text.data()};
}

inline std::string_view trimmed(std::string_view text) {
    skipBlanks(text);
    while (!text.empty() && isBlank(text.back())) text.remove_suffix(1);
    return text;
}

/// Java prints a negative long in hex as 64 bits, so those wrap. A decimal number is never negative.
[[gnu::always_inline]] inline bool takeNumber(std::string_view& text, std::int64_t& number, unsigned base = 10) {
    static constexpr auto kDigits = [] {
        std::array<std::uint8_t, 256> table{};
        table.fill(UINT8_MAX);
        for (std::uint8_t digit = 0; digit < 16; ++digit)
            for (const char c : {"0123456789abcdef"[digit], "0123456789ABCDEF"[digit]})
                table[static_cast<unsigned char>(c)] = digit;
        return table;
    }();
    const std::uint64_t largest = base == 10 ? INT64_MAX : UINT64_MAX;
    std::uint64_t value = 0;
    std::size_t length = 0;
    for (; length < text.size(); ++length) {
        const unsigned digit = kDigits[static_cast<unsigned char>(text[length])];
        if (digit >= base) break;
        if (value > largest / base) return false;
        value = value * base + digit;
    }
    if (length == 0 || value > largest) return false;
    text.remove_prefix(length);
    number = static_cast<std::int64_t>(value);
    return true;
}

/// Whether the text begins like `shape`, in which 0 stands for any digit.
[[gnu::always_inline]] inline bool hasShape(std::string_view text, std::string_view shape) {
    if (text.size() < shape.size()) return false;
#pragma GCC unroll 10
    for (std::size_t i = 0; i < shape.size(); ++i)
        if (shape[i] == '0' ? !isDigit(text[i]) : text[i] != shape[i]) return false;
    return true;
}

}  // namespace zab::real::scan
