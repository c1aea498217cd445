// SPDX-License-Identifier: GPL-3.0-or-later
// What a branch is called. Plain text: a person may have written it.
#pragma once

#include <QString>

namespace zab {

struct BranchInfo;

/// "S5 cut off", "Without fsync-before-ack", a lesson's title, or the name that a person or a file has given.
QString branchName(const BranchInfo& branch);
/// The same, for places that a class can see: a run without a title is not named after its file.
QString publicBranchName(const BranchInfo& branch);
/// Whose it is: "The lesson", "What if · after text 7".
QString branchOrigin(const BranchInfo& branch);

}  // namespace zab
