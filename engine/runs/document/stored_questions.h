// SPDX-License-Identifier: GPL-3.0-or-later
// The lecturer's questions as the branches store them, and the run that was prepared to answer them.
#pragma once

#include "engine/runs/document/branch_info.h"

namespace zab {

/// What can be known of a question without the trace of its branch.
struct StoredQuestion {
    std::string text;
    RunPlace at;  ///< This is the place of its bookmark, or of the result whose title it is.
    bool isTitle = false;

    /// The question has started by this step, and the next one has not.
    std::int64_t step() const { return isTitle ? at.step - 1 : at.step; }
    bool operator==(const StoredQuestion&) const = default;
};
/// Returns them in the order of the run. A question that has a bookmark and a title is there twice.
std::vector<StoredQuestion> storedQuestionsOf(const BranchInfo& branch);

/// Something follows the last question: an action or, in a run without any, the course that its starting state takes.
bool hasPreparedAnswer(const BranchInfo& run);

/// Returns the branch at the root of the tree that `branch` belongs to.
const BranchInfo& ensembleOf(const BranchInfo& branch, const std::vector<BranchInfo>& all);

/// Returns the id of that root for the id of each branch. In `all`, a parent must come before its branches.
std::map<int, int> ensembleIdsOf(const std::vector<BranchInfo>& all);

/// Returns the prepared run of each ensemble that has questions, by the id of its root. That is the oldest branch with
/// the most questions and their answers, so never a what-if.
std::map<int, const BranchInfo*> preparedRunsOf(const std::vector<BranchInfo>& all);

}  // namespace zab
