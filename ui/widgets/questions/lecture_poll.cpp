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
    // Each class can vote, even if the last one has seen the answer.
    connect(&shell.mode, &WindowMode::changed, this, [this, presented = false]() mutable {
        const bool presents = m_shell.mode.state().isPresenting();
        if (!std::exchange(presented, presents) && presents) m_asked.clear();
    });
}

void LecturePoll::ask(Asking::Stage stage) {
    const LectureStop stop = *m_shell.part<LectureLead>().shownStop();
    const std::shared_ptr<const Question> fresh = questionToVoteOn(*m_shell.part<QuestionWalk>().shown(), stop.details);
    std::shared_ptr<const Question>& kept = m_asked[{stop.run, fresh->askedStep}];
    const bool hasOtherOptions = kept && kept->choices != fresh->choices;
    if (!kept || *kept != *fresh) kept = fresh;
    m_poll.setOwnQuestion(Asking{kept, stage});
    // The lecturer has seen the answer while preparing or rehearsing, and that must not close the vote.
    const bool opensAgain = stage == Asking::Stage::Open && m_poll.isRevealed() && m_poll.total() == 0;
    if (opensAgain || (hasOtherOptions && m_poll.total() > 0)) m_poll.voteAgain();
}

void LecturePoll::follow() {
    const auto& questions = m_shell.part<QuestionWalk>();
    const bool isLate = m_shell.bench.feed.waits() && !m_shell.progress().playing;
    if (m_shell.isOpening()) return m_shell.mode.set(&WindowState::hasOwnOptions, false);
    // The options wait for the engine's answer, unless an action has already led to another run.
    const bool isSameRun = std::exchange(m_run, m_shell.progress().branch.id) == m_shell.progress().branch.id;
    if (isSameRun && (isLate || questions.isOnItsWay())) return;
    const std::optional<Asking::Stage> stage = m_shell.part<LectureLead>().stageOfVote();
    if (stage) ask(*stage);
    else m_poll.setOwnQuestion({});
    // While the lecturer prepares the answer, the slider has the room of the options.
    const WindowState& state = m_shell.mode.state();
    const bool isAsked = state.hasClass() || state.studies() || m_poll.total() > 0 || questions.isAtStart();
    m_shell.mode.set(&WindowState::hasOwnOptions, stage && isAsked);
}

}  // namespace zab
