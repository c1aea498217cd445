// SPDX-License-Identifier: GPL-3.0-or-later
// Courses as JSON, so that a reload or a recovery returns to the same stop. docs/file-formats.md describes it.
#pragma once

#include "ui/features/course/course.h"

namespace zab {

QByteArray textOfCourses(const std::vector<Course>& courses);
/// A stop that this release does not have is left out, and so is a course whose present stop it is.
std::vector<Course> coursesOfText(const QByteArray& text);

/// Only the counts are stored, so the next class is asked before it sees an answer. Without votes, the text is empty.
std::string textOfVotes(const ClaimVotes& votes);
ClaimVotes votesOfText(const std::string& text);

}  // namespace zab
