// SPDX-License-Identifier: GPL-3.0-or-later
// LabHost tells the window the result of an experiment, and what the lecturer has chosen for it.
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/result_choices.h"
#include "engine/runs/playback/question_calls.h"
#include "engine/runs/playback/shown_result.h"
#include "engine/runtime/host/lab_host.h"
#include "engine/simulator/calls/call_history.h"
#include "engine/simulator/lab/step_tracker.h"

namespace zab {

void LabHost::carryOutRequest(const SetChoice& r) {
    m_glance.reset();
    if (r.isGlance) m_glance = r;
    else m_branches.setChoice(r.id, r.choice);
}

void LabHost::addResult(int branch, Progress& p) {
    const std::optional<SetChoice> glance = std::exchange(m_glance, std::nullopt);
    const auto& [lab, player] = m_branches.run(branch);
    if (p.playing) p.told = m_playback.toldOf(m_branches.run(branch)).step;
    if (player.narrates() || m_branches.both()) return;
    if (p.playing) p.result = m_playback.toldOf(m_branches.run(branch)).result;
    const bool isToldLater = p.playing && p.told->verdict != lab.subject().verdict;
    if (isToldLater) return;
    const Trace& trace = lab.trace();
    const Verdict* shown = lab.subject().verdict == kNoEvent ? nullptr : trace.verdictAt(lab.subject().verdict);
    const bool showsResult = shown && shown->isResult, isAtRest = m_rest == std::pair(branch, trace.digest());

    // The class must not be left with a routine step, or with a result that time has overtaken.
    ExperimentResult result = (showsResult || isAtRest) && !p.playing ? resultOf(lab) : ExperimentResult();
    if (!result.clauses.empty() && (!shown || shown->clauses != result.clauses)) {
        p.result = std::move(result.clauses);
        if (!p.choosesView && !showsResult)
            p.view = lab.steps()->viewOfResult(result.topic, lab.world()).value_or(p.view);
    }

    const Verdict* stop = shown && isStop(*shown) ? shown : nullptr;
    if (!stop && !p.result.empty()) stop = stopNear({lab.step(), lab.world().now()}, trace);
    if (!stop || stop->step <= p.start.step || stop->step > lab.step() || p.attempt || p.branch.tells) return;
    if (glance && glance->id == branch && glance->choice.at.step == stop->step) m_glance = glance;
    const auto offered = std::make_shared<const ShownResult>(
        lab, m_glance ? m_glance->choice : choiceAt(placeOf(*stop), p.branch.choices));
    if (offered->answers.empty()) return;
    p.shownResult = offered;
    p.highlights = offered->items();
    if (!p.choosesView) p.view = offered->view().value_or(p.view);
}

void LabHost::addQuestion(int branch, Progress& p) {
    const Lab& lab = m_branches.run(branch).lab;
    const Trace& trace = lab.trace();
    p.question.isOpen = hasOpenQuestion(p);
    if (p.branch.tells || p.attempt || !hasOwnQuestions(p.branch)) return;
    const std::vector<OwnQuestion> questions =
        ownQuestionsOf(resultsOf(trace, p.start.step, p.branch), trace, p.branch);
    const auto asked = std::ranges::find_if(questions, [step = lab.step()](const OwnQuestion& question) {
        return !question.text.empty() && question.start.step <= step && step <= question.end;
    });
    if (asked == questions.end()) return;
    const Verdict* answer = asked->lastAnswer();
    p.question = {firstEventOf(*asked, trace), !answer || lab.step() < answer->step};
    if (!isAboutOrderOfCalls(*asked, trace, lab.scenario()) || m_branches.both() || lab.world().traffic().isOn) return;
    if (!p.choosesView && !(p.shownResult && p.shownResult->view())) p.view = ViewKind::History;
    if (!p.shownResult) return;
    ShownResult told = *p.shownResult;
    told.calls = std::make_shared<const CallHistory>(callHistoryOf(trace, p.question.first));
    p.shownResult = std::make_shared<const ShownResult>(std::move(told));
}

}  // namespace zab
