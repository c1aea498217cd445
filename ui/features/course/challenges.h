// SPDX-License-Identifier: GPL-3.0-or-later
// The challenges that come with ZabLab, from the easiest to the hardest.
#pragma once

#include "engine/script/language/script.h"

#include <QString>

namespace zab {

struct CourseChallenge {
    int number = 0;  ///< from 1
    int level = 0;   ///< 1 to 3, from its line "# Level: 2"
    QString path;
    std::shared_ptr<const Script> script;
};

const std::vector<CourseChallenge>& courseChallenges();
/// Returns the shipped challenge that this script is, or is a run of. It is nullptr for a user's own challenge.
const CourseChallenge* courseChallengeOf(const Script& script);

}  // namespace zab
