// SPDX-License-Identifier: GPL-3.0-or-later
// The result of the present experiment, and everything else that it has changed.
#pragma once

#include "engine/simulator/verdicts/ranks.h"
#include "engine/teaching/explain/explanation.h"
#include "engine/teaching/explain/result_topics.h"

#include <optional>

namespace zab {

struct ChangeLine {
    Clause clause;
    Subject subject;  ///< explain() gives the reason for the line
    Rank rank = Rank::Detail;
    bool isNews = true;                                 ///< It has become true since the last actions.
    Verdict::Topic picture = Verdict::Topic::Ensemble;  ///< This decides between the views of its topic.
    bool isSurvival = false;                            ///< It says that something at stake is as it was.

    ResultTopic topic() const;
    bool operator==(const ChangeLine&) const = default;
};

/// Returns the lines by rank, so the result comes first. The list is empty until the user has done more than start the
/// servers.
std::vector<ChangeLine> whatChanged(const Lab& lab);

/// Returns the lines that the topics offer, by rank. An earlier reply, outage or notification would read as that of the
/// last action, and is left out. So is any other old line beside the news of its topic, unless it is a survival.
std::vector<ChangeLine> answersAmong(std::vector<ChangeLine> changes);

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
