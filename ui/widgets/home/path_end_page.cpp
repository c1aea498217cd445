// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/home/path_end_page.h"

#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/controls/for_class.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/home/home_card.h"
#include "ui/widgets/home/next_step.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/questions/study_path.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/event_text.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QLabel>

namespace zab {
namespace {

/// After an hour, its goal needs what that hour has taught. After a round, it is about the weakest skill.
const CourseChallenge& challengeAfter(const Plan* path, const Course* round) {
    std::vector<Skill> skills;
    for (const CourseStop& stop : path || !round ? std::vector<CourseStop>() : round->stops)
        if (const auto* task = std::get_if<ProblemStop>(&stop)) skills.push_back(task->exercise.skill);
    if (skills.empty()) return challengeFor(path == &secondHour() ? Skill::CatchingUp : Skill::Read);
    return challengeFor(std::ranges::min(skills, {}, [](Skill one) { return levelOf(one).casesInARow; }));
}

QString changeText(int casesBefore, const SkillLevel& now) {
    if (now.isMastered())
        return casesBefore == now.cases ? PathEndPage::tr("Still mastered") : PathEndPage::tr("Mastered in this round");
    if (now.isMissed())
        return PathEndPage::tr("Missed. Solve all %1 kinds of problem in a row to master it.").arg(now.cases);
    return PathEndPage::tr("Kinds of problem solved in a row: %1 of %2 (before: %3)")
        .arg(now.casesInARow)
        .arg(now.cases)
        .arg(casesBefore);
}

}  // namespace

PathEndPage::PathEndPage(Shell& shell)
    : m_shell(shell),
      m_paths(shell.part<StudyPath>()),
      m_heading(new QLabel),
      m_grid(new QGridLayout),
      m_ways(new QHBoxLayout),
      m_onward(addWay("path.onward")->asPrimary()),
      m_interview(addWay("path.interview")),
      m_practice(addWay("path.practice")),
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

    connect(m_onward, &QToolButton::clicked, this,
            [this] { m_shell.actions.action(nextStepOf(m_shell.part<LessonMenus>()).action).trigger(); });
    connect(m_practice, &QToolButton::clicked, &shell.actions.action("practice"), &QAction::trigger);
    connect(m_challenge, &QToolButton::clicked, this, [this] {
        m_shell.documents.open(challengeAfter(m_paths.endedPath(), m_shell.part<CourseLead>().kept()).path);
    });
    connect(m_interview, &QToolButton::clicked, &shell.actions.action("guide.interview"), &QAction::trigger);
    connect(m_real, &QToolButton::clicked, &shell.actions.action("help.real"), &QAction::trigger);
    connect(m_home, &QToolButton::clicked, &shell.actions.action("home"), &QAction::trigger);
    connect(m_again, &QToolButton::clicked, this, [this] {
        StudyRecord::notePlace(*m_paths.endedPath(), {});
        m_paths.open(*m_paths.endedPath(), {});
    });
    connect(&shell, &Shell::refreshed, this, &PathEndPage::refresh);
}

FrameButton* PathEndPage::addWay(const char* name) {
    auto* button = new FrameButton;
    button->setObjectName(QLatin1String(name));
    m_ways->addWidget(button);
    return button;
}

void PathEndPage::refresh() {
    if (!m_shell.mode.layout().pathEnd) return;
    m_cards.clear();
    if (const Plan* path = m_paths.endedPath()) listStops(*path);
    else if (const Course* round = m_shell.part<CourseLead>().kept()) listRound(*round);
    for (std::size_t i = m_takeaways.size(); i < m_cards.size(); ++i) {
        HomeCard* card = m_takeaways.emplace_back(new HomeCard(m_shell.bench.appearance));
        card->setParent(widget());
        card->setObjectName(QStringLiteral("takeaway%1").arg(i + 1));
        // Opening it refreshes the list, so the card is copied first.
        connect(card, &QAbstractButton::clicked, this, [this, i] { Card(m_cards.at(i)).open(); });
    }
    arrange(static_cast<int>(m_cards.size()));
    for (std::size_t i = 0; i < m_takeaways.size(); ++i) {
        m_takeaways[i]->setVisible(i < m_cards.size());
        if (i < m_cards.size()) m_takeaways[i]->setTexts(m_cards[i].title, m_cards[i].line);
    }
    showWays();
}

void PathEndPage::listStops(const Plan& path) {
    m_heading->setText(&path == &firstHour() ? tr("That was the first hour. Here is what to remember.")
                                             : tr("That was the second hour. Here is what to remember."));
    for (const CourseLesson* stop : path.stops())
        m_cards.push_back({courseText(stop->idea), lessonText(stop->title),
                           [this, &path, index = m_cards.size()] { m_paths.open(path, {index}); }});
}

void PathEndPage::listRound(const Course& round) {
    const auto opener = [this](const std::string& id) { return [this, id] { m_shell.actions.action(id).trigger(); }; };
    int right = 0;
    std::map<Skill, int> casesBefore;
    for (const CourseStop& stop : round.stops) {
        const auto* task = std::get_if<ProblemStop>(&stop);
        if (!task || !task->problem) continue;
        right += StudyRecord::isSolved(task->problem->name) ? 1 : 0;
        casesBefore.try_emplace(task->exercise.skill, task->casesBefore);
    }
    for (const auto& [skill, before] : casesBefore)
        m_cards.push_back(
            {levelText(skill), changeText(before, levelOf(skill)), opener("problem." + std::string(skillId(skill)))});
    for (const CourseStop& stop : round.stops) {
        if (!std::holds_alternative<StudyRecord::Item>(stop)) continue;
        const auto [lesson, question] = std::get<StudyRecord::Item>(stop);
        const bool isRight = StudyRecord::resultOf(question->text) == StudyRecord::Result::Right;
        right += isRight ? 1 : 0;
        m_cards.push_back(
            {lessonText(lesson->title),
             isRight ? tr("You got its question right this time") : tr("Its question comes back in your next review"),
             opener(LessonMenus::actionOf(*lesson))});
    }
    QStringList heading{tr("You got %1 of %2 right on the first try.").arg(right).arg(round.stops.size())};
    if (!stepOfReview()) heading << tr("Nothing else is due today.");
    m_heading->setText(paragraphText(heading));
}

void PathEndPage::showWays() {
    const Plan* path = m_paths.endedPath();
    const NextStep next = nextStepOf(m_shell.part<LessonMenus>());
    m_onward->setText(next.title);
    m_onward->setToolTip(next.line);
    m_practice->setText(tr("Practice: ten new problems"));
    m_practice->setVisible(next.action != "practice");
    m_challenge->setVisible(next.action != "challenge.continue");
    m_challenge->setText(tr("Try a challenge"));
    m_interview->setText(m_shell.actions.action("guide.interview").text());
    m_interview->setVisible(path == &secondHour());
    m_real->setText(m_shell.actions.action("help.real").text());
    m_real->setVisible(path == &secondHour());
    m_home->setText(m_shell.actions.action("home").text());
    m_again->setText(tr("Start again"));
    m_again->setVisible(path != nullptr);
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
    const QSize cells(isNarrow ? 1 : 2, stops);
    if (std::exchange(m_cells, cells) == cells) return;
    constexpr int kLeastRows = 5;  // The few cards of a short round must not fill the page.
    const int rows = (stops + cells.width() - 1) / cells.width();
    for (int row = 0; row < std::max(kLeastRows, m_grid->rowCount()); ++row)
        m_grid->setRowStretch(row, row < std::max(rows, kLeastRows) ? 1 : 0);
    for (int i = 0; i < stops; ++i) m_grid->addWidget(m_takeaways[static_cast<std::size_t>(i)], i % rows, i / rows);
    m_grid->setColumnStretch(0, 1);
    m_grid->setColumnStretch(1, cells.width() - 1);
}

}  // namespace zab
