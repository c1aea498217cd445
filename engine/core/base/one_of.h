// SPDX-License-Identifier: GPL-3.0-or-later
// std::holds_alternative for several types at once.
#pragma once

#include <variant>

namespace zab {

template <class... Kinds>
bool isOneOf(const auto& variant) {
    return (std::holds_alternative<Kinds>(variant) || ...);
}

}  // namespace zab
