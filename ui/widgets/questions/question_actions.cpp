// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/question_actions.h"

#include "ui/bridge/lab_client.h"
#include "ui/course/poll.h"
#include "ui/lens/lens.h"
#include "ui/text/engine_text.h"
#include "ui/widgets/controls/appearance.h"

#include <QWidget>

namespace zab {

QuestionActions::QuestionActions(const Workbench& bench, Poll& poll, QWidget& window)
    : QObject(&window), voteAgain(new QAction(this)), why(new QAction(this)), tryIt(new QAction(this)), m_bench(bench), m_poll(poll) {
    for (std::size_t i = 0; i < Poll::kMostOptions; ++i) {
        votes << new QAction(this);
        votes.last()->setShortcut(static_cast<Qt::Key>(Qt::Key_1 + static_cast<int>(i)));
        connect(votes.last(), &QAction::triggered, this, [this, i] { emit chosen(i); });
    }
    voteAgain->setShortcut(Qt::Key_V);
    why->setShortcut(Qt::Key_Y);
    tryIt->setShortcut(Qt::Key_T);
    for (QAction* action : votes + QList{voteAgain, why, tryIt}) {
        action->setAutoRepeat(false);
        window.addAction(action);
    }
    connect(voteAgain, &QAction::triggered, this, [this] {
        m_bench.client.seek(m_poll.question()->askedStep);
        m_poll.voteAgain();
    });
    connect(why, &QAction::triggered, this, [this] {
        if (m_poll.isAtQuestion() || m_poll.isOnItsWay()) m_bench.client.seek(m_poll.question()->revealedStep);
        m_bench.lens.select(Selection::ofEvent(m_poll.question()->evidence.event));
        emit whyWanted();
    });
    connect(tryIt, &QAction::triggered, this, [this] {
        if (const auto option = wrongOption()) tryOption(*option);
    });
    connect(&poll, &Poll::changed, this, &QuestionActions::showState);
    connect(&poll, &Poll::changed, this, &QuestionActions::selectReason);
    connect(&bench.appearance, &Appearance::languageChanged, this, &QuestionActions::retranslate);
    retranslate();
    showState();
}

void QuestionActions::tryOption(std::size_t option) { m_bench.client.ask(TryOption{option, inPresentLanguage}); }

std::optional<std::size_t> QuestionActions::wrongOption() const {
    if (m_preferred && m_poll.canBeTried(*m_preferred)) return m_preferred;
    std::optional<std::size_t> most;
    for (std::size_t i = 0; i < Poll::kMostOptions; ++i)
        if (m_poll.canBeTried(i) && (!most || m_poll.votes(i) > m_poll.votes(*most))) most = i;
    return most;
}

void QuestionActions::showState() {
    for (int i = 0; i < votes.size(); ++i) votes[i]->setEnabled(m_poll.takesVotes() && i < std::ssize(m_poll.question()->choices));
    voteAgain->setEnabled(m_poll.question() != nullptr);
    why->setEnabled(m_poll.isRevealed());
    tryIt->setEnabled(wrongOption().has_value());
}

void QuestionActions::selectReason() {
    const bool atReveal = m_poll.isRevealed() && !m_poll.isAtQuestion() && !m_poll.isOnItsWay();
    if (atReveal == m_reason.has_value()) return;
    Lens& lens = m_bench.lens;
    if (atReveal) m_reason = m_poll.question()->evidence.event;
    const Selection reason = Selection::ofEvent(*m_reason);
    if (*m_reason != kNoEvent && lens.selection() == (atReveal ? Selection() : reason)) lens.select(atReveal ? reason : Selection());
    if (!atReveal) m_reason.reset();
}

void QuestionActions::retranslate() {
    const auto name = [](QAction* action, const QString& text, const QString& onButton, const QString& tip) {
        action->setText(text);
        action->setIconText(onButton);
        action->setStatusTip(tip);
        action->setToolTip(tip);
    };
    name(voteAgain, tr("Vote again"), tr("Vote again (V)"), tr("Goes back to the question, and forgets its votes and its answer"));
    name(why, tr("Why is that the answer?"), tr("Why? (Y)"), tr("Shows the chain of causes behind the answer"));
    name(tryIt, tr("Try the wrong answer"), {}, tr("Opens a future in which the wrong answer with the most votes is right"));
}

}  // namespace zab
