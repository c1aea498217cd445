// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/home/next_step.h"

#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/home/home_page.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

NextStep stepOnPath(const Plan& path) {
    const std::vector<const CourseLesson*> stops = path.stops();
    const bool isFirst = &path == &firstHour();
    const char* action = isFirst ? "path" : "path.second";
    if (const std::optional<StudyRecord::Place> place = StudyRecord::place(path))
        return {isFirst ? HomePage::tr("Continue the first hour") : HomePage::tr("Continue the second hour"),
                HomePage::tr("%1 of %2: %3")
                    .arg(place->stop + 1)
                    .arg(stops.size())
                    .arg(lessonText(stops[place->stop]->title)),
                action};
    const QString line = isFirst ? HomePage::tr("New to ZooKeeper? %1 stops, about %2 minutes")
                                 : HomePage::tr("From ZAB to CAP: %1 stops, about %2 minutes");
    return {isFirst ? HomePage::tr("Start here: the first hour") : HomePage::tr("Next: the second hour"),
            line.arg(stops.size()).arg(path.minutes), action};
}

}  // namespace

std::optional<NextStep> stepOfReview() {
    const auto skills = static_cast<int>(dueExercises().size()),
               questions = static_cast<int>(StudyRecord::due().size());
    QStringList due;
    if (skills > 0) due << HomePage::tr("%n skills", nullptr, skills);
    if (questions > 0) due << HomePage::tr("%n questions that you missed", nullptr, questions);
    const char* action = due.isEmpty() ? "guide.retry" : "study.review";
    const auto claims = static_cast<int>(std::ranges::count_if(guideClaims(), &StudyRecord::isDue));
    if (due.isEmpty() && claims > 0) due << HomePage::tr("%n claims that you missed", nullptr, claims);
    const auto recalled = static_cast<int>(std::ranges::count_if(guideQuestions(), &StudyRecord::isDue));
    if (due.isEmpty() && recalled > 0) due << HomePage::tr("%n questions that you missed", nullptr, recalled);
    if (due.isEmpty()) return std::nullopt;
    return NextStep{HomePage::tr("Today's review"), listText(due), action};
}

NextStep nextStepOf(const LessonMenus& lessons) {
    const Plan& path = StudyRecord::currentPath();
    const bool hasBegunPath = StudyRecord::place(path) || &path != &firstHour();
    if (hasBegunPath && !StudyRecord::isFinished(path)) return stepOnPath(path);
    if (const std::optional<NextStep> review = stepOfReview()) return *review;
    const auto isSeen = [&lessons](const CourseLesson& one) { return lessons.isFinished(one); };
    if (!hasBegunPath && std::ranges::none_of(courseLessons(), isSeen)) return stepOnPath(path);
    if (const CourseLesson* next = lessons.nextUnfinished())
        return {HomePage::tr("Next: lesson %1").arg(next->number), lessonText(next->title),
                LessonMenus::actionOf(*next)};
    if (StudyRecord::challengesWon() < std::ssize(courseChallenges()))
        return {HomePage::tr("Next: a challenge"), HomePage::tr("Here is an ensemble. Can you break it?"),
                "challenge.continue"};
    return {HomePage::tr("Practice"), HomePage::tr("Ten new problems, graded by the simulator"), "practice"};
}

}  // namespace zab
