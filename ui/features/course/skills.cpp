// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/skills.h"

#include "engine/core/base/check.h"
#include "engine/core/base/kind_table.h"
#include "ui/features/course/study_record.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/text_ids.h"

#include <algorithm>

namespace zab {
namespace {

struct SkillPlace {
    Skill kind;
    int topic;
    const char* challenge;
};
constexpr SkillPlace kSkillPlaces[] = {
    {Skill::Quorum, 1, "stop-writes"},       {Skill::Commit, 1, "leaders-disk"}, {Skill::Zxid, 1, "smallest-id"},
    {Skill::Election, 0, "smallest-id"},     {Skill::Read, 3, "old-value"},      {Skill::Watch, 4, "missed-value"},
    {Skill::Lock, 5, "two-holders"},         {Skill::CatchingUp, 2, "trunc"},    {Skill::Vote, 0, "start-order"},
    {Skill::Survival, 2, "vanishing-write"}, {Skill::Session, 4, "two-holders"},
};
static_assert(hasRowForEachKind(kSkillPlaces));

/// By the end of each of these stops, the path has taught every rule and term that its problem needs.
constexpr std::pair<const char*, Exercise> kExercisesOfStops[] = {
    {"copies", {Skill::Quorum, true}}, {"majority-of-disks", {Skill::Commit}},
    {"zxid", {Skill::Zxid, true}},     {"committed-survives", {Skill::Election}},
    {"old-reads", {Skill::Read}},      {"watch-once", {Skill::Watch}},
    {"lock-chain", {Skill::Lock}},     {"zab", {Skill::CatchingUp}},
    {"election", {Skill::Vote}},       {"newest-history", {Skill::Election}},
    {"no-answer", {Skill::Survival}},  {"two-crowns", {Skill::Quorum}},
    {"registry", {Skill::Zxid}},       {"sessions", {Skill::Session}},
};

/// "no-answer" for lesson 9, and "zab" for its story.
QString shortNameOf(const QString& path) {
    return TextIds::idOfScript(path).section(u'/', -1).remove(QStringLiteral("story-"));
}

/// A student who has not begun a path may know ZooKeeper from elsewhere, and gets all skills.
std::vector<Exercise> exercisesMet() {
    std::vector<Exercise> met;
    for (const Plan& path : coursePaths()) {
        const std::vector<const CourseLesson*> stops = path.stops();
        const std::size_t done = StudyRecord::place(path).value_or(StudyRecord::Place()).stop;
        for (const CourseLesson* stop : std::span(stops).first(done)) {
            const std::optional<Exercise> exercise = exerciseOf(*stop);
            if (!exercise) continue;
            std::erase(met, Exercise{exercise->skill, true});
            if (std::ranges::count(met, *exercise) == 0) met.push_back(*exercise);
        }
    }
    if (met.empty())
        for (const Skill skill : allSkills()) met.push_back({skill});
    return met;
}

}  // namespace

std::vector<Skill> allSkills() {
    std::vector<Skill> all;
    for (const SkillPlace& place : kSkillPlaces) all.push_back(place.kind);
    return all;
}

QString skillName(Skill skill) { return engineSentence(skillTitle(skill)); }

int topicOf(Skill skill) { return kSkillPlaces[static_cast<int>(skill)].topic; }

const CourseChallenge& challengeFor(Skill skill) {
    const auto found =
        std::ranges::find(courseChallenges(), QLatin1String(kSkillPlaces[static_cast<int>(skill)].challenge),
                          [](const CourseChallenge& one) { return shortNameOf(one.path); });
    ZAB_CHECK(found != courseChallenges().end());
    return *found;
}

std::optional<Exercise> exerciseOf(const CourseLesson& lesson) {
    for (const auto& [name, exercise] : kExercisesOfStops)
        if (shortNameOf(lesson.path) == QLatin1String(name)) return exercise;
    return std::nullopt;
}

// A skill that is missed again returns again. The last stop takes those for which two more stops are too many.
std::vector<Exercise> exercisesAfter(const Plan& path, std::size_t stop) {
    constexpr std::size_t kMostInARow = 3;
    const std::vector<const CourseLesson*> stops = path.stops();
    std::vector<Exercise> exercises;
    for (std::size_t back = 0; back <= stop && exercises.size() < kMostInARow; ++back) {
        const std::optional<Exercise> one = exerciseOf(*stops.at(stop - back));
        const bool isDue = back % 2 == 0 || stop + 1 == stops.size();
        if (!one || !isDue || std::ranges::count(exercises, one->skill, &Exercise::skill) > 0) continue;
        if (back == 0 || StudyRecord::levelOf(one->skill).isMissed()) exercises.push_back(*one);
    }
    return exercises;
}

Exercise weakestExercise(const std::vector<Skill>& recent) {
    const auto lastTwo = std::span(recent).last(std::min<std::size_t>(2, recent.size()));
    const auto order = [&](const Exercise& one) {
        const StudyRecord::SkillLevel level = StudyRecord::levelOf(one.skill);
        const int strength = level.isMissed() ? -1 : std::min(level.streak, StudyRecord::kStreakToSolve);
        return std::tuple(std::ranges::count(lastTwo, one.skill), strength, std::ranges::count(recent, one.skill),
                          level.answerNumber);
    };
    return std::ranges::min(exercisesMet(), {}, order);
}

Script problemScript(const ProblemName& name) {
    const std::string file = "problem-" + std::string(skillId(name.skill)) + '-' + std::to_string(name.seed) + ".lab";
    return std::get<Script>(parseScript(problemText(name, inPresentLanguage), file));
}

}  // namespace zab
