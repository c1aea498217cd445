// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes the short texts and numbers in znodes, settings and scripts.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace zab {

/// One more than there are signs; they point into `text`.
inline std::vector<std::string_view> splitAt(char sign, std::string_view text) {
    std::vector<std::string_view> parts;
    for (std::size_t at = text.find(sign); at != std::string_view::npos; at = text.find(sign)) {
        parts.push_back(text.substr(0, at));
        text.remove_prefix(at + 1);
    }
    parts.push_back(text);
    return parts;
}

/// The texts of the items, with `separator` between them.
std::string joinEach(const auto& items, std::string_view separator, const auto& textOf) {
    std::string text;
    std::string_view between;
    for (const auto& item : items) text.append(std::exchange(between, separator)).append(textOf(item));
    return text;
}

/// Nothing unless all of the text is one number, perhaps with a minus.
inline std::optional<std::int64_t> wholeNumber(std::string_view text, int base = 10) {
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

/// As Java's Long.toHexString: without "0x", and a negative number by its bits.
inline std::string hexText(std::int64_t value) {
    char digits[16];
    return {digits, std::to_chars(digits, digits + sizeof digits, static_cast<std::uint64_t>(value), 16).ptr};
}

/// A zxid or a session id as ZooKeeper prints it: "0x100000002".
inline std::string hexLiteral(std::int64_t value) { return "0x" + hexText(value); }

/// The exact quotient without trailing zeros: "1.5", "10". `unit` is a power of ten, and `value` is not negative.
inline std::string decimalText(std::int64_t value, std::int64_t unit) {
    std::string fraction = std::to_string(unit + value % unit).replace(0, 1, ".");
    fraction.erase(fraction.find_last_not_of(".0") + 1);
    return std::to_string(value / unit) + fraction;
}

// Unlike <cctype>, these functions ignore the locale and accept any byte.
constexpr bool isDigit(char c) { return c >= '0' && c <= '9'; }
constexpr char lowerCase(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
inline std::string lowered(std::string_view text) {
    std::string out(text);
    for (char& c : out) c = lowerCase(c);
    return out;
}

}  // namespace zab
