// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/home/home_page.h"

#include "engine/runs/document/sandbox.h"
#include "ui/features/course/skills.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/home/home_card.h"
#include "ui/widgets/home/live_picture.h"
#include "ui/widgets/home/next_step.h"
#include "ui/widgets/questions/lesson_menus.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QMenu>

#include <QLabel>
#include <algorithm>

namespace zab {
namespace {

QLabel* homeLabel(const char* name, QLabel* label = new QLabel) {
    label->setObjectName(QLatin1String(name));
    return label;
}

/// A question that was asked in the sandbox is a branch with the same title, but one with captions.
bool isSandbox(const BranchInfo& branch) {
    return branch.script && branch.script->title == kSandboxTitle && !branch.tells;
}

bool hasPracticed() {
    return std::ranges::any_of(allSkills(), [](Skill one) { return !StudyRecord::historyOf(one).all().empty(); });
}

void showSkills(HomeCard& card, const QString& title, const QString& line, const std::vector<Skill>& skills) {
    const auto mastered = std::ranges::count_if(skills, [](Skill one) { return levelOf(one).isMastered(); });
    const QString count = HomePage::tr("Mastered: %1 of %2").arg(mastered).arg(skills.size());
    card.setTexts(title, skills.empty() ? line : (line + u'\n' + count).trimmed());
    card.setToolTip(skills.empty() ? QString()
                                   : HomePage::tr("Skills mastered: %1 of %2").arg(mastered).arg(skills.size()));
    card.setAccessibleName((title + u'\n' + card.toolTip()).trimmed());
}

}  // namespace

HomePage::HomePage(Shell& shell)
    : m_shell(shell),
      m_lessons(shell.part<LessonMenus>()),
      m_picture(new LivePicture(shell.bench.appearance)),
      m_motto(homeLabel("soft")),
      m_sandboxTitle(homeLabel("homeHeading")),
      m_status(homeLabel("homeStatus")),
      m_lessonsTitle(homeLabel("homeHeading")),
      m_done(new FrameButton),
      m_resume(new FrameButton),
      m_search(new FrameButton),
      m_recent(new FrameButton),
      m_challenges(new FrameButton),
      m_start(new FrameButton),
      m_sections(new FrameButton),
      m_interview(new FrameButton),
      m_studies(new QCheckBox),
      m_topicGrid(new QGridLayout) {
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setFocusPolicy(Qt::ClickFocus);
    setProperty("keyboardPart", true);
    auto* content = new QWidget;
    content->setObjectName(QStringLiteral("homeContent"));
    auto* top = new QHBoxLayout;
    m_stackedUpright = top;
    top->setSpacing(16);
    top->addWidget(makeSandbox(), 3);
    top->addLayout(makeWays(), 2);
    auto* column = new QVBoxLayout(content);
    column->setSpacing(14);
    column->addLayout(makeHead());
    column->addLayout(top, 7);
    column->addLayout(makeLessonsHead());
    column->addLayout(m_topicGrid, 4);
    setWidget(content);
    makeTopics();

    connect(m_picture, &LivePicture::powerClicked, this, &HomePage::togglePower);
    connect(&shell.bench.feed, &TraceFeed::batchArrived, this, &HomePage::rememberSandbox);
    connect(&shell.documents, &Documents::replaced, this, [this] { m_sandboxView = nullptr; });
    connect(m_picture, &LivePicture::changed, this, [this] {
        if (const QString status = m_picture->status(); status != m_status->text()) {
            m_status->setText(status);
            m_shell.messages.announce(status);
        }
    });
    connect(&shell, &Shell::refreshed, this, &HomePage::refresh);
    connect(&m_lessons, &LessonMenus::finishedChanged, this, &HomePage::refresh);
}

QLayout* HomePage::makeHead() {
    QLabel* name = homeLabel("homeName", new QLabel(QStringLiteral("ZabLab")));
    m_motto->setWordWrap(true);
    m_resume->setObjectName(QStringLiteral("resume"));
    m_search->withWidth(20)->setObjectName(QStringLiteral("homeSearch"));
    connect(m_resume, &QToolButton::clicked, this, [this] { m_shell.mode.set(&WindowState::isHome, false); });
    connect(m_search, &QToolButton::clicked, &m_shell.actions.action("search"), &QAction::trigger);
    auto* row = new QHBoxLayout;
    auto* first = new QHBoxLayout;
    first->addWidget(name);
    first->addWidget(m_menus = new FrameButton(m_shell.actions.action("menus")));
    m_menus->setMenu(&m_shell.actions.menu("bar"));
    row->addLayout(first);
    row->addWidget(m_motto, 1);
    row->addWidget(m_resume);
    row->addWidget(m_search);
    m_stackedOnPhones.push_back(row);
    return row;
}

QWidget* HomePage::makeSandbox() {
    auto* card = new QFrame;
    card->setObjectName(QStringLiteral("surface"));
    m_status->setWordWrap(true);
    m_status->setAlignment(Qt::AlignTop);
    m_status->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(new FrameButton(m_shell.actions.action("sandbox.open")));
    buttons->addWidget(new FrameButton(m_shell.actions.action("sandbox.traffic")));
    buttons->addStretch();
    auto* words = new QVBoxLayout;
    words->addWidget(m_sandboxTitle);
    words->addWidget(m_status, 1);
    words->addLayout(buttons);
    auto* row = new QHBoxLayout(card);
    row->setContentsMargins(26, 22, 20, 22);
    row->setSpacing(14);
    row->addLayout(words, 4);
    row->addWidget(m_picture, 7);
    m_stackedOnPhones.push_back(row);
    return card;
}

HomeCard* HomePage::cardFor(const char* actionId) {
    auto* card = new HomeCard(m_shell.bench.appearance);
    card->setObjectName(QLatin1String(actionId));
    connect(card, &QAbstractButton::clicked, &m_shell.actions.action(actionId), &QAction::trigger);
    return card;
}

QLayout* HomePage::makeWays() {
    auto* column = new QVBoxLayout;
    m_ways = column;
    column->setSpacing(8);
    column->addWidget(m_path = new HomeCard(m_shell.bench.appearance));
    m_path->setObjectName(QStringLiteral("path"));
    connect(m_path, &QAbstractButton::clicked, this,
            [this] { m_shell.actions.action(nextStepOf(m_lessons).action).trigger(); });
    m_path->setPrimary(true);
    // The cards stay where they are, whatever the user has looked at.
    const auto addCard = [this, column](const char* id, FrameButton* button, const char* buttonId) {
        HomeCard* card = cardFor(id);
        column->addWidget(card);
        (new QHBoxLayout(card))->addWidget(button, 0, Qt::AlignRight | Qt::AlignTop);
        button->setObjectName(QLatin1String(buttonId));
        return card;
    };
    m_tour = addCard("lesson.0", m_start, "start");
    m_note = addCard("guide.note", m_sections, "sections");
    m_practice = addCard("practice", m_challenges, "challenge.continue");
    m_guide = addCard("faq", m_interview, "guide.interview");
    m_sections->setMenu(&m_shell.actions.menu("guide.teach"));
    for (const auto& [button, id] :
         {std::pair(m_start, "path"), {m_challenges, "challenge.continue"}, {m_interview, "guide.interview"}})
        connect(button, &QToolButton::clicked, &m_shell.actions.action(id), &QAction::trigger);
    column->addWidget(m_open = cardFor("file.open"));
    m_recent->setObjectName(QStringLiteral("recent"));
    m_recent->setMenu(&m_shell.actions.menu("file.recent"));
    (new QHBoxLayout(m_open))->addWidget(m_recent, 0, Qt::AlignRight | Qt::AlignTop);
    return column;
}

QLayout* HomePage::makeLessonsHead() {
    m_done->setObjectName(QStringLiteral("done"));
    connect(m_done, &QToolButton::clicked, &m_shell.actions.action("study.progress"), &QAction::trigger);
    connect(m_studies, &QCheckBox::clicked, &m_shell.actions.action("study"), &QAction::trigger);
    auto* row = new QHBoxLayout;
    row->addWidget(m_lessonsTitle);
    row->addWidget(m_done);
    row->addStretch();
    auto* lists = new QHBoxLayout;
    for (const char* menu : {"plans", "problems", "scenarios"}) {
        auto* list = new FrameButton(*m_shell.actions.menu(menu).menuAction());
        list->setObjectName(QLatin1String(menu));
        list->setPopupMode(QToolButton::InstantPopup);
        lists->addWidget(list);
    }
    lists->addWidget(m_studies);
    lists->addStretch();
    m_stackedOnPhones.insert(m_stackedOnPhones.end(), {row, lists});
    m_lessonsHead = new QHBoxLayout;
    m_lessonsHead->addLayout(row, 1);
    m_lessonsHead->addLayout(lists);
    return m_lessonsHead;
}

void HomePage::makeTopics() {
    constexpr std::pair<const char*, Ink> kPictures[] = {
        {"vote", Ink::Looking},    {"queue", Ink::Following}, {"restart", Ink::Down}, {"tree", Ink::Observing},
        {"client", Ink::OnClient}, {"key", Ink::Leading},     {"crown", Ink::Sync},
    };
    m_topicGrid->setSpacing(14);
    for (int topic = 0; topic < std::ssize(courseTopics()); ++topic) {
        HomeCard* card = m_topics.emplace_back(new HomeCard(m_shell.bench.appearance));
        const auto& [icon, ink] = kPictures[topic % std::ssize(kPictures)];
        card->setObjectName(QStringLiteral("topic%1").arg(topic + 1));
        card->setPicture(QLatin1String(icon), ink);
        connect(card, &QAbstractButton::clicked, this, [this, card, topic] {
            m_shell.actions.menu(LessonMenus::menuOfTopic(topic))
                .popup(card->mapToGlobal(QPoint(0, card->height() / 3)));
        });
    }
    arrange();
}

void HomePage::arrange() {
    const int em = m_shell.mode.layout().textPixels * 15 / 14;
    const QString sheet =
        QStringLiteral(
            "* { font-size: %1px; } QLabel#homeName { font-size: %2px; font-weight: 800; }"
            "QLabel#homeHeading { font-size: %3px; font-weight: 700; } QLabel#homeStatus { font-size: %4px; }"
            "zab--FrameButton#homeSearch { font-weight: 400; }")
            .arg(em)
            .arg(em * 2)
            .arg(em * 8 / 5)
            .arg(em * 6 / 5);
    if (sheet != styleSheet()) setStyleSheet(sheet);
    const int all = static_cast<int>(m_topics.size());
    stack(em);
    int columns = m_shell.mode.state().size.width() >= all * 11 * em ? all : (all + 1) / 2;
    if (m_shell.mode.layout().isPhone) columns = 2;
    if (std::exchange(m_columns, columns) == columns) return;
    for (HomeCard* card : m_topics) m_topicGrid->removeWidget(card);
    for (int i = 0; i < all; ++i) {
        m_topicGrid->addWidget(m_topics[static_cast<std::size_t>(i)], i / columns, i % columns);
        m_topicGrid->setColumnStretch(i, i < columns ? 1 : 0);
    }
}

void HomePage::stack(int em) {
    const WindowLayout& window = m_shell.mode.layout();
    const auto direction = [](bool stacks) { return stacks ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight; };
    constexpr int kEmsForTwoColumns = 60, kEmsForLessonsHead = 72;
    const bool isStacked =
        window.isUpright || window.isSmall || m_shell.mode.state().size.width() < kEmsForTwoColumns * em;
    m_stackedUpright->setDirection(direction(isStacked));
    m_lessonsHead->setDirection(direction(isStacked || m_shell.mode.state().size.width() < kEmsForLessonsHead * em));
    for (QBoxLayout* row : m_stackedOnPhones) row->setDirection(direction(window.isSmall));
    m_menus->setVisible(window.isSmall);
    widget()->layout()->setContentsMargins(window.isSmall ? QMargins(10, 10, 10, 16) : QMargins(36, 18, 36, 18));
    m_picture->setMinimumHeight(isStacked ? 15 * em : 0);
    // A column of wrapped texts gives no room to a widget that ignores its height, whatever its minimum is.
    for (QWidget* part : std::initializer_list<QWidget*>{m_picture, m_status})
        part->setSizePolicy(QSizePolicy::Ignored, isStacked ? QSizePolicy::Preferred : QSizePolicy::Ignored);
    m_picture->parentWidget()->setMinimumHeight(isStacked && !window.isSmall ? 19 * em : 0);
    // A newcomer must not have to scroll past the sandbox to find the start.
    auto* holder = isStacked ? static_cast<QBoxLayout*>(widget()->layout()) : m_ways;
    if (holder->indexOf(m_path) < 0) {
        (holder == m_ways ? widget()->layout() : m_ways)->removeWidget(m_path);
        holder->insertWidget(holder == m_ways ? 0 : 1, m_path);
    }
    m_status->setMinimumHeight(window.isPhone ? 8 * em : 3 * em);
}

void HomePage::refresh() {
    if (!m_shell.mode.layout().home) return;
    arrange();
    m_motto->setText(tr("ZooKeeper is a service that helps programs agree, even when computers crash."));
    m_search->setText(tr("Search lessons and questions"));
    const int room = width() / (m_shell.mode.layout().isSmall ? 2 : 6);
    const QString title = m_resume->fontMetrics().elidedText(m_shell.documents.title(), Qt::ElideRight, room);
    m_resume->setText(tr("Back to “%1”").arg(title).replace(QLatin1Char('&'), QLatin1String("&&")));
    m_resume->setVisible(!m_shell.documents.isUnused());
    m_sandboxTitle->setText(tr("Sandbox"));
    m_picture->showSandbox(sandbox() ? m_sandboxView : nullptr);
    m_status->setText(m_picture->status());
    const NextStep next = nextStepOf(m_lessons);
    m_path->setTexts(next.title, next.line);
    m_tour->setTexts(m_shell.actions.action("lesson.0").text(), tr("If you know ZooKeeper: ZabLab in five minutes"));
    // A newcomer who has looked at something else first must still find the start.
    m_start->setText(m_shell.actions.action("path").text());
    m_start->setVisible(!StudyRecord::place(firstHour()) && next.action != "path");
    const int won = StudyRecord::challengesWon();
    m_challenges->setText(won == 0 ? tr("Challenges")
                                   : tr("Challenges: %1 of %2 won").arg(won).arg(courseChallenges().size()));
    m_challenges->setToolTip(tr("Here is an ensemble. Can you break it?"));
    if (hasPracticed()) showSkills(*m_practice, tr("Practice"), {}, allSkills());
    else showSkills(*m_practice, tr("Practice"), tr("Ten new problems, graded by the simulator"), {});
    m_guide->setTexts(tr("Study guide"), tr("Check a note, or an interview answer"));
    m_interview->setText(tr("Interview"));
    m_interview->setToolTip(m_shell.actions.action("guide.interview").toolTip());
    m_note->setTexts(tr("Teach the note"),
                     tr("%1 claims about ZooKeeper, each checked in a run").arg(guideClaims().size()));
    m_note->setToolTip(m_shell.actions.action("guide.note").toolTip());
    m_sections->setText(tr("Sections"));
    m_open->setTexts(tr("Open a file"), tr("A lecture, server logs, or a zoo.cfg"));
    m_recent->setText(tr("Recent files"));
    m_recent->setVisible(!m_shell.documents.recentFiles().isEmpty());
    showLessons();
}

void HomePage::showLessons() {
    const auto doneText = [this](const std::function<bool(const CourseLesson&)>& counts) {
        const auto all = static_cast<int>(std::ranges::count_if(courseLessons(), counts));
        const auto done = std::ranges::count_if(
            courseLessons(), [&](const CourseLesson& l) { return counts(l) && m_lessons.isFinished(l); });
        return done == 0 ? tr("%1 lessons").arg(all) : tr("%1 of %2 seen").arg(done).arg(all);
    };
    const bool hasBegun =
        std::ranges::any_of(courseLessons(), [this](const CourseLesson& l) { return m_lessons.isFinished(l); });
    m_lessonsTitle->setText(tr("Lessons"));
    m_done->setText(doneText([](const CourseLesson&) { return true; }));
    m_done->setToolTip(m_shell.actions.action("study.progress").toolTip());
    m_done->setVisible(hasBegun);
    const QAction& study = m_shell.actions.action("study");
    m_studies->setText(study.text());
    m_studies->setToolTip(study.toolTip());
    m_studies->setChecked(study.isChecked());
    for (int topic = 0; HomeCard* card : m_topics) {
        std::vector<Skill> skills = hasPracticed() ? allSkills() : std::vector<Skill>();
        std::erase_if(skills, [topic](Skill one) { return topicOf(one) != topic; });
        QString line = doneText([topic](const CourseLesson& l) { return l.topic == topic; });
        const auto isItsStory = [topic](const CourseLesson& one) { return one.topic == topic && !isOpeningStory(one); };
        if (std::ranges::any_of(courseStories(), isItsStory)) line = tr("%1, 1 story").arg(line);
        showSkills(*card, courseText(courseTopics()[static_cast<std::size_t>(topic++)]), line, skills);
    }
}

void HomePage::rememberSandbox() {
    const BranchInfo& shown = m_shell.progress().branch;
    if (!isSandbox(shown) || m_shell.bench.feed.view()->servers.empty()) return;
    m_sandboxView = m_shell.bench.feed.view();
    m_sandboxId = shown.id;
}

// Opening a lesson can give the sandbox another id, and then it is the newest one.
const BranchInfo* HomePage::sandbox() const {
    const BranchInfo* found = nullptr;
    for (const BranchInfo& branch : m_shell.progress().branches)
        if (m_sandboxView && isSandbox(branch) && (!found || found->id != m_sandboxId)) found = &branch;
    return found;
}

void HomePage::togglePower(ServerId server) {
    const bool runs = isRunning(*serverIn(m_picture->view(), server));
    openSandbox();
    m_shell.bench.client.execute(runs ? Command(powerOff(server)) : Command(StartServers{{server}}));
}

void HomePage::playTraffic() {
    const bool isOn = sandbox() && m_sandboxView->traffic.isOn;
    openSandbox();
    m_shell.mode.set(&WindowState::chosenView, {});
    m_shell.mode.set(&WindowState::heldView, {});
    if (!isOn) {
        m_shell.bench.client.execute(SetTraffic{true});
        // The clients first open their sessions and create their znodes, which is not what this button promises.
        m_shell.bench.client.runAtOnce(std::get<Statement>(parseLine("run 4s", m_shell.bench.client.scenario())));
    }
    m_shell.bench.client.play();
}

void HomePage::openSandbox() {
    if (const BranchInfo* earlier = sandbox()) return m_shell.documents.show(BranchInfo(*earlier));
    Script setUp = m_picture->takeEnsemble();
    const std::vector<Statement> onHome(setUp.statements.begin() + 2, setUp.statements.end());
    setUp.statements.resize(2);
    m_shell.documents.dropUnusedTour();
    m_shell.documents.openBeside(std::move(setUp));
    LabClient& client = m_shell.bench.client;
    client.playScript();
    client.post(MarkStart{});
    for (const Statement& statement : onHome) {  // each click there can be undone here
        client.runAtOnce(statement);
        client.endAction();
    }
}

}  // namespace zab
