// SPDX-License-Identifier: GPL-3.0-or-later
// Searches that return a pointer, which callers can test without the range at hand.
#pragma once

#include <algorithm>

namespace zab {

/// The first item whose `member` equals `value`, or nullptr.
auto* findBy(auto& items, const auto& value, auto member) {
    const auto found = std::ranges::find(items, value, member);
    return found == items.end() ? nullptr : &*found;
}

}  // namespace zab
