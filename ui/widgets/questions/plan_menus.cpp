// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/plan_menus.h"

#include "ui/text/engine_text.h"
#include "ui/text/whole_file.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/questions/lesson_menu.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/documents.h"

#include <QDir>

namespace zab {

PlanMenus::PlanMenus(Documents& documents, LessonMenu& lessons, StudyMode& study, QWidget& window)
    : QObject(&window), m_documents(documents), m_lessons(lessons), m_study(study), m_window(window) {
    for (const Plan& plan : coursePlans()) {
        menus << new QMenu(&window);
        connect(menus.last(), &QMenu::aboutToShow, this, [this, menu = menus.last(), &plan] { fill(*menu, plan); });
    }
    connect(&documents, &Documents::opened, this, [this](const QString& name) {
        if (std::exchange(m_opened, name) == name) return;  // one of its futures
        const CourseLesson* lesson = courseLessonOf(name.toStdString());
        m_lessonMinutes = lesson ? lesson->minutes : 0;
        if (!m_plan) restartClock();
    });
    restartClock();
    retranslate();
}

void PlanMenus::retranslate() {
    for (int i = 0; i < menus.size(); ++i) menus[i]->setTitle(courseText(coursePlans()[static_cast<std::size_t>(i)].title));
}

void PlanMenus::fill(QMenu& menu, const Plan& plan) {
    menu.clear();
    for (const Plan::Part& part : plan.parts) {
        const CourseLesson* lesson = part.lesson > 0 ? &courseLessons().at(static_cast<std::size_t>(part.lesson - 1)) : nullptr;
        if (!lesson) {
            menu.addAction(courseText(part.words))->setEnabled(false);
        } else if (part.words) {
            menu.addAction(courseText(part.words), this, [this, lesson, task = courseText(part.words)] { copyForChanging(*lesson, task); });
        } else {
            QAction* action = menu.addAction(tr("%1. %2").arg(lesson->number).arg(lessonText(lesson->title)), this, [this, &plan, lesson] { open(plan, *lesson); });
            action->setStatusTip(plan.minutes > 0 ? tr("Opens the lesson; Ctrl+Page Down goes to the next one of this plan") : tr("Opens the lesson for studying alone"));
        }
    }
    if (&plan != m_plan) return;
    menu.addSeparator();
    menu.addAction(tr("End this plan"), this, [this] { follow(nullptr); });
}

void PlanMenus::open(const Plan& plan, const CourseLesson& lesson) {
    follow(plan.minutes > 0 ? &plan : nullptr);
    if (!m_plan) return m_study.study(lesson);
    m_study.on->setChecked(false);
    m_documents.open(lesson.path);
}

void PlanMenus::follow(const Plan* plan) {
    if (std::exchange(m_plan, plan) == plan) return;
    std::vector<int> order;
    for (std::size_t i = 0; plan && i < plan->parts.size(); ++i)
        if (plan->parts[i].lesson > 0) order.push_back(plan->parts[i].lesson);
    m_lessons.setOrder(std::move(order));
    restartClock();
}

void PlanMenus::copyForChanging(const CourseLesson& lesson, const QString& task) {
    askWhereToSave(m_window, tr("Save a copy of the lesson"), QFileInfo(lesson.path).fileName(), QStringLiteral("lab"), [this, &lesson, task](const QString& path) {
        QFile from(lesson.path);
        const QString shown = QDir::toNativeSeparators(path);
        const QString why = from.open(QIODevice::ReadOnly) ? writeWholeFile(path, "# " + task.toUtf8() + '\n' + from.readAll()) : from.errorString();
        if (!why.isEmpty())
            emit failed(tr("%1 cannot be written: %2").arg(shown, why));
        else
            emit said(tr("Change %1 in a text editor, predict what happens, and open it with Ctrl+O.").arg(shown));
    });
}

}  // namespace zab
