// SPDX-License-Identifier: GPL-3.0-or-later
// Leads a newcomer through the first and the second hour, and remembers the place in each. At the end of any lesson, it
// makes the course that leads to the next one.
#pragma once

#include "ui/features/course/course.h"

#include <QObject>

namespace zab {

class CourseLead;
class LessonMenus;
class Practice;
class Shell;
class StudyMode;
struct BranchInfo;

class StudyPath : public QObject {
    Q_OBJECT
public:
    StudyPath(Shell& shell, LessonMenus& lessons, StudyMode& study, Practice& practice);

    /// Opens the place at which the student left off.
    void resume(const Plan& path);
    void open(const Plan& path, StudyRecord::Place place);
    /// The path whose last page is shown, or was shown last. It is nullptr if that page ends a round of practice.
    const Plan* endedPath() const { return m_ended; }
    /// The journal stores a lesson but not its plan. If the run being opened is the student's current stop, its
    /// path resumes there.
    void rejoinIfAtStop() { m_mayRejoin = true; }

private:
    /// The stop whose own run is shown, from 0.
    std::optional<std::size_t> shownStop() const;
    std::optional<std::size_t> stopOf(const BranchInfo& branch) const;
    void rejoin();
    void followRun();
    std::optional<RunAtStop> runOfLesson(const Course& course) const;
    std::optional<Course> courseFromEndedLesson() const;
    void endCourse(const Course& course);
    void showEnd(const Plan* path);

    Shell& m_shell;
    CourseLead& m_course;
    LessonMenus& m_lessons;
    StudyMode& m_study;
    Practice& m_practice;
    std::optional<StudyRecord::Place> m_noted;
    const Plan* m_ended = &firstHour();
    bool m_mayRejoin = false;
    bool m_hasTakenPath = false;  ///< The student had finished the first hour when the lesson was opened.
};

}  // namespace zab
