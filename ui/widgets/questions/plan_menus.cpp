// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/plan_menus.h"

#include "engine/core/platform/error_text.h"
#include "ui/features/files/whole_file.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QDir>

namespace zab {

PlanMenus::PlanMenus(Shell& shell, LessonMenus& lessons, StudyMode& study)
    : QObject(&shell), m_shell(shell), m_lessons(lessons), m_study(study) {
    shell.actions.addMenu({"plans", QT_TRANSLATE_NOOP("Shell", "Lesson plans"), unlisted("lessons", 32), [this] {
                               std::vector<MenuEntry> plans;
                               for (const Plan& plan : coursePlans())
                                   plans.push_back({.text = courseText(plan.title), .children = entriesOf(plan)});
                               return plans;
                           }});
    connect(&shell.documents, &Documents::opened, this, [this](const QString& name) {
        if (std::exchange(m_opened, name) == name) return;  // Only another branch of the same file was opened.
        const CourseLesson* lesson = courseLessonOf(name.toStdString());
        // The stops of a lecture share one clock.
        const bool isInLecture = m_shell.mode.state().isPresenting() && !m_shell.progress().outline.empty();
        m_lessonMinutes = lesson && !isInLecture ? lesson->minutes : 0;
        if (!m_lessons.plan() && !isInLecture) restartClock();
    });
    connect(&shell.mode, &WindowMode::changed, this, [this, presented = false]() mutable {
        const bool presents = m_shell.mode.state().isPresenting();
        if (std::exchange(presented, presents) || !presents || m_shell.progress().outline.empty()) return;
        m_lessonMinutes = 0;
        restartClock();
    });
    connect(&lessons, &LessonMenus::planChanged, this, &PlanMenus::restartClock);
    restartClock();
}

int PlanMenus::minutesPlanned() const {
    // The length of a path is that of a student alone. A class also discusses and votes, so it gets the whole hour.
    if (m_lessons.path()) return 60;
    return m_lessons.plan() ? m_lessons.plan()->minutes : m_lessonMinutes;
}

// In a plan for studying alone, the parts between the lessons are days, and each day is a submenu.
std::vector<MenuEntry> PlanMenus::entriesOf(const Plan& plan) {
    std::vector<MenuEntry> entries;
    for (const Plan::Part& part : plan.parts) {
        if (!part.lesson) {
            entries.push_back({courseText(part.words)});
            continue;
        }
        const CourseLesson& lesson = *part.lesson;
        const QString title = lessonText(lesson.title);
        std::vector<MenuEntry>& list = plan.minutes > 0 ? entries : entries.back().children;
        if (part.words)
            list.push_back({courseText(part.words),
                            [this, &lesson, task = courseText(part.words)] { copyForChanging(lesson, task); }});
        else
            list.push_back({isStory(lesson) ? title : tr("%1. %2").arg(lesson.number).arg(title),
                            [this, &plan, &lesson] { open(plan, lesson); }});
    }
    if (&plan == m_lessons.plan()) entries.push_back({tr("End this plan"), [this] { m_lessons.setPlan(nullptr); }});
    return entries;
}

void PlanMenus::open(const Plan& plan, const CourseLesson& lesson) {
    m_lessons.setPlan(plan.minutes > 0 ? &plan : nullptr);
    if (!plan.pathId) m_study.setOn(plan.minutes == 0);
    m_lessons.openInPlan(lesson);
}

void PlanMenus::copyForChanging(const CourseLesson& lesson, const QString& task) {
    const auto write = [this, &lesson, task](const QString& path) {
        QFile from(lesson.path);
        const QString shown = shownPath(path);
        const QString why = from.open(QIODevice::ReadOnly)
                                ? writeWholeFile(path, "# " + task.toUtf8() + '\n' + from.readAll())
                                : platform::asReason(from.errorString());
        if (!why.isEmpty()) return m_shell.messages.complain("plan", tr("Cannot write to %1: %2").arg(shown, why));
        m_shell.messages.post(
            {"plan", tr("Edit %1 in a text editor, predict what will happen, then open it with Ctrl+O.").arg(shown),
             UserMessage::Level::Done, UserMessage::Until::NextRun});
    };
    askWhereToSave(m_shell.window, tr("Save a copy of the lesson"), QFileInfo(lesson.path).fileName(),
                   QStringLiteral("lab"), write);
}

}  // namespace zab
