// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/skills.h"

#include "engine/core/base/check.h"
#include "engine/core/base/kind_table.h"
#include "engine/teaching/quiz/shuffle.h"
#include "ui/features/course/study_record.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/text_ids.h"

#include <QCoreApplication>

#include <algorithm>
#include <bit>
#include <map>
#include <numeric>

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

int casesIn(const Exercise& exercise) { return casesOf(exercise.skill) - (exercise.isBasic ? 1 : 0); }

unsigned bitsOfCases(int cases) { return (1U << cases) - 1; }

bool hasBegunPath() { return StudyRecord::place(firstHour()) || StudyRecord::place(secondHour()); }

/// Somebody who always picks the same place, or always the same word, would get all of these problems right.
bool haveOneAnswer(const std::vector<ProblemName>& names) {
    std::set<std::size_t> places;
    std::set<std::string> words;
    for (const ProblemName& name : names) {
        const Problem problem = problemOf(name, english);
        places.insert(problem.questions.front().right);
        words.insert(problem.questions.front().answer);
        if (places.size() > 1 && words.size() > 1) return false;
    }
    return true;
}

/// Of the cases that are not yet in the row, this is one that has come up least lately.
int nextCase(const AnswerHistory& history, int cases, Prng& random) {
    const unsigned inARow = history.standing(StudyRecord::today()).casesInARow;
    std::map<unsigned, int> lately;
    std::set<qint64> problems;
    for (auto one = history.all().rbegin(); one != history.all().rend() && std::ssize(problems) < 2L * cases; ++one)
        if (one->cases != 0 && problems.insert(one->seed).second) ++lately[one->cases];
    std::vector<int> all(static_cast<std::size_t>(cases));
    std::iota(all.begin(), all.end(), 0);
    shuffleWith(random, all);
    return std::ranges::min(all, {}, [&](int one) { return std::pair((inARow & 1U << one) != 0, lately[1U << one]); });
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
        if (back == 0 || levelOf(one->skill).isMissed()) exercises.push_back(*one);
    }
    return exercises;
}

std::optional<Exercise> taughtExercise(Skill skill) {
    if (!hasBegunPath()) return Exercise{skill};
    std::optional<Exercise> taught;
    for (const Plan& path : coursePaths()) {
        const std::size_t passed = StudyRecord::place(path).value_or(StudyRecord::Place()).stop;
        for (std::size_t index = 0; const CourseLesson* stop : path.stops()) {
            const std::optional<Exercise> exercise = exerciseOf(*stop);
            const bool isPassed = index++ < passed;
            if (exercise && exercise->skill == skill && (isPassed || StudyRecord::isFinished(*stop))) taught = exercise;
        }
    }
    return taught;
}

const CourseLesson& lessonFor(const ProblemName& name) {
    std::vector<const CourseLesson*> stops = firstHour().stops();
    std::ranges::copy(secondHour().stops(), std::back_inserter(stops));
    const auto found = std::ranges::find_if(stops, [&name](const CourseLesson* stop) {
        const std::optional<Exercise> exercise = exerciseOf(*stop);
        return exercise && exercise->skill == name.skill && caseOf(name) < casesIn(*exercise);
    });
    ZAB_CHECK(found != stops.end());
    return **found;
}

SkillLevel levelOf(Skill skill) {
    const std::optional<Exercise> taught = taughtExercise(skill);
    const int cases = casesIn(taught.value_or(Exercise{skill}));
    const AnswerHistory history = StudyRecord::historyOf(skill);
    const Standing standing = history.standing(StudyRecord::today(), bitsOfCases(cases));
    const bool isBegun = !history.all().empty();
    return {cases, std::popcount(standing.casesInARow & bitsOfCases(cases)), standing.misses, isBegun,
            taught && (isBegun ? standing.isDue : hasBegunPath())};
}

QString dotsText(int filled, int all) { return QString(filled, u'●') + QString(all - filled, u'○'); }

QString levelText(Skill skill) {
    const SkillLevel level = levelOf(skill);
    if (level.isMastered()) return QCoreApplication::translate("Skills", "%1: mastered ✓").arg(skillName(skill));
    return skillName(skill) + u' ' + dotsText(level.casesInARow, level.cases);
}

std::vector<Exercise> dueExercises() {
    std::vector<Exercise> due;
    for (const Skill skill : allSkills())
        if (const std::optional<Exercise> taught = taughtExercise(skill); taught && levelOf(skill).isDue)
            due.push_back(*taught);
    return due;
}

// A skill first gets as many problems as it lacks cases, and one if it is due.
std::vector<Exercise> roundOfExercises(Prng& random) {
    std::vector<std::pair<Exercise, SkillLevel>> taught;
    for (const Skill skill : allSkills())
        if (const std::optional<Exercise> exercise = taughtExercise(skill))
            taught.emplace_back(*exercise, levelOf(skill));
    shuffleWith(random, taught);
    std::vector<Exercise> round;
    const auto strength = [&round](const std::pair<Exercise, SkillLevel>& one) {
        const auto& [exercise, level] = one;
        const auto times = std::ranges::count(round, exercise);
        const int needed = std::max(level.cases - level.casesInARow, level.isDue ? 1 : 0);
        return std::tuple(times >= needed, times, !level.isMissed(), level.casesInARow);
    };
    while (!taught.empty() && round.size() < kLongestRound)
        round.push_back(std::ranges::min(taught, {}, strength).first);
    shuffleWith(random, round);
    return round;
}

namespace {

constexpr int kLargestSeed = 999'999;

/// A student's first problem of a skill follows a story with few servers and one fault, so it is the smallest of
/// several.
ProblemName smallestProblem(Skill skill, int wantedCase, Prng& random) {
    constexpr std::size_t kDraws = 12, kFewServers = 5;
    std::map<std::tuple<bool, std::size_t>, ProblemName> bySize;
    for (std::size_t draws = 0; draws < kDraws;) {
        const ProblemName name{skill, 1 + random.below(kLargestSeed)};
        if (caseOf(name) != wantedCase) continue;
        ++draws;
        const Problem problem = problemOf(name, english);
        const bool isCrowded = scriptOfProblem(problem).scenario.ensemble.members.size() > kFewServers;
        bySize.try_emplace({isCrowded, problem.questions.front().text.size()}, name);
    }
    return bySize.begin()->second;
}

}  // namespace

ProblemName nextProblem(const Exercise& exercise, Prng& random) {
    constexpr int kMostRefusals = 12;
    const AnswerHistory history = StudyRecord::historyOf(exercise.skill);
    const int wanted = nextCase(history, casesIn(exercise), random);
    std::vector<ProblemName> row;
    for (const GivenAnswer& one : history.all()) {
        if (!one.isRight) row.clear();
        else if (one.cases != 0 && one.seed != 0) row.push_back({exercise.skill, one.seed});
    }
    if (history.all().empty()) return smallestProblem(exercise.skill, wanted, random);
    const bool completesRow = std::ssize(row) + 1 == casesIn(exercise);
    row.push_back({exercise.skill});
    for (int refusals = 0;;) {
        row.back().seed = 1 + random.below(kLargestSeed);
        if (caseOf(row.back()) != wanted || std::ranges::count(history.all(), row.back().seed, &GivenAnswer::seed) > 0)
            continue;
        if (!completesRow || !haveOneAnswer(row) || ++refusals == kMostRefusals) return row.back();
    }
}

Script scriptOfProblem(const Problem& problem) {
    const auto [skill, seed] = problem.name;
    const std::string file = "problem-" + std::string(skillId(skill)) + '-' + std::to_string(seed) + ".lab";
    return std::get<Script>(parseScript(problem.text, file));
}

}  // namespace zab
