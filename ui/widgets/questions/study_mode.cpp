// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/study_mode.h"

#include "ui/features/course/poll.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QSettings>

namespace zab {
namespace {

QString studiesAloneKey() { return QStringLiteral("window/studiesAlone"); }

}  // namespace

StudyMode::StudyMode(Shell& shell, Poll& poll) : QObject(&shell), m_shell(shell), m_poll(poll) {
    const auto isOn = [&shell] { return shell.mode.state().wantsToStudy; };
    shell.actions.add(
        {.id = "study",
         .label = QT_TRANSLATE_NOOP("Shell", "Study alone"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell", "Each question waits for your answer and offers hints. Questions you miss come back later."),
         .menu = {"lessons", 30},
         .isChecked = isOn},
        [this, isOn] { setOn(!isOn()); });
    const auto hasHint = [this] {
        return isAlone() && m_poll.takesVotes() && !m_attempt.first && !m_attempt.hinted &&
               !m_poll.question()->hint.empty();
    };
    shell.actions.add({.id = "study.hint",
                       .label = QT_TRANSLATE_NOOP("Shell", "Hint"),
                       .keys = "H",
                       .menu = {"question", 1},
                       .isEnabled = hasHint},
                      [this] {
                          m_attempt.hinted = true;
                          m_shell.refresh();
                      });
    shell.part<RunActions>().setStudentsCheck([this] { return mayContinue(); });
    connect(&poll, &Poll::changed, this, &StudyMode::followPoll);
    connect(&shell.documents, &Documents::opened, this, [this] {
        m_spent.clear();
        m_repeated = nullptr;
    });
    connect(&shell, &Shell::restoringSettings, this, [this, isOn] {
        const QString key = studiesAloneKey();
        setOn(QSettings().value(key, isOn()).toBool());  // A link on the command line may have turned it on.
        connect(&m_shell.mode, &WindowMode::changed, this, [key, isOn, saved = isOn()]() mutable {
            if (std::exchange(saved, isOn()) != isOn()) QSettings().setValue(key, isOn());
        });
    });
}

bool StudyMode::isAlone() const { return m_shell.mode.state().studies(); }

void StudyMode::setOn(bool on) { m_shell.mode.set(&WindowState::wantsToStudy, on); }

bool StudyMode::wasTurnedOff() { return !QSettings().value(studiesAloneKey(), true).toBool(); }

void StudyMode::followPoll() {
    if (m_poll.question() && m_poll.round() != m_attempt.round) m_attempt = {m_poll.round()};
    if (m_poll.isRevealed() && !m_shell.isOpening()) m_spent.insert(m_poll.question()->text);
}

// With two options, a second try would give the answer away before the run shows it.
bool StudyMode::leadsToSecondTry(std::size_t option) const {
    const Question& question = *m_poll.question();
    return option != question.right && !question.hint.empty() && question.choices.size() > 2 && !m_poll.ofProblem();
}

bool StudyMode::hasEarlyVerdict() const { return m_poll.ofProblem() && firstChoice(); }

std::optional<std::size_t> StudyMode::firstChoice() const {
    return isAlone() && m_poll.question() ? m_attempt.first : std::nullopt;
}

int StudyMode::choiceOf(std::size_t option) const {
    if (firstChoice() == option) return 1;
    return firstChoice() && m_attempt.second == option ? 2 : 0;
}

bool StudyMode::hasRepeated() const {
    return isAlone() && m_repeated && m_poll.isRevealed() && m_poll.question()->text == m_repeated->text;
}

void StudyMode::record(std::size_t option) {
    const Question& question = *m_poll.question();
    const bool isRight = option == question.right;
    if (m_poll.isOfClaim()) {
        emit claimJudged(option);
    } else if (const Problem::Asked* asked = m_poll.ofProblem()) {
        StudyRecord::noteProblem(*m_poll.problem(), static_cast<int>(asked - m_poll.problem()->questions.data()),
                                 isRight);
    } else {
        StudyRecord::note(question.text, isRight, m_repeated && m_repeated->text == question.text);
    }
    emit recordChanged();
}

void StudyMode::choose(std::size_t option) {
    const bool isFirst = !m_attempt.first;
    (isFirst ? m_attempt.first : m_attempt.second) = option;
    if (m_spent.insert(m_poll.question()->text).second) record(option);
    const bool hintsFirst = isFirst && leadsToSecondTry(option);
    m_attempt.hinted = m_attempt.hinted || hintsFirst;
    m_attempt.settled = !hintsFirst;
    if (m_attempt.settled) m_shell.part<RunActions>().goOn();
    m_shell.refresh();
}

bool StudyMode::isWatching() const {
    const bool plays = m_shell.progress().playing || m_shell.bench.feed.waits();
    return isAlone() && m_attempt.first && plays && m_poll.question() && !m_poll.isRevealed();
}

bool StudyMode::mayContinue() {
    // A student who answers and then presses Next wants to see the run, which the answer has already started.
    // A newcomer's motion is short and cannot be skipped, because a press that came too late would pass the answer.
    // A problem has given its verdict, so Next ends the run.
    if (hasEarlyVerdict() && m_shell.progress().playing) return true;
    const bool maySkip = m_attempt.wasToldToWatch && !m_shell.part<RunActions>().playsToCaptions();
    if (isWatching() && (!maySkip || m_shell.bench.feed.waits())) {
        m_attempt.wasToldToWatch = true;
        m_shell.refresh();
        return false;
    }
    if (!isAlone() || !m_poll.takesVotes() || m_attempt.first) return true;
    m_attempt.reminded = true;
    m_shell.messages.withdraw("question");  // The student may have closed the last reminder.
    m_shell.refresh();
    return false;
}

QString StudyMode::words() const {
    if (isWatching() && m_attempt.wasToldToWatch)
        return m_shell.part<RunActions>().playsToCaptions()
                   ? tr("Watch what happens. The answer comes by itself.")
                   : tr("Watch what happens, or click Next again to skip to the result.");
    if (!isAlone() || !m_poll.takesVotes()) return {};
    const QString help = lessonText(m_poll.question()->hint);
    if (m_attempt.first) return m_attempt.settled ? QString() : tr("Think again: %1").arg(help);
    if (m_attempt.hinted) return tr("Hint: %1").arg(help);
    return m_attempt.reminded ? tr("Choose an answer first. You learn more by guessing than by just watching.")
                              : QString();
}

}  // namespace zab
