// SPDX-License-Identifier: GPL-3.0-or-later
// The lists that are made of the study guide's entries.
#pragma once

#include "ui/features/course/course.h"

namespace zab {

/// Without a section, it covers the whole note. It starts at `first`, or else at its first claim.
Course courseOfNote(std::optional<GuideTopic> section, const GuideEntry* first = nullptr);
/// This has only the claims that need correcting.
Course courseOfFaultyClaims();
/// After a claim come those that the student has not judged yet. An interview question stands alone.
Course selfTestFrom(const GuideEntry& first);
/// Returns nothing if no claim was missed or is due.
std::optional<Course> courseOfMissedClaims();

/// Returns the section that has all of the course's entries, if there is one.
std::optional<GuideTopic> sectionOf(const Course& course);

}  // namespace zab
