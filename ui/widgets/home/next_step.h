// SPDX-License-Identifier: GPL-3.0-or-later
// The one thing that a student should do next. Home's main button and the pages that end a path or a round offer it.
#pragma once

#include <QString>

#include <optional>
#include <string>

namespace zab {

class LessonMenus;

struct NextStep {
    QString title, line;
    std::string action;
};

/// Returns nothing if nothing is due today.
std::optional<NextStep> stepOfReview();
/// The next stop of a path comes first, then what is due, then a lesson, and then a challenge. Somebody who studies
/// without a path is not sent to its start.
NextStep nextStepOf(const LessonMenus& lessons);

}  // namespace zab
