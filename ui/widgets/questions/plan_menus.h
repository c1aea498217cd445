// SPDX-License-Identifier: GPL-3.0-or-later
// The plans as menus, and the clock of the sitting: of the plan that was begun, else of the lesson that is open.
#pragma once

#include "ui/course/curriculum.h"

#include <QElapsedTimer>
#include <QMenu>

namespace zab {

class Documents;
class LessonMenu;
class StudyMode;

class PlanMenus : public QObject {
    Q_OBJECT

public:
    PlanMenus(Documents& documents, LessonMenu& lessons, StudyMode& study, QWidget& window);

    QList<QMenu*> menus;  ///< one for each of coursePlans()

    int secondsUsed() const { return static_cast<int>(m_clock.elapsed() / 1000); }
    /// 0 where nobody has planned anything.
    int minutesPlanned() const { return m_plan ? m_plan->minutes : m_lessonMinutes; }
    void restartClock() { m_clock.start(); }
    void retranslate();

signals:
    void failed(const QString& sentence);
    void said(const QString& sentence);

private:
    void fill(QMenu& menu, const Plan& plan);
    void open(const Plan& plan, const CourseLesson& lesson);
    void follow(const Plan* plan);
    void copyForChanging(const CourseLesson& lesson, const QString& task);

    Documents& m_documents;
    LessonMenu& m_lessons;
    StudyMode& m_study;
    QWidget& m_window;
    const Plan* m_plan = nullptr;  ///< one for a sitting
    int m_lessonMinutes = 0;
    QString m_opened;
    QElapsedTimer m_clock;
};

}  // namespace zab
