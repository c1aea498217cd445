// SPDX-License-Identifier: GPL-3.0-or-later
// The result of the present experiment, and everything else that it has changed.
#pragma once

#include "engine/simulator/verdicts/ranks.h"
#include "engine/teaching/explain/explanation.h"

#include <optional>

namespace zab {

struct ChangeLine {
    Clause clause;
    Subject subject;  ///< explain() gives the reason for the line
    Rank rank = Rank::Detail;
    bool ledInRelease1 = false;
    bool operator==(const ChangeLine&) const = default;
};

/// Returns the lines by rank, so the result comes first. The list is empty until the user has done more than start the
/// servers.
std::vector<ChangeLine> whatChanged(const Lab& lab);

/// How long writes have stopped since the first fault of the present experiment.
SimTime outageOfExperiment(const Lab& lab);

struct ExperimentResult {
    std::vector<Clause> clauses = {};
    Verdict::Topic topic = Verdict::Topic::Ensemble;
};

/// Returns the first lines of whatChanged(), with the explainer's reason if there is room for it. A verdict holds the
/// result as of its own step, while this result is true now.
ExperimentResult resultOf(const Lab& lab);

}  // namespace zab
