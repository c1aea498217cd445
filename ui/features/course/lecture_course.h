// SPDX-License-Identifier: GPL-3.0-or-later
// The outline of a document as a course, and the words for its stops.
#pragma once

#include "engine/runs/playback/own_questions.h"
#include "ui/features/course/course.h"

namespace zab {

/// Returns nothing for a built-in stop that this release does not have. A course passes over those.
std::optional<CourseStop> courseStopOf(const LectureOutline& outline, std::size_t index);

/// Returns the question, or a text such as "Lesson: What is a zxid?".
QString titleOf(const LectureStop& stop);
QString titleOf(const CourseLesson& lesson);
/// Returns the last result that answers the question, in the lecturer's words if there are any.
QString answerWordsOf(const OwnQuestion& question, const BranchInfo& run, const MyIds& myIds);

}  // namespace zab
