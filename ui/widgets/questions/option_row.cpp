// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/option_row.h"

#include "ui/features/course/poll.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/playback/caption_bar.h"
#include "ui/widgets/questions/hand_count.h"
#include "ui/widgets/questions/option_tile.h"
#include "ui/widgets/questions/question_actions.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QGridLayout>
#include <QSpinBox>

namespace zab {
namespace {

/// Short options share their rows, which leaves more of a phone to the picture.
int columnsOfStacked(const Question* question, bool isNarrow) {
    if (!question) return 1;
    const auto longest = std::ranges::max(question->choices, {}, [](const auto& one) { return one.text.size(); });
    constexpr std::size_t kBytesOfName = 9, kBytesOfFewWords = 14;
    if (question->choices.size() > Option::kUsual && longest.text.size() <= kBytesOfName && !isNarrow) return 3;
    return longest.text.size() <= kBytesOfFewWords || question->choices.size() > Option::kUsual ? 2 : 1;
}

}  // namespace

OptionRow::OptionRow(Shell& shell, Poll& poll, QuestionActions& actions, StudyMode& study)
    : m_shell(shell), m_poll(poll), m_actions(actions), m_study(study), m_help((new FrameButton)->withWidth(5)) {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* row = new QGridLayout(this);
    row->setContentsMargins({});
    row->setSpacing(8);
    std::vector<QSpinBox*> fields;
    for (int number = 1; number <= static_cast<int>(Poll::kMostOptions); ++number) {
        OptionTile* tile = m_tiles.emplace_back(new OptionTile(shell.bench.appearance, number));
        row->addWidget(tile, 0, number - 1);
        fields.push_back(&tile->hands());
        connect(tile, &OptionTile::clicked, &shell.actions.action("question.option" + std::to_string(number)),
                &QAction::trigger);
    }
    // The button is Hint before the answer and Why? after it.
    m_help->setObjectName(QStringLiteral("questionHelp"));
    connect(m_help, &QToolButton::clicked, this,
            [this] { m_shell.actions.action(m_poll.isRevealed() ? "question.why" : "study.hint").trigger(); });

    m_count = new HandCount(poll, shell.window, [&shell] { shell.frame.focusView(); }, std::move(fields));
    m_count->setParent(this);
    shell.actions.addKeyHelp(
        QT_TRANSLATE_NOOP("Shell", "Enter at a question"),
        QT_TRANSLATE_NOOP("Shell", "Enter a show of hands: for each option, type the count and press Enter"));
    connect(m_count, &HandCount::countingChanged, this, &OptionRow::refresh);
    connect(&shell, &Shell::refreshed, this, &OptionRow::refresh);
}

void OptionRow::refresh() {
    if (m_shell.picture.isBehind() && m_poll.isRevealed()) return;
    m_count->setAllowed(!m_study.isAlone());
    arrange();
    for (std::size_t i = 0; i < m_tiles.size(); ++i) showTile(i);
    m_help->setText(m_poll.isRevealed() ? tr("Why?") : tr("Hint"));
    const bool offersReason =
        m_shell.actions.action("question.why").isEnabled() && !m_shell.mode.state().isPlainStory();
    m_help->setVisible(!isHidden() && (offersReason || m_shell.actions.action("study.hint").isEnabled()));
    QString status;
    if (m_poll.takesVotes() && phoneVotes() > 0) status = tr("Phone votes: %1").arg(phoneVotes());
    if (m_count->isCounting()) status = tr("Type the number of hands, then press Enter.");
    m_shell.messages.post({.owner = "votes", .text = status, .isForClass = !m_count->isCounting()});
    announce();
}

// Stacked options are high enough for a finger, and for two lines.
void OptionRow::arrange() {
    const WindowLayout& window = m_shell.mode.layout();
    auto* grid = static_cast<QGridLayout*>(layout());
    const int options = m_poll.question() ? static_cast<int>(m_poll.question()->choices.size()) : 0;
    const int columns = window.stacksOptions() ? columnsOfStacked(m_poll.question(), window.isSideways)
                                               : static_cast<int>(m_tiles.size());
    const int rows = (options + columns - 1) / columns;
    grid->setSpacing(window.stacksOptions() ? 5 : 8);
    if (window.stacksOptions() && options > 0) setFixedHeight(rows * (window.optionPixels + grid->spacing()));
    const std::tuple arrangement(window.stacksOptions(), columns, options);
    if (std::exchange(m_arrangement, arrangement) == arrangement) return;
    for (int i = 0; i < std::ssize(m_tiles); ++i) {
        grid->addWidget(m_tiles[static_cast<std::size_t>(i)], i / columns, i % columns);
        grid->setColumnStretch(i, i < std::min(columns, options) ? 1 : 0);
        grid->setRowStretch(i, i < std::max(rows, 1) ? 1 : 0);
    }
    if (window.stacksOptions()) m_shell.part<CaptionBar>().addButton(m_help);
    else grid->addWidget(m_help, 0, columns, Qt::AlignVCenter);  // Otherwise, the options would be as low as it is.
    // Beside the options, the button keeps its space while it is hidden, so that none of them moves.
    QSizePolicy policy = m_help->sizePolicy();
    policy.setRetainSizeWhenHidden(!window.stacksOptions());
    m_help->setSizePolicy(policy);
}

void OptionRow::showTile(std::size_t option) {
    using Mark = OptionTile::Face::Mark;
    const Question* question = m_poll.question();
    const bool exists = question && option < question->choices.size();
    OptionTile::Face face;
    if (exists) {
        const Question::Choice& choice = question->choices[option];
        face.text = m_poll.words(choice.text);
        if (m_poll.isRevealed() || m_study.hasEarlyVerdict())
            face.verdict = option == question->right ? Mark::Right : Mark::Wrong;
        if (m_poll.isAlsoAccepted(option)) face.verdict = Mark::None;
        if (m_study.choiceOf(option) == 1 && m_study.leadsToSecondTry(option)) face.verdict = Mark::Wrong;
        if (m_poll.isRevealed() && !choice.belief.empty())
            face.belief = tr("Misconception: %1").arg(lessonText(choice.belief));
        // Before the answer only hands are shown, because the class has seen those anyway.
        face.votes = m_poll.isRevealed() ? m_poll.votes(option) : m_poll.hands(option);
        face.total = m_study.isAlone() ? 0 : m_poll.total() - (m_poll.isRevealed() ? 0 : phoneVotes());
        face.chosen = m_study.choiceOf(option);
        face.isClosed = !m_poll.takesVotes() && !m_poll.isRevealed();
        face.isDiscussed = m_actions.discussedOption() == option;
    }
    OptionTile& tile = *m_tiles[option];
    if (face == tile.face() && tile.isHidden() != exists && tile.hands().isHidden() != m_count->isCounting()) return;
    tile.setVisible(exists);
    tile.hands().setVisible(m_count->isCounting());
    tile.setFace(face);
    fitTexts();
}

void OptionRow::fitTexts() {
    layout()->activate();
    OptionTile::fitTexts(m_tiles);
}

void OptionRow::resizeEvent(QResizeEvent*) { fitTexts(); }

int OptionRow::phoneVotes() const {
    int votes = m_poll.total();
    for (std::size_t i = 0; i < m_poll.question()->choices.size(); ++i) votes -= m_poll.hands(i);
    return votes;
}

// Announces the options when they appear, and again with their verdicts.
void OptionRow::announce() {
    QStringList lines;
    for (const OptionTile* tile : m_tiles)
        if (!tile->isHidden())
            lines << tile->accessibleName() +
                         (m_poll.isRevealed() ? QStringLiteral("; ") + tile->accessibleDescription() : QString());
    const QString options = lines.join(QLatin1Char('\n'));
    if (m_shell.picture.isBehind()) return;
    if (m_shell.bench.feed.waits() || m_shell.mode.layout().options == options.isEmpty()) return;
    if (std::exchange(m_announced, options) == options || options.isEmpty() || m_poll.isOnItsWay()) return;
    m_shell.messages.announce(m_shell.part<CaptionBar>().caption() + QLatin1Char('\n') + options);
}

}  // namespace zab
