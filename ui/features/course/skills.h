// SPDX-License-Identifier: GPL-3.0-or-later
// The skills in the course: which stop practices which, and which problem a student should get next.
#pragma once

#include "engine/core/base/prng.h"
#include "engine/script/language/script.h"
#include "engine/teaching/practice/problem.h"
#include "ui/features/course/challenges.h"
#include "ui/features/course/curriculum.h"

namespace zab {

/// A kind of problem. It lacks only the case and the seed.
struct Exercise {
    Skill skill = Skill::Quorum;
    bool isBasic = false;  ///< It leaves out the last case of its skill, which only the second hour teaches.
    bool operator==(const Exercise&) const = default;
};

/// How far the student has come with the cases of a skill that they have been taught.
struct SkillLevel {
    int cases = 0, casesInARow = 0;
    int misses = 0;  ///< These came since the skill was last mastered.
    bool isBegun = false, isDue = false;

    bool isMastered() const { return casesInARow == cases; }
    bool isMissed() const { return misses > 0 && casesInARow == 0; }
    bool operator==(const SkillLevel&) const = default;
};

inline constexpr std::size_t kLongestRound = 10;

std::vector<Skill> allSkills();
QString skillName(Skill skill);
/// Returns the index in courseTopics().
int topicOf(Skill skill);
const CourseChallenge& challengeFor(Skill skill);

/// Returns the problem with which the lesson ends on a path, if a skill fits it.
std::optional<Exercise> exerciseOf(const CourseLesson& lesson);
/// Returns the stop's own problem, and then the skills that the student missed two stops earlier and still misses.
std::vector<Exercise> exercisesAfter(const Plan& path, std::size_t stop);
/// Returns what the student's path has taught of the skill, if anything. A student who has not begun a path may know
/// ZooKeeper from elsewhere, and gets all of it.
std::optional<Exercise> taughtExercise(Skill skill);
/// Returns the first stop that teaches the problem's case.
const CourseLesson& lessonFor(const ProblemName& name);

SkillLevel levelOf(Skill skill);
/// Returns a filled or an empty dot for each of `all` things: "●●○".
QString dotsText(int filled, int all);
/// Returns "Election ●●○○", or "Election: mastered ✓".
QString levelText(Skill skill);
std::vector<Exercise> dueExercises();
/// Returns a shuffled round of the weakest skills, which is empty if none has been taught.
std::vector<Exercise> roundOfExercises(Prng& random);
/// Returns a problem that the student has not had, of a case that they still need.
ProblemName nextProblem(const Exercise& exercise, Prng& random);

Script scriptOfProblem(const Problem& problem);

}  // namespace zab
