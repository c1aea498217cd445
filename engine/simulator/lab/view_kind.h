// SPDX-License-Identifier: GPL-3.0-or-later
// The seven views by name. Lessons, command lines and documents use the same names.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace zab {

enum class ViewKind : std::uint8_t {
    Overview,
    Election,
    Writes,
    Logs,
    Tree,
    Locks,
    Cap,
};

inline constexpr std::array<std::string_view, 7> kViewNames{"overview", "election", "writes", "logs",
                                                            "tree",     "locks",    "cap"};

constexpr std::string_view viewName(ViewKind kind) { return kViewNames.at(static_cast<std::size_t>(kind)); }

constexpr std::optional<ViewKind> viewNamed(std::string_view name) {
    for (std::size_t i = 0; i < kViewNames.size(); ++i)
        if (kViewNames.at(i) == name) return static_cast<ViewKind>(i);
    return std::nullopt;
}

}  // namespace zab
