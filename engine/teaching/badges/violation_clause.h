// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/simulator/check/safety.h"
#include "engine/simulator/verdicts/clauses.h"

namespace zab {

/// The sentence that says how the property was violated. It has no values.
constexpr ClauseId violationOf(Property property) {
    return static_cast<ClauseId>(static_cast<int>(ClauseId::ViolatesLeadership1) + static_cast<int>(property));
}

}  // namespace zab
