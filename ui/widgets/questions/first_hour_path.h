// SPDX-License-Identifier: GPL-3.0-or-later
// Leads a newcomer through the plan "The first hour", and remembers the place. At the end of any lesson, it lets Next
// open what follows.
#pragma once

#include "ui/features/course/study_record.h"

#include <QObject>

namespace zab {

class LessonMenus;
class Shell;
class StudyMode;
struct BranchInfo;

class FirstHourPath : public QObject {
    Q_OBJECT
public:
    FirstHourPath(Shell& shell, LessonMenus& lessons, StudyMode& study);

    /// Opens the place at which the student left off.
    void resume();
    /// The journal stores a lesson but not its plan. If the run being opened is the student's current stop, the first
    /// hour resumes there.
    void rejoinIfAtStop() { m_mayRejoin = true; }

private:
    /// The stop whose own run is shown, from 0.
    std::optional<std::size_t> shownStop() const;
    std::optional<std::size_t> stopOf(const BranchInfo& branch) const;
    void rejoin();
    void followRun();
    void offerWayBack();
    bool leaveEndedLesson();
    void showEnd();

    Shell& m_shell;
    LessonMenus& m_lessons;
    StudyMode& m_study;
    std::optional<StudyRecord::Place> m_noted;
    bool m_mayRejoin = false;
};

}  // namespace zab
