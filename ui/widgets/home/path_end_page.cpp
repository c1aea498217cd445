// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/home/path_end_page.h"

#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/controls/for_class.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/home/home_card.h"
#include "ui/widgets/questions/study_path.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QLabel>

namespace zab {
namespace {

/// Its goal needs what that hour has taught.
const CourseChallenge& challengeAfter(const Plan& path) {
    return challengeFor(&path == &firstHour() ? Skill::Read : Skill::CatchingUp);
}

}  // namespace

PathEndPage::PathEndPage(Shell& shell)
    : m_shell(shell),
      m_paths(shell.part<StudyPath>()),
      m_heading(new QLabel),
      m_grid(new QGridLayout),
      m_ways(new QHBoxLayout),
      m_onward(addWay("path.onward")->asPrimary()),
      m_retry(addWay("path.retry")),
      m_challenge(addWay("path.challenge")),
      m_real(addWay("path.real")),
      m_home(addWay("path.home")),
      m_again(addWay("path.again")) {
    showToClass(*this);
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setProperty("keyboardPart", true);
    setFocusProxy(m_onward);
    m_heading->setObjectName(QStringLiteral("pathHeading"));
    m_heading->setWordWrap(true);
    m_grid->setSpacing(8);
    m_ways->setSpacing(8);
    m_ways->insertStretch(m_ways->indexOf(m_home));
    auto* content = new QWidget;
    content->setObjectName(QStringLiteral("homeContent"));
    auto* column = new QVBoxLayout(content);
    column->setSpacing(14);
    column->addWidget(m_heading);
    column->addLayout(m_grid, 1);
    column->addLayout(m_ways);
    setWidget(content);
    addTakeaways();

    connect(m_onward, &QToolButton::clicked, this, [this] {
        m_shell.actions.action(&m_paths.endedPath() == &firstHour() ? "path.second" : "practice").trigger();
    });
    connect(m_retry, &QToolButton::clicked, this, [this] { m_paths.retryMissed(m_paths.endedPath()); });
    connect(m_challenge, &QToolButton::clicked, this,
            [this] { m_shell.documents.open(challengeAfter(m_paths.endedPath()).path); });
    connect(m_real, &QToolButton::clicked, &shell.actions.action("help.real"), &QAction::trigger);
    connect(m_home, &QToolButton::clicked, &shell.actions.action("home"), &QAction::trigger);
    connect(m_again, &QToolButton::clicked, this, [this] {
        StudyRecord::notePlace(m_paths.endedPath(), {});
        m_paths.open(m_paths.endedPath(), {});
    });
    connect(&shell, &Shell::refreshed, this, &PathEndPage::refresh);
}

FrameButton* PathEndPage::addWay(const char* name) {
    auto* button = new FrameButton;
    button->setObjectName(QLatin1String(name));
    m_ways->addWidget(button);
    return button;
}

void PathEndPage::addTakeaways() {
    for (std::size_t stop = 0; stop < std::max(firstHour().stops().size(), secondHour().stops().size()); ++stop) {
        HomeCard* card = m_takeaways.emplace_back(new HomeCard(m_shell.bench.appearance));
        card->setParent(widget());
        card->setObjectName(QStringLiteral("takeaway%1").arg(stop + 1));
        connect(card, &QAbstractButton::clicked, this, [this, stop] { m_paths.open(m_paths.endedPath(), {stop}); });
    }
}

void PathEndPage::refresh() {
    if (!m_shell.mode.layout().pathEnd) return;
    const Plan& path = m_paths.endedPath();
    const std::vector<const CourseLesson*> stops = path.stops();
    arrange(static_cast<int>(stops.size()));
    m_heading->setText(&path == &firstHour() ? tr("That was the first hour. Here is what to remember.")
                                             : tr("That was the second hour. Here is what to remember."));
    for (std::size_t i = 0; i < m_takeaways.size(); ++i) {
        m_takeaways[i]->setVisible(i < stops.size());
        if (i < stops.size()) m_takeaways[i]->setTexts(courseText(stops[i]->idea), lessonText(stops[i]->title));
    }
    // The stored answers are those of one student, and say nothing about a class.
    showWays(m_shell.mode.state().isPresenting() ? 0 : StudyRecord::wrongOn(path).size());
}

void PathEndPage::showWays(std::size_t missed) {
    const bool isFirst = &m_paths.endedPath() == &firstHour();
    m_onward->setText(isFirst ? tr("Second hour (about %1 minutes)").arg(secondHour().minutes)
                              : tr("Practice: ten new problems"));
    m_retry->setText(tr("Retry missed questions (%1)").arg(missed));
    m_retry->setVisible(missed > 0);
    m_challenge->setText(tr("Try a challenge"));
    m_real->setText(m_shell.actions.action("help.real").text());
    m_real->setVisible(!isFirst);
    m_home->setText(m_shell.actions.action("home").text());
    m_again->setText(tr("Start again"));
}

void PathEndPage::arrange(int stops) {
    const WindowLayout& window = m_shell.mode.layout();
    const int em = window.isPresenting() ? window.panelTextPixels * 4 / 5 : window.textPixels;
    const QString sheet =
        QStringLiteral("* { font-size: %1px; } QLabel#pathHeading { font-size: %2px; font-weight: 800; }")
            .arg(em)
            .arg(window.isPhone ? em * 3 / 2 : em * 2);
    if (sheet != styleSheet()) setStyleSheet(sheet);
    widget()->layout()->setContentsMargins(window.isPhone ? QMargins(10, 10, 10, 16) : QMargins(36, 22, 36, 26));
    const bool isNarrow = window.isUpright || window.isPhone;
    m_ways->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    const QSize cells = isNarrow ? QSize(1, stops) : QSize(2, (stops + 1) / 2);
    if (std::exchange(m_cells, cells) == cells) return;
    for (int i = 0; i < stops; ++i)
        m_grid->addWidget(m_takeaways[static_cast<std::size_t>(i)], i % cells.height(), i / cells.height());
    m_grid->setColumnStretch(0, 1);
    m_grid->setColumnStretch(1, cells.width() - 1);
}

}  // namespace zab
