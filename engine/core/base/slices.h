// SPDX-License-Identifier: GPL-3.0-or-later
// A long computation that its caller can pause.
#pragma once

#include <functional>
#include <optional>
#include <utility>

namespace zab {

/// Each call does a little more, and the last one returns the result. Copies share their state.
template <class Result>
using Slices = std::function<std::optional<Result>()>;

template <class Result>
Result finishSlices(const Slices<Result>& next) {
    for (;;)
        if (std::optional<Result> result = next()) return std::move(*result);
}

}  // namespace zab
