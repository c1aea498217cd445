// SPDX-License-Identifier: GPL-3.0-or-later
// A result with the answers of all its topics, and the one that the lecturer has chosen for the class.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "engine/simulator/lab/cluster_view.h"
#include "engine/teaching/explain/what_changed.h"
#include "engine/teaching/questions/evidence.h"

namespace zab {

struct CallHistory;

struct ShownResult {
    /// The answers are true of the lab as it is now.
    ShownResult(const Lab& lab, ResultChoice made);

    /// Returns the topics that have something to say, in their fixed order.
    std::vector<ResultTopic> topics() const;
    std::vector<ChangeLine> linesOf(ResultTopic topic) const;
    bool hasChosenAnswer() const { return choice.hasOwnAnswer() || !chosen.empty(); }
    /// Returns the view that the lecturer has shown, or else that of the chosen lines.
    std::optional<ViewKind> view() const;
    /// Returns what the chosen lines are about, for the views to mark.
    std::vector<Evidence::Spot> items() const;
    /// Makes the items participants, because the views fold and dim what earlier experiments have left.
    void bringForward(ClusterView& cluster) const;

    ResultChoice choice;
    std::vector<ChangeLine> answers;
    std::vector<ChangeLine> chosen;  ///< This is empty unless the lecturer has chosen a topic or a line.
    /// The calls of a question whose answer lies in their order. For any other result, this is null.
    std::shared_ptr<const CallHistory> calls;
};

/// Names a line in ResultChoice::line, whatever its language, its place in the list and its measured values.
std::string keyOfLine(const Clause& line);

}  // namespace zab
