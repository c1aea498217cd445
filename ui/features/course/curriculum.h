// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons as a course: the idea of each, and the plans that lead through them.
#pragma once

#include <QString>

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

    /// The lessons to play, in order.
    std::vector<const CourseLesson*> stops() const;
};

/// By number, from 1, so without the tour and the stories. The files are read at the first call.
const std::vector<CourseLesson>& courseLessons();
const CourseLesson& courseTour();
/// The two lessons that say what ZooKeeper is, in order.
const std::vector<CourseLesson>& courseStories();
bool isStory(const CourseLesson& lesson);
/// Finds a lesson, a story or the tour by its file name. Returns nullptr if the file is not part of the course.
const CourseLesson* courseLessonOf(const std::string& file);
const std::vector<const char*>& courseTopics();
const std::vector<Plan>& coursePlans();
/// The path for a newcomer, which is one of the plans.
const Plan& firstHour();
/// Translates an idea, a topic or a plan's text into the current language.
QString courseText(const char* text);

}  // namespace zab
