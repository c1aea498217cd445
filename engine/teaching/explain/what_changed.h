// SPDX-License-Identifier: GPL-3.0-or-later
// The whole result of the latest faults, of which a verdict has room for only the most surprising part.
#pragma once

#include "engine/teaching/explain/explanation.h"

#include <optional>

namespace zab {

struct ChangeLine {
    Clause clause;
    Subject subject;  ///< explain() gives the reason for the line
    bool operator==(const ChangeLine&) const = default;
};

/// The most surprising first. Empty until a fault has hit an ensemble that had a leader.
std::vector<ChangeLine> whatChanged(const Lab& lab);

struct ExperimentResult {
    std::vector<Clause> clauses = {};  ///< one for each subject, as far as a caption has room
    Subject subject = {};              ///< of the first one
};

/// The start of whatChanged(), for a run that has come to rest some steps after its last verdict.
std::optional<ExperimentResult> resultOf(const Lab& lab);

}  // namespace zab
