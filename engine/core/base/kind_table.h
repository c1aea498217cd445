// SPDX-License-Identifier: GPL-3.0-or-later
// The check for tables that have one row for each value of an enum.
#pragma once

#include <cstddef>

namespace zab {

/// Whether the `kind` of row i is the enum's value i, for every value before Count_. For use in a static_assert.
template <class Row, std::size_t N>
consteval bool hasRowForEachKind(const Row (&rows)[N]) {
    for (std::size_t i = 0; i < N; ++i)
        if (static_cast<std::size_t>(rows[i].kind) != i) return false;
    return N == static_cast<std::size_t>(decltype(Row::kind)::Count_);
}

}  // namespace zab
