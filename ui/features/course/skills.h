// SPDX-License-Identifier: GPL-3.0-or-later
// The skills in the course: which stop practices which, and which problem a student should get next.
#pragma once

#include "engine/script/language/script.h"
#include "engine/teaching/practice/problem.h"
#include "ui/features/course/challenges.h"
#include "ui/features/course/curriculum.h"

namespace zab {

/// A kind of problem. It lacks only the seed.
struct Exercise {
    Skill skill = Skill::Quorum;
    bool isBasic = false;
    bool operator==(const Exercise&) const = default;
};

std::vector<Skill> allSkills();
QString skillName(Skill skill);
/// Returns the index in courseTopics().
int topicOf(Skill skill);
const CourseChallenge& challengeFor(Skill skill);

/// Returns the problem with which the lesson ends on a path, if a skill fits it.
std::optional<Exercise> exerciseOf(const CourseLesson& lesson);
/// Returns the stop's own problem, and then the skills that the student missed two stops earlier and still misses.
std::vector<Exercise> exercisesAfter(const Plan& path, std::size_t stop);
/// Returns the weakest of the skills that the student has met, apart from the last two of `recent` if there are more.
Exercise weakestExercise(const std::vector<Skill>& recent);

/// Draws the problem in the current language.
Script problemScript(const ProblemName& name);

}  // namespace zab
