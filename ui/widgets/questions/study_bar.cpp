// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/study_bar.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/questions/study_mode.h"

#include <QLabel>
#include <QToolButton>

namespace zab {

StudyBar::StudyBar(const Workbench& bench, StudyMode& study, QAction& map) : m_bench(bench), m_study(study), m_map(map), m_text(new QLabel) {
    constexpr std::size_t kMostOffers = 3;
    m_text->setTextFormat(Qt::PlainText);
    m_text->setWordWrap(true);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* row = new QHBoxLayout;
    row->addWidget(m_text, 1);
    for (std::size_t i = 0; i < kMostOffers; ++i) {
        QToolButton* button = m_buttons.emplace_back(new QToolButton);
        button->setObjectName(QStringLiteral("studyOffer%1").arg(i + 1));
        button->setProperty("plain", i > 0);
        row->addWidget(button);
        connect(button, &QToolButton::clicked, this, [this, i] { std::function(m_deeds.at(i))(); });  // a copy: it changes the offers
    }
    column()->setContentsMargins(10, 4, 6, 4);
    column()->addLayout(row);
    connect(&bench.client, &LabClient::asked, this, [this] {
        if (m_greeting != Greeting::Undecided) m_greeting = m_greeting == Greeting::Stranger ? Greeting::Undecided : Greeting::None;
    });
    connect(&bench.feed, &TraceFeed::progressChanged, this, &StudyBar::refresh);
    connect(&study, &StudyMode::changed, this, &StudyBar::refresh);

    connect(&bench.appearance, &Appearance::themeChanged, this, &StudyBar::refresh);
    connect(&bench.appearance, &Appearance::languageChanged, this, &StudyBar::refresh);
    hide();
}

void StudyBar::greet(bool firstStart) {
    if (m_study.isAlone() || firstStart) m_greeting = m_study.isAlone() ? Greeting::Student : Greeting::Stranger;
    refresh();
}

void StudyBar::endGreeting() {
    m_greeting = Greeting::None;
    refresh();
}

void StudyBar::offer(const QString& words, std::function<void()> deed) {
    m_buttons.at(m_deeds.size())->setText(words);
    m_deeds.push_back(std::move(deed));
}

void StudyBar::offerWayOn(bool repeats) {
    auto due = StudyRecord::wrong(StudyRecord::nextLesson() && !repeats ? QDate::currentDate() : QDate());
    const std::optional<Asking>& asking = m_bench.feed.progress().asking;
    if (repeats && asking) std::stable_partition(due.begin(), due.end(), [&](const auto& item) { return item.question->text != asking->question->text; });  // its answer stands there
    if (!due.empty())
        offer(tr("Once more: a question of lesson %1").arg(due.front().lesson->number), [this, item = due.front()] { m_study.study(*item.lesson, item.question); });
    if (const CourseLesson* next = StudyRecord::nextLesson()) {
        const auto& script = m_bench.feed.progress().branch.script;
        const CourseLesson* open = script ? courseLessonOf(script->file) : nullptr;
        offer((open && next->number <= open->number ? tr("Back to lesson %1") : tr("On to lesson %1")).arg(next->number), [this, next] { m_study.study(*next); });
    }
    offer(tr("My progress"), [this] { m_map.trigger(); });
}

void StudyBar::refresh() {
    const Progress& progress = m_bench.feed.progress();
    const bool atEnd = m_study.isAlone() && progress.branch.tells && progress.beat == progress.beats;
    const CourseLesson* ended = atEnd && progress.branch.id == BranchInfo::kLesson ? courseLessonOf(progress.branch.script->file) : nullptr;
    m_deeds.clear();
    if (m_greeting == Greeting::Undecided && (m_study.isAlone() || m_bench.appearance.projector())) m_greeting = Greeting::None;
    if (m_greeting == Greeting::Stranger) {
        m_text->setText(tr("New to ZooKeeper? %1 short lessons ask you what will happen, and then show it.").arg(courseLessons().size()));
        offer(tr("Start with lesson 1"), [this] { m_study.study(courseLessons().front()); });
        offer(tr("No, thanks"), [this] { endGreeting(); });
    } else if (m_greeting == Greeting::Undecided && progress.asking && progress.asking->stage == Asking::Stage::Open) {
        m_text->setText(tr("No class in front of you? Questions can wait for your answer, and give hints."));
        offer(m_study.on->text(), [this] { m_study.on->setChecked(true); });
        offer(tr("No, thanks"), [this] { endGreeting(); });
    } else if (m_greeting == Greeting::Student) {
        m_text->setText(tr("Welcome back."));
        offerWayOn();
    } else if (ended) {
        m_text->setText(tr("%1 You have %2 of %3 right.").arg(courseText(ended->idea)).arg(StudyRecord::count(*ended, StudyRecord::Result::Right)).arg(ended->questions.size()));
        offerWayOn();
    } else if (m_study.hasRepeated()) {
        m_text->setText(tr("Questions that you still have wrong: %1").arg(StudyRecord::wrong().size()));
        offerWayOn(true);
    }
    for (std::size_t i = 0; i < m_buttons.size(); ++i) m_buttons[i]->setVisible(i < m_deeds.size());
    setVisible(!m_deeds.empty() && !m_bench.appearance.projector());
}

}  // namespace zab
