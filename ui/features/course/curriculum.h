// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons as a course: the idea of each, and the plans that lead through them.
#pragma once

#include <QString>

#include <span>
#include <string>
#include <vector>

namespace zab {

struct CourseLesson {
    struct Asked {
        std::string text;  ///< as the file has it
        int place = 0;     ///< among the lesson's texts, from 1
    };
    int number = 0;  ///< 0 for the tour and the stories
    int topic = 0, minutes = 0;
    const char* idea = nullptr;
    QString path;
    std::string title;
    std::vector<Asked> questions;  ///< those with options
    int leadsTo = 0;               ///< A story prepares for the lesson with this number.
};

struct Plan {
    /// A part is a lesson, or an activity between two lessons.
    struct Part {
        const CourseLesson* lesson = nullptr;
        const char* words = nullptr;  ///< with a lesson: what to change in a copy of its file
    };
    const char* title = nullptr;
    int minutes = 0;  ///< This is 0 if the plan is not meant for one sitting.
    std::vector<Part> parts;
    const char* pathId = nullptr;  ///< Only a path has an id, under which the student's place is stored.

    /// The lessons to play, in order.
    std::vector<const CourseLesson*> stops() const;
};

/// By number, from 1, so without the tour and the stories. The files are read at the first call.
const std::vector<CourseLesson>& courseLessons();
const CourseLesson& courseTour();
/// The lessons that introduce the terms, in the order of the paths.
const std::vector<CourseLesson>& courseStories();
bool isStory(const CourseLesson& lesson);
/// The stories that say what ZooKeeper is come before all topics.
bool isOpeningStory(const CourseLesson& lesson);
/// The numbered lessons, with each story before the lesson for which it prepares.
std::vector<const CourseLesson*> storiesAndLessons();
/// Finds a lesson, a story or the tour by its file name. Returns nullptr if the file is not part of the course.
const CourseLesson* courseLessonOf(const std::string& file);
const std::vector<const char*>& courseTopics();
const std::vector<Plan>& coursePlans();
/// The paths for a newcomer, which are the first plans.
std::span<const Plan> coursePaths();
const Plan& firstHour();
const Plan& secondHour();
/// Translates an idea, a topic or a plan's text into the current language.
QString courseText(const char* text);

}  // namespace zab
