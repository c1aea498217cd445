// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons by topic, with the finished ones marked, and what to do at the end of one.
#pragma once

#include "ui/features/course/curriculum.h"

#include <QObject>

#include <set>

namespace zab {

class Shell;
class StudyMode;
struct UserMessage;

class LessonMenus : public QObject {
    Q_OBJECT
public:
    LessonMenus(Shell& shell, StudyMode& study);

    /// The id of the menu with the lessons of this topic.
    static std::string menuOfTopic(int topic);
    bool isFinished(const CourseLesson& lesson) const { return m_finished.contains(&lesson); }
    /// The first unfinished lesson after this number, else the first unfinished one; nullptr if all are finished.
    const CourseLesson* nextUnfinished(int after = 0) const;
    /// Returns the id of the action that opens the lesson.
    static std::string actionOf(const CourseLesson& lesson);
    /// Opens the lesson at its first caption. Doing so leaves a path, but keeps any other plan.
    void open(const CourseLesson& lesson);
    /// Next lesson and Previous lesson follow the plan while one of its lessons is open. nullptr: all lessons.
    void setPlan(const Plan* plan);
    const Plan* plan() const { return m_plan; }
    /// The plan, if it is one of the two hours; otherwise nullptr.
    const Plan* path() const { return m_plan && m_plan->pathId ? m_plan : nullptr; }
    /// Opens the lesson without leaving the plan. `caption` counts from 1.
    void openInPlan(const CourseLesson& lesson, int caption = 1);
    /// The lesson is the last one that openInPlan() has opened.
    bool isOpenedInPlan(const CourseLesson* lesson) const { return lesson == m_openedInPlan; }
    /// The lesson whose own run is shown at its end; nullptr if there is none.
    const CourseLesson* endedLesson() const { return m_ended; }
    /// The lesson that follows the last opened one, for this user and plan; nullptr if there is none.
    const CourseLesson* following() const;

signals:
    void finishedChanged();
    void planChanged();

private:
    void addLessons();
    /// The lesson this many places from the last opened one; nullptr if there is none.
    const CourseLesson* neighbor(int places) const;
    void readRecord();
    void followRun();
    QString labelOfNext(const CourseLesson& next) const;
    UserMessage endOfLesson(const CourseLesson* lesson);

    Shell& m_shell;
    StudyMode& m_study;
    std::set<int> m_seenTexts;  ///< of the lesson that is open
    std::set<const CourseLesson*> m_finished;
    const CourseLesson* m_ended = nullptr;  ///< the lesson at whose end the run is
    const Plan* m_plan = nullptr;
    const CourseLesson* m_openedInPlan = nullptr;
    const CourseLesson* m_last = nullptr;  ///< The last lesson is kept so that a scenario does not lose the place.
};

}  // namespace zab
