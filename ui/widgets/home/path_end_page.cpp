// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/home/path_end_page.h"

#include "ui/features/course/study_record.h"
#include "ui/widgets/controls/for_class.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QLabel>

namespace zab {

PathEndPage::PathEndPage(Shell& shell)
    : m_shell(shell),
      m_heading(new QLabel),
      m_grid(new QGridLayout),
      m_ways(new QHBoxLayout),
      m_challenge((new FrameButton)->asPrimary()),
      m_lessons(new FrameButton),
      m_again(new FrameButton) {
    showToClass(*this);
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setProperty("keyboardPart", true);
    setFocusProxy(m_challenge);
    m_heading->setObjectName(QStringLiteral("pathHeading"));
    m_heading->setWordWrap(true);
    m_grid->setSpacing(10);
    addTakeaways();
    m_ways->setSpacing(8);
    m_ways->addWidget(m_challenge);
    m_ways->addWidget(m_lessons);
    m_ways->addWidget(new FrameButton(shell.actions.action("sandbox.open")));
    m_ways->addStretch();
    m_ways->addWidget(m_again);
    auto* content = new QWidget;
    content->setObjectName(QStringLiteral("homeContent"));
    auto* column = new QVBoxLayout(content);
    column->setSpacing(14);
    column->addWidget(m_heading);
    column->addLayout(m_grid, 1);
    column->addLayout(m_ways);
    setWidget(content);

    connect(m_challenge, &QToolButton::clicked, &shell.actions.action("challenge.continue"), &QAction::trigger);
    connect(m_lessons, &QToolButton::clicked, &shell.actions.action("home"), &QAction::trigger);
    connect(m_again, &QToolButton::clicked, this, [&shell] {
        StudyRecord::notePlace({});
        shell.actions.action("path").trigger();
    });
    connect(&shell, &Shell::refreshed, this, &PathEndPage::refresh);
}

void PathEndPage::addTakeaways() {
    for (std::size_t i = 0; i < firstHour().stops().size(); ++i) {
        const Takeaway& one = m_takeaways.emplace_back(Takeaway{new QFrame(this), new QLabel, new QLabel});
        one.card->setObjectName(QStringLiteral("surface"));
        one.title->setObjectName(QStringLiteral("soft"));
        one.idea->setObjectName(QStringLiteral("takeaway"));
        auto* column = new QVBoxLayout(one.card);
        column->setContentsMargins(16, 8, 16, 8);
        column->setSpacing(2);
        column->setAlignment(Qt::AlignVCenter);
        for (QLabel* label : {one.title, one.idea}) {
            label->setWordWrap(true);
            column->addWidget(label);
        }
    }
}

void PathEndPage::refresh() {
    if (!m_shell.mode.layout().pathEnd) return;
    arrange();
    m_heading->setText(tr("That was the first hour. Here is what you know now."));
    const std::vector<const CourseLesson*> stops = firstHour().stops();
    for (std::size_t i = 0; i < stops.size(); ++i) {
        m_takeaways[i].title->setText(lessonText(stops[i]->title));
        m_takeaways[i].idea->setText(courseText(stops[i]->idea));
    }
    m_challenge->setText(tr("Try a challenge"));
    m_lessons->setText(tr("More lessons"));
    m_again->setText(tr("Start again"));
}

void PathEndPage::arrange() {
    const WindowLayout& window = m_shell.mode.layout();
    const int em = window.isPresenting() ? window.panelTextPixels * 4 / 5 : window.textPixels;
    const QString sheet = QStringLiteral(
                              "* { font-size: %1px; } QLabel#pathHeading { font-size: %2px; font-weight: 800; }"
                              "QLabel#takeaway { font-size: %3px; font-weight: 600; }")
                              .arg(em)
                              .arg(window.isPhone ? em * 3 / 2 : em * 2)
                              .arg(em * 9 / 7);
    if (sheet != styleSheet()) setStyleSheet(sheet);
    widget()->layout()->setContentsMargins(window.isPhone ? QMargins(10, 10, 10, 16) : QMargins(36, 22, 36, 26));
    m_ways->setDirection(window.isPhone ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    const int columns = window.isUpright || window.isPhone ? 1 : 2;
    if (std::exchange(m_columns, columns) == columns) return;
    const int rows = (static_cast<int>(m_takeaways.size()) + columns - 1) / columns;
    for (int i = 0; i < std::ssize(m_takeaways); ++i)
        m_grid->addWidget(m_takeaways[static_cast<std::size_t>(i)].card, i % rows, i / rows);
    m_grid->setColumnStretch(0, 1);
    m_grid->setColumnStretch(1, columns - 1);
}

}  // namespace zab
