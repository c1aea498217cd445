// SPDX-License-Identifier: GPL-3.0-or-later
// A shuffle that gives the same order everywhere, which std::shuffle does not promise.
#pragma once

#include "engine/core/base/prng.h"

#include <utility>
#include <vector>

namespace zab {

template <class T>
void shuffleWith(Prng& random, std::vector<T>& all) {
    for (auto n = static_cast<std::int64_t>(all.size()); n > 1; --n)
        std::swap(all.begin()[n - 1], all.begin()[random.below(n)]);
}

}  // namespace zab
