// SPDX-License-Identifier: GPL-3.0-or-later
// Takes words and numbers from the front of a text. What fails leaves the text as it was.
#pragma once

#include <array>
#include <charconv>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace zab::real::scan {

constexpr std::size_t kNowhere = std::string_view::npos;

constexpr bool isDigit(char c) { return c >= '0' && c <= '9'; }
constexpr bool isUpper(char c) { return c >= 'A' && c <= 'Z'; }
constexpr bool isLetter(char c) { return isUpper(c) || (c >= 'a' && c <= 'z'); }
constexpr bool isBlank(char c) { return c == ' ' || c == '\t'; }
inline bool contains(std::string_view text, std::string_view part) { return text.find(part) != kNowhere; }

/// Inlined, a comparison with a literal is a few instructions. As a call it took a fifth of the reader's time.
[[gnu::always_inline]] inline bool begins(std::string_view text, std::string_view front) {
    if (front.empty() || text.size() < front.size()) return front.empty();
    return text[0] == front[0] && std::memcmp(text.data(), front.data(), front.size()) == 0;
}

[[gnu::always_inline]] inline bool take(std::string_view& text, std::string_view front) {
    if (!begins(text, front)) return false;
    text.remove_prefix(front.size());
    return true;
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
    return takeWhile(text, [](char c) { return kIsInName[static_cast<unsigned char>(c)]; });
}

inline std::string_view trimmed(std::string_view text) {
    skipBlanks(text);
    while (!text.empty() && isBlank(text.back())) text.remove_suffix(1);
    return text;
}

/// Java prints a negative long in hex as 64 bits, so those wrap. A decimal number is never negative.
inline bool takeNumber(std::string_view& text, std::int64_t& number, int base = 10) {
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
    if (error != std::errc() || (base == 10 && value >> 63 != 0)) return false;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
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
