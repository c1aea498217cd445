// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/study_mode.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/course/poll.h"
#include "ui/text/engine_text.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/documents.h"

#include <QWidget>

namespace zab {

StudyMode::StudyMode(const Workbench& bench, Documents& documents, RunActions& run, Poll& poll, QWidget& window)
    : QObject(&window), on(new QAction(this)), hint(new QAction(this)), goOn(new QAction(this)), m_bench(bench), m_documents(documents), m_run(run), m_poll(poll) {
    on->setCheckable(true);
    hint->setShortcut(Qt::Key_H);
    window.addAction(hint);
    run.setGate([this] { return mayGoOn(); });
    connect(hint, &QAction::triggered, this, [this] {
        m_attempt.hinted = true;
        emit changed();
    });
    connect(goOn, &QAction::triggered, run.play, &QAction::trigger);
    connect(on, &QAction::toggled, this, &StudyMode::changed);
    connect(&poll, &Poll::changed, this, &StudyMode::onPoll);
    connect(this, &StudyMode::changed, this, &StudyMode::showState);
    connect(&bench.feed, &TraceFeed::batchArrived, this, &StudyMode::showState);
    connect(&bench.appearance, &Appearance::themeChanged, this, &StudyMode::showState);
    connect(&bench.appearance, &Appearance::languageChanged, this, &StudyMode::retranslate);
    retranslate();
    showState();
}

bool StudyMode::isAlone() const { return on->isChecked() && !m_bench.appearance.projector(); }

void StudyMode::onPoll() {
    if (m_poll.question() && m_poll.round() != m_attempt.round) m_attempt = {m_poll.round(), m_poll.question(), m_poll.question() != m_attempt.question};
    emit changed();
}

std::optional<std::size_t> StudyMode::firstChoice() const { return isAlone() && m_poll.question() ? m_attempt.first : std::nullopt; }

int StudyMode::choiceOf(std::size_t option) const {
    if (firstChoice() == option) return 1;
    return firstChoice() && m_attempt.second == option ? 2 : 0;
}

bool StudyMode::hasRepeated() const { return isAlone() && m_repeated && m_poll.isRevealed() && m_poll.question()->text == m_repeated->text; }

void StudyMode::choose(std::size_t option) {
    const Question& question = *m_poll.question();
    const bool isFirst = !m_attempt.first, right = option == question.right;
    if (isFirst) {
        m_attempt.first = option;
        if (m_attempt.counts) StudyRecord::note(question.text, right, QDate::currentDate());
    } else {
        m_attempt.second = option;
    }
    const bool hintsFirst = isFirst && !right && !question.hint.empty();
    m_attempt.hinted = m_attempt.hinted || hintsFirst;
    m_attempt.settled = !hintsFirst;
    if (m_attempt.settled) m_bench.client.ask(GoOn{});
    emit changed();
}

bool StudyMode::mayGoOn() {
    if (!isAlone() || !m_poll.takesVotes() || m_attempt.first) return true;
    m_attempt.reminded = true;
    emit changed();
    return false;
}

QString StudyMode::words() const {
    if (!isAlone() || !m_poll.takesVotes()) return {};
    const QString help = lessonText(m_poll.question()->hint);
    if (m_attempt.first) return m_attempt.settled ? QString() : tr("Think again: %1").arg(help);
    if (m_attempt.hinted) return tr("Hint: %1").arg(help);
    return m_attempt.reminded ? tr("Choose an answer first. A guess teaches more than watching does.") : QString();
}

void StudyMode::study(const CourseLesson& lesson, const CourseLesson::Asked* question) {
    on->setChecked(true);
    m_repeated = question;
    if (!m_documents.open(lesson.path)) return;
    for (int texts = question ? question->place : 1; texts > 0; --texts) m_bench.client.nextBeat();
}

void StudyMode::showState() {
    const Progress& progress = m_bench.feed.progress();
    const bool asked = m_poll.takesVotes() && !m_attempt.first;
    m_run.setRestsAtTexts(isAlone());  // one person reads at his or her own pace
    hint->setEnabled(isAlone() && asked && !m_attempt.hinted && !m_poll.question()->hint.empty());
    goOn->setEnabled(isAlone() && !asked && !progress.playing && progress.branch.tells && progress.beat < progress.beats);
}

void StudyMode::retranslate() {
    on->setText(tr("Study alone"));
    on->setStatusTip(tr("Questions wait for your answer and give hints; what you had wrong comes back later"));
    hint->setText(tr("Hint (H)"));
    goOn->setText(tr("Go on (Space)"));
}

}  // namespace zab
