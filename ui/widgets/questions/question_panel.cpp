// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/question_panel.h"

#include "ui/bridge/trace_feed.h"
#include "ui/course/poll.h"
#include "ui/text/engine_text.h"
#include "ui/text/milestone_words.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/questions/hand_count.h"
#include "ui/widgets/questions/option_tile.h"
#include "ui/widgets/questions/question_actions.h"
#include "ui/widgets/questions/study_mode.h"

#include <QLabel>
#include <QSpinBox>
#include <QToolButton>

namespace zab {
namespace {

constexpr int kTileGap = 8;

QString beliefWords(const Question::Choice& choice) { return choice.belief.empty() ? QString() : QuestionPanel::tr("Myth: %1").arg(lessonText(choice.belief)); }

}  // namespace

QuestionPanel::QuestionPanel(const Workbench& bench, Poll& poll, QuestionActions& actions, StudyMode& study, NarrationStrip& narration, QWidget& stage)
    : m_bench(bench), m_poll(poll), m_actions(actions), m_study(study), m_narration(narration), m_hint(new QLabel), m_story(new QLabel), m_buttons(new QWidget) {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_hint->setObjectName(QStringLiteral("hint"));
    m_story->setObjectName(QStringLiteral("story"));
    for (QLabel* label : {m_hint, m_story}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    auto* row = new QHBoxLayout;
    row->setSpacing(kTileGap);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 2, 0, 4);
    column->addWidget(m_hint);
    column->addWidget(m_story);
    column->addLayout(row);
    std::vector<QSpinBox*> fields;
    for (std::size_t i = 0; i < Poll::kMostOptions; ++i) {
        OptionTile* tile = m_tiles.emplace_back(new OptionTile(bench.appearance, static_cast<int>(i) + 1));
        row->addWidget(tile, 1);
        fields.push_back(tile->hands);
        connect(tile, &OptionTile::clicked, actions.votes[static_cast<int>(i)], &QAction::trigger);
        connect(tile->tryIt, &QToolButton::clicked, this, [this, i] { m_actions.tryOption(i); });
    }
    makeButtons();
    narration.addQuestion(this, m_buttons);
    m_count = new HandCount(poll, *stage.window(), stage, std::move(fields));
    connect(m_count, &HandCount::countingChanged, this, &QuestionPanel::refresh);
    connect(&poll, &Poll::changed, this, [this] {
        m_tellsStory = m_tellsStory && m_poll.isRevealed() && !m_poll.isAtQuestion() && !m_poll.isOnItsWay();
        refresh();
    });
    connect(&actions, &QuestionActions::chosen, this, &QuestionPanel::announceChoice, Qt::QueuedConnection);
    connect(&study, &StudyMode::changed, this, &QuestionPanel::refresh);
    connect(&bench.appearance, &Appearance::themeChanged, this, &QuestionPanel::refresh);
    connect(&bench.appearance, &Appearance::languageChanged, this, &QuestionPanel::refresh);
    refresh();
}

/// Each is seen while it can be used.
void QuestionPanel::makeButtons() {
    auto* row = new QHBoxLayout(m_buttons);
    row->setContentsMargins({});
    for (QAction* action : {m_study.hint, m_actions.why, m_study.goOn}) {
        auto* button = new QToolButton;
        button->setDefaultAction(action);
        button->setProperty("plain", true);
        row->addWidget(button);
        button->setVisible(action->isEnabled());
        connect(action, &QAction::enabledChanged, button, &QWidget::setVisible);
    }
}

void QuestionPanel::refresh() {
    const Question* question = m_poll.question();
    m_count->setAllowed(!m_study.isAlone());
    m_actions.prefer(m_study.firstChoice());
    m_narration.setSentence(sentence());
    m_hint->setText(m_study.words());
    m_hint->setHidden(m_hint->text().isEmpty());
    QStringList story = question && m_tellsStory && m_bench.appearance.projector() ? storySentences(question->evidence.story, m_bench.feed.trace()) : QStringList();
    for (qsizetype i = 0; i < story.size(); ++i) story[i] = tr("%1. %2").arg(i + 1).arg(story[i]);
    m_story->setText(story.join(QLatin1Char('\n')));
    m_story->setHidden(story.isEmpty());
    if (question) showTiles(*question);
    else
        for (OptionTile* tile : m_tiles) tile->setFace({});
    measure();
    setVisible(question && !m_makesWay);
    announce();
}

void QuestionPanel::setMakesWay(bool makesWay) {
    if (std::exchange(m_makesWay, makesWay) != makesWay) refresh();
}

void QuestionPanel::toggleStory() {
    m_tellsStory = !m_tellsStory;
    refresh();
}

void QuestionPanel::showTiles(const Question& question) {
    using Verdict = OptionTile::Face::Verdict;
    for (std::size_t i = 0; i < m_tiles.size(); ++i) {
        OptionTile::Face face;
        m_tiles[i]->setVisible(i < question.choices.size() && m_story->isHidden());
        m_tiles[i]->hands->setVisible(m_count->isCounting());
        if (i < question.choices.size()) {
            face.text = lessonText(question.choices[i].text);
            if (m_poll.isRevealed()) face.verdict = i == question.right ? Verdict::Right : Verdict::Wrong, face.belief = beliefWords(question.choices[i]);
            if (!m_study.isAlone() && m_poll.isRevealed()) face.votes = m_poll.votes(i), face.total = m_poll.total();
            else if (!m_study.isAlone()) face.votes = m_poll.hands(i), face.total = m_poll.total() - phoneVotes();  // hands the class has seen anyway
            face.chosen = m_study.choiceOf(i);
            face.canBeTried = m_poll.canBeTried(i);
        }
        m_tiles[i]->setFace(face);
    }
}

/// With room for the beliefs from the beginning: no option moves at the reveal. In a low window the stage needs that room more.
void QuestionPanel::measure() {
    const Theme& theme = m_bench.appearance.theme();
    setRoomFont(*m_buttons, theme, *window());
    const Question* question = m_poll.question();
    if (!question) return;
    OptionTile::Measures measures;
    measures.smallLetters = std::max(theme.font(FontRole::Body).pixelSize(), theme.projector() ? (window()->height() + 35) / 36 : window()->height() / 64);
    measures.letters = measures.smallLetters * 8 / 7;
    const int count = static_cast<int>(question->choices.size());
    const int room = m_narration.contentsRect().marginsRemoved(m_narration.layout()->contentsMargins()).width();
    const bool reserves = m_poll.isRevealed() || !isLow(*window());
    for (const Question::Choice& choice : question->choices) m_tiles[0]->makeRoom(measures, lessonText(choice.text), reserves ? beliefWords(choice) : QString(), (room - (count - 1) * kTileGap) / count - 1);
    for (OptionTile* tile : m_tiles) tile->setMeasures(measures);
    QFont font = theme.font(FontRole::Body);
    font.setPixelSize(measures.letters);
    m_hint->setFont(font);
    fitStory(measures.letters, room);
}

/// As high as the options, if smaller letters can do it: then nothing else moves.
void QuestionPanel::fitStory(int letters, int width) {
    QFont font = m_hint->font();
    const auto needed = [&] { return QFontMetrics(font).boundingRect(QRect(0, 0, std::max(width, 40), 10000), Qt::TextWordWrap, m_story->text()).height(); };
    const int room = m_tiles[0]->maximumHeight(), least = std::min(letters, (window()->height() + 39) / 40);
    while (font.pixelSize() > least && needed() > room) font.setPixelSize(font.pixelSize() - 1);
    m_story->setFont(font);
    m_story->setFixedHeight(std::max(room, needed()));
}

void QuestionPanel::resizeEvent(QResizeEvent*) { measure(); }

QString QuestionPanel::sentence() const {
    const Question* question = m_poll.question();
    if (!question || m_poll.isOnItsWay()) return {};
    if (m_poll.isRevealed()) return m_poll.isAtQuestion() ? tr("Later: %1").arg(lessonText(question->reveal)) : lessonText(question->text);
    if (m_study.isAlone()) return tr("What do you think? Click an answer, or press its number.");
    if (m_count->isCounting()) return tr("Type the number of hands; Enter goes on.");
    const QString keys = tr("1–%1 vote, Enter counts hands, Space shows what happens.").arg(question->choices.size());
    return phoneVotes() > 0 ? tr("Votes by phone: %1 · %2").arg(phoneVotes()).arg(keys) : keys;
}

int QuestionPanel::phoneVotes() const {
    int votes = m_poll.total();
    for (std::size_t i = 0; i < m_poll.question()->choices.size(); ++i) votes -= m_poll.hands(i);
    return votes;
}

/// The options once, and again with their verdicts.
void QuestionPanel::announce() {
    QStringList lines;
    for (std::size_t i = 0; m_poll.question() && i < m_poll.question()->choices.size(); ++i)
        lines << m_tiles[i]->accessibleName() + (m_poll.isRevealed() ? QStringLiteral("; ") + m_tiles[i]->accessibleDescription() : QString());
    const QString options = lines.join(QLatin1Char('\n')), hint = m_hint->text();
    QStringList news;
    if (std::exchange(m_announced, options) != options && !options.isEmpty()) news << m_narration.headline() << options;
    if (std::exchange(m_announcedHint, hint) != hint && !hint.isEmpty()) news << hint;
    if (!news.isEmpty() && !m_poll.isOnItsWay()) emit said(news.join(QLatin1Char('\n')));
}

/// A hint or the reveal answers a choice by itself.
void QuestionPanel::announceChoice(std::size_t option) {
    if (!m_poll.question() || m_poll.isRevealed() || !m_hint->text().isEmpty()) return;
    emit said(m_study.isAlone() ? m_tiles[option]->accessibleName() : m_tiles[option]->accessibleName() + QStringLiteral("; ") + m_tiles[option]->accessibleDescription());
}

}  // namespace zab
