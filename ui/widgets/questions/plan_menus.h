// SPDX-License-Identifier: GPL-3.0-or-later
// The lesson plans as menus, and the clock of the class: of the plan that was begun, else of the open lesson.
#pragma once

#include "ui/features/course/curriculum.h"
#include "ui/widgets/shell/action_spec.h"

#include <QElapsedTimer>
#include <QObject>

namespace zab {

class LessonMenus;
class Shell;
class StudyMode;

class PlanMenus : public QObject {
    Q_OBJECT
public:
    PlanMenus(Shell& shell, LessonMenus& lessons, StudyMode& study);

    int secondsUsed() const { return static_cast<int>(m_clock.elapsed() / 1000); }
    /// 0 if nothing is planned.
    int minutesPlanned() const;
    void restartClock() { m_clock.start(); }

private:
    std::vector<MenuEntry> entriesOf(const Plan& plan);
    void open(const Plan& plan, const CourseLesson& lesson);
    void copyForChanging(const CourseLesson& lesson, const QString& task);

    Shell& m_shell;
    LessonMenus& m_lessons;
    StudyMode& m_study;
    int m_lessonMinutes = 0;
    QString m_opened;
    QElapsedTimer m_clock;
};

}  // namespace zab
