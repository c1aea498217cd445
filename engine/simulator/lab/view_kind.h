// SPDX-License-Identifier: GPL-3.0-or-later
// The views. Each has a row in view_kind.cpp and a row in ui/views/views.cpp.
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
    All,
    Sequence,
    History,  ///< This is the Sequence view with its servers folded into one line.
    Count_,
};

inline constexpr auto kAllViews = [] {
    std::array<ViewKind, static_cast<std::size_t>(ViewKind::Count_)> all{};
    for (std::size_t i = 0; i < all.size(); ++i) all.at(i) = static_cast<ViewKind>(i);
    return all;
}();

/// The name that lessons, command lines and documents use.
std::string_view viewName(ViewKind kind);
std::optional<ViewKind> viewNamed(std::string_view name);

}  // namespace zab
