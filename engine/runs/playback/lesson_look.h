// SPDX-License-Identifier: GPL-3.0-or-later
// What a branch keeps of the picture of the lesson that it has left.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "engine/script/language/shown_details.h"
#include "engine/simulator/lab/view_kind.h"

namespace zab {

struct LessonLook {
    ShownDetails details;
    std::optional<ViewKind> view;
};

/// Returns the look of the caption at which the user's action or Try it left the opened lesson, with the details that
/// the actions need. Any other branch has none: a generated question, for example, may speak of every detail.
std::optional<LessonLook> lookKeptBy(const BranchInfo& branch, const std::vector<BranchInfo>& all);

}  // namespace zab
