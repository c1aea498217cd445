// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/lesson_menu.h"

#include "ui/widgets/shell/documents.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace zab {

LessonMenu::LessonMenu(Documents& documents, QWidget& window) : QMenu(&window), m_documents(documents), m_next(new QAction(this)), m_previous(new QAction(this)) {
    for (const Documents::Lesson& lesson : documents.lessons()) {
        QAction* action = addAction(QString(), this, [this, path = lesson.path] { m_documents.open(path); });
        action->setData(QFileInfo(lesson.path).fileName());
        m_lessons << action;
        if (const int number = numberOf(static_cast<int>(m_lessons.size()) - 1); number <= 9) action->setShortcut(QKeySequence(Qt::CTRL | static_cast<Qt::Key>(Qt::Key_0 + number)));
    }
    m_next->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_PageDown));
    m_previous->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_PageUp));
    connect(m_next, &QAction::triggered, this, [this] { m_lessons[neighbour(1)]->trigger(); });
    connect(m_previous, &QAction::triggered, this, [this] { m_lessons[neighbour(-1)]->trigger(); });
    connect(&documents, &Documents::opened, this, &LessonMenu::onOpened);
    window.addActions(actions() + steps());
    onOpened({});
}

int LessonMenu::numberOf(int index) const { return index == 0 ? 0 : m_lessons[index]->data().toString().section(QLatin1Char('-'), 0, 0).toInt(); }

void LessonMenu::onOpened(const QString& name) {
    for (int i = 0; i < m_lessons.size(); ++i)
        if (m_lessons[i]->data() == name) m_last = i;
    m_next->setEnabled(neighbour(1) >= 0);
    m_previous->setEnabled(neighbour(-1) >= 0);
}

void LessonMenu::setOrder(std::vector<int> numbers) {
    m_order = std::move(numbers);
    onOpened({});
}

int LessonMenu::neighbour(int places) const {
    const auto last = std::ranges::find(m_order, m_last);
    if (last == m_order.end()) return m_last + places < m_lessons.size() ? std::max(-1, m_last + places) : -1;
    const auto at = last - m_order.begin() + places;
    return at >= 0 && at < std::ssize(m_order) ? m_order[static_cast<std::size_t>(at)] : -1;
}

void LessonMenu::retranslate() {
    setTitle(tr("&Lessons"));
    for (int i = 0; i < m_lessons.size(); ++i) {
        const QString title = QCoreApplication::translate("Lesson", m_documents.lessons()[static_cast<std::size_t>(i)].title.toUtf8().constData());
        m_lessons[i]->setText(i == 0 ? title : tr("%1. %2").arg(numberOf(i)).arg(title));
        m_lessons[i]->setStatusTip(tr("Opens the lesson, paused at its beginning"));
    }
    m_next->setText(tr("Next lesson"));
    m_previous->setText(tr("Previous lesson"));
}

}  // namespace zab
