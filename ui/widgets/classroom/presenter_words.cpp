// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/presenter_words.h"

#include "engine/script/language/script.h"
#include "engine/script/player/caption_numbers.h"
#include "ui/features/course/lecture_course.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/playback/course_lead.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/questions/plan_menus.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/branch_words.h"
#include "ui/words/text/engine_text.h"

namespace zab {
namespace {

QString minutesAndSeconds(qint64 seconds) { return QString::asprintf("%lld:%02lld", seconds / 60, seconds % 60); }

/// The lecturer's notes for the current caption, and the caption that comes next, in the current language.
struct LectureCues {
    QStringList notes;
    QString next;
};

/// O(statements of the script).
LectureCues lectureCuesAt(const Progress& progress) {
    LectureCues cues;
    if (!progress.branch.tells) return cues;
    int texts = 0;
    for (const Statement& statement : progress.branch.script->statements) {
        if (const auto* note = cueOf<LecturerNote>(statement); note && texts == progress.beat)
            cues.notes << lessonText(note->text);
        const Say* text = textOf(statement);
        if (!text) continue;
        if (++texts == progress.beat + 1) cues.next = lessonText(text->text);
    }
    return cues;
}

}  // namespace

PresenterWords::PresenterWords(Shell& shell)
    : QObject(&shell), m_shell(shell), m_poll(shell.part<Poll>()), m_plans(shell.part<PlanMenus>()) {
    connect(&m_poll, &Poll::changed, this, &PresenterWords::followPoll);
}

QString PresenterWords::place() const {
    const Progress& progress = m_shell.progress();
    const Course* course = m_shell.part<CourseLead>().shown();
    if (course && course->stopAs<QuestionStop>() && course->stops.size() > 1) return placeText(*course);
    if (!progress.branch.tells) return publicBranchName(progress.branch);
    const auto number = [&progress](int beat) {
        return QString::fromStdString(numberOfCaption(*progress.branch.script, beat));
    };
    return tr("Step %1 of %2 · %3")
        .arg(number(progress.beat), number(progress.beats), publicBranchName(progress.branch));
}

QStringList PresenterWords::notes() const {
    const Progress& progress = m_shell.progress();
    QStringList notes = lectureCuesAt(progress).notes;
    if (const LectureStop* stop = m_shell.part<LectureLead>().shownStop(); stop && !stop->details.note.empty())
        notes.prepend(QString::fromStdString(stop->details.note));
    for (const Phrase& problem : progress.branch.broken) notes.prepend(placedSentence(progress.myIds.in(problem)));
    return notes;
}

QString PresenterWords::nextCaption() const {
    QString next = lectureCuesAt(m_shell.progress()).next;
    const auto& lecture = m_shell.part<LectureLead>();
    const Progress& progress = m_shell.progress();
    const bool isWhatIfOfScript =
        !progress.branch.tells && lecture.shownStop() && !lecture.shownStop()->builtIn.empty();
    const bool staysInStop = isWhatIfOfScript || (!next.isEmpty() && !m_poll.isOfClaim());
    if (lecture.shownStop() && !staysInStop)
        return lecture.shownStop(1) ? titleOf(*lecture.shownStop(1)) : tr("None. The lecture ends here.");
    const QAction& nextLesson = m_shell.actions.action("lesson.next");
    if (!next.isEmpty() || !m_shell.mode.state().followsLesson || !nextLesson.isEnabled()) return next;
    return tr("None. Press %1 for the next lesson.").arg(nextLesson.shortcut().toString(QKeySequence::NativeText));
}

QString PresenterWords::answer() const {
    const Question* question = m_poll.question();
    QStringList lines;
    if (question)
        lines << tr("%1. %2").arg(question->right + 1).arg(m_poll.words(question->choices[question->right].text))
              << lessonText(question->reveal);
    if (const OwnQuestion* own = m_shell.part<QuestionWalk>().shown())
        lines << answerWordsOf(*own, m_shell.progress().branch, m_shell.progress().myIds);
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString PresenterWords::lectureTime() const {
    const int used = m_plans.secondsUsed(), left = m_plans.minutesPlanned() * 60 - used;
    if (m_plans.minutesPlanned() == 0) return tr("%1 elapsed").arg(minutesAndSeconds(used));
    const QString words = left >= 0 ? tr("%1 elapsed · %2 left") : tr("%1 elapsed · %2 over");
    return words.arg(minutesAndSeconds(used), minutesAndSeconds(std::abs(left)));
}

QString PresenterWords::questionTime() const {
    if (!m_poll.question()) return {};
    return tr("This question: %1").arg(minutesAndSeconds(m_sinceQuestion.elapsed() / 1000));
}

void PresenterWords::restartLectureTime() const { m_plans.restartClock(); }

void PresenterWords::setPhones(int phones) {
    m_phones = phones;
    m_shell.refresh();
}

void PresenterWords::followPoll() {
    if (m_poll.question() && std::exchange(m_round, m_poll.round()) != m_poll.round()) m_sinceQuestion.start();
}

}  // namespace zab
