// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/lecture_poll.h"

#include "ui/features/course/poll.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/playback/question_walk.h"
#include "ui/widgets/shell/shell.h"

namespace zab {
namespace {

std::shared_ptr<const Question> questionToVoteOn(const OwnQuestion& asked, const StopDetails& details) {
    auto question = std::make_shared<Question>();
    question->text = asked.text;
    for (const std::string& option : details.options) question->choices.push_back({option, {}});
    question->right = details.right;
    question->askedStep = asked.start.step;
    return question;
}

}  // namespace

LecturePoll::LecturePoll(Shell& shell, Poll& poll) : QObject(&shell), m_shell(shell), m_poll(poll) {
    connect(&shell, &Shell::refreshed, this, &LecturePoll::follow);
}

void LecturePoll::follow() {
    const auto& questions = m_shell.part<QuestionWalk>();
    const bool isLate = m_shell.bench.feed.waits() && !m_shell.progress().playing;
    if (m_shell.isOpening()) return m_shell.mode.set(&WindowState::hasOwnOptions, false);
    if (isLate || questions.isOnItsWay()) return;
    const auto& lecture = m_shell.part<LectureLead>();
    const std::optional<Asking::Stage> stage = lecture.stageOfVote();
    const bool isOpen = stage == Asking::Stage::Open;
    // The lecturer has seen the answer while preparing or rehearsing, and that must not close the vote of a class.
    const bool opensAgain = isOpen && m_poll.isRevealed() && m_poll.total() == 0;
    if (!stage) {
        m_question.reset();
    } else if (!m_question || opensAgain || m_stop != *lecture.shownStop()) {
        m_stop = *lecture.shownStop();
        m_question = questionToVoteOn(*questions.shown(), m_stop.details);
    }
    m_poll.setOwnQuestion(stage ? std::optional(Asking{m_question, *stage}) : std::nullopt);
    // While the lecturer prepares the answer, the slider has the room of the options.
    const WindowState& state = m_shell.mode.state();
    const bool isAsked = isOpen || state.hasClass() || state.studies() || m_poll.total() > 0 || questions.isAtStart();
    m_shell.mode.set(&WindowState::hasOwnOptions, stage && isAsked);
}

}  // namespace zab
