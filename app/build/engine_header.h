// SPDX-License-Identifier: GPL-3.0-or-later
// Nearly every unity batch needs these headers, so the build precompiles them. No source includes this file.
#pragma once

#include "engine/script/player/played_run.h"
#include "engine/simulator/trace/event_fields.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <deque>
#include <numeric>
#include <ranges>
#include <set>

// GCC stores no instantiated functions in the header, so it would repeat this work in every batch.
#ifdef __clang__
namespace zab::precompiled {

/// The members of a large variant take seconds to instantiate. This makes the header do it once for all batches.
template <class Value>
void instantiate(Value& a, Value& b) {
    Value copied(a), moved(std::move(b));
    a = copied;
    b = std::move(moved);
}

inline void instantiate(Lab& lab, ClusterView& view, Command& command) {
    instantiate(lab, lab);
    instantiate(view, view);
    instantiate(command, command);
}

}  // namespace zab::precompiled
#endif
