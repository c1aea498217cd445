// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/playback.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/run_place.h"
#include "engine/runs/playback/own_questions.h"
#include "engine/runs/playback/result_spans.h"
#include "engine/script/player/until.h"
#include "engine/simulator/lab/step_ends.h"
#include "engine/simulator/lab/step_tracker.h"

#include <algorithm>

namespace zab {
namespace {

/// None once the winner has stopped running, because the next election is about to begin.
std::optional<ElectionStage> stageReachedIn(const Lab& lab) {
    const ElectionProgress& election = lab.subject().election;
    const bool isPast = election.stage == ElectionStage::Serve && lab.world().host(election.candidate).life != Life::Up;
    return isPast ? std::nullopt : election.stage;
}

/// Forward, it goes no further than Next would without help: not past a question, a stall or a new start.
void goToStage(PlayedRun& run, ElectionStage stage) {
    constexpr int kMostSteps = 200;
    const auto reached = [&run] { return stageReachedIn(run.lab); };
    const auto isAtStage = [&run] { return run.lab.subject().isOfElection && run.lab.subject().end == run.lab.step(); };
    const bool goesBack = reached() >= stage;
    for (int steps = 0; steps < kMostSteps; ++steps) {
        const std::optional<ElectionStage> before = reached();
        const std::int64_t from = run.lab.step();
        if (goesBack) {
            if ((before <= stage && isAtStage()) || !run.player.stepBack(StepSize::Exchange)) return;
            const bool hasLeftIt = !reached() || reached() > before || (before == stage && reached() < stage);
            if (hasLeftIt) return run.player.seek(from);
        } else {
            if (before >= stage || run.player.atQuestion()) return;
            run.player.stepForward(StepSize::Exchange);
            if (run.lab.step() == from || reached() < before || run.lab.subject().election.isStalled) return;
        }
    }
}

/// A pause just short of a challenge's goal would look like a failure.
bool isAboutToReachGoal(const Lab& lab) {
    if (!lab.goal()) return false;
    Lab ahead = lab;
    while (ahead.stepInput(lab.world().now() + sec(2)))
        if (ahead.isAtGoal()) return true;
    return false;
}

/// A step that has passed the start of one of the lecturer's questions ends there instead.
void stopAtOwnQuestion(const Branches& branches, std::int64_t from) {
    PlayedRun& run = branches.shown();
    const std::vector<BranchInfo> all = branches.infos();
    const BranchInfo& shown = *std::ranges::find(all, branches.shownId(), &BranchInfo::id);
    if (!hasOwnQuestions(shown)) return;
    const Trace& trace = run.lab.trace();
    std::vector<OwnQuestion> questions = ownQuestionsOf(resultsOf(trace, branches.start().step, shown), trace, shown);
    const std::int64_t to = run.lab.step();
    if (to < from) std::ranges::reverse(questions);
    const auto passed = std::ranges::find_if(questions, [from, to](const OwnQuestion& one) {
        return one.follows == kNoEvent && std::min(from, to) < one.start.step && one.start.step < std::max(from, to);
    });
    if (passed != questions.end()) goTo(run, passed->start);
}

}  // namespace

Playback::Playback(Branches& branches, Clock clock, Notify notify)
    : m_branches(branches), m_clock(std::move(clock)), m_notify(std::move(notify)) {}

void Playback::setPacing(const Pacing& pacing, bool readingPauses) {
    m_usersPacing = pacing;
    m_readingPauses = readingPauses;
    changePace(pacing);
}

void Playback::reset(RunSource* source) {
    pause();
    m_state = Paused{};
    m_goal.reset();
    m_movesUntilUs = 0;
    m_captions = {};
    m_source = source ? source : &m_simulated;
    if (can().hasScript) m_branches.shown().player.dropGoal();
}

void Playback::fail() {
    pause();
    m_state = Failed{};
}

void Playback::start() {
    if (!std::holds_alternative<Paused>(m_state)) return;
    m_state = Playing{.lastRunUs = m_clock()};
    for (std::size_t i = 0; can().hasScript && i < runCount(); ++i) m_captions.at(i).told = newestStepOf(runAt(i));
}

void Playback::play(bool stopsAtCaption) {
    start();
    if (playing() && stopsAtCaption) playing()->stopsAtCaption = true;
    if (can().grows) catchUp();
    if (can().hasScript && m_branches.shown().player.isPreparing()) continuesAfter(m_simulated.nextCaption());
}

void Playback::catchUp() {
    m_source->seekTime(kNever);
    if (!can().grows) pause();
}

void Playback::playUntil(const RunUntil& until, std::string line, const std::optional<Pacing>& pace) {
    m_branches.shown().player.setGoal(until);
    m_goal = std::move(line);
    if (pace) changePace(*pace);
    if (playing()) playing()->plan.reset();
    start();
}

void Playback::pause() {
    if (isPlaying()) m_state = Paused{};
    if (m_pacing != m_usersPacing) changePace(m_usersPacing);
}

void Playback::stop(Phrase why) {
    pause();
    m_notify({Notice::Kind::Stopped, std::move(why)});
}

void Playback::cancel() {
    pause();
    if (m_goal) m_branches.shown().player.dropGoal();
    m_goal.reset();
}

// --- Steps -----------------------------------------------------------------------------------------------------------

RunSource& Playback::paused() {
    pause();
    return *m_source;
}

StepSubject Playback::subjectOf(const PlayedRun& run) const {
    const Lab& lab = run.lab;
    StepSubject subject = skipsLoad() && lab.steps() ? lab.steps()->mainSubject() : lab.subject();
    if (run.player.narrates()) subject.verdict = kNoEvent;  // it could answer the lesson's next question
    return isPlaying() && !isTracked(m_stepSize) ? subject : detailOf(std::move(subject), m_stepSize, lab.trace());
}

void Playback::stepForward(StepSize size) {
    const bool isLesson = can().hasScript && m_branches.shownId() == BranchInfo::kLesson && !m_branches.both();
    if (isLesson && isLecturePace(size) && m_branches.shown().player.isLessonOver()) return stop(say::lessonIsOver);
    const std::int64_t from = m_source->place().step;
    const Unit outcome = paused().stepForward(size);
    if (can().hasScript && !m_branches.both()) stopAtOwnQuestion(m_branches, from);
    afterMove(outcome, [this](Unit unit) {
        if (unit == Unit::Quiet && m_branches.both() && alignment() == Alignment::Moment) stop(say::noCommonMoment);
        else continuesAfter(unit);
    });
}

void Playback::stepBack(StepSize size) {
    pause();
    if (isLecturePace(size) && backToQuestion()) return;
    const std::int64_t from = m_source->place().step, start = can().hasScript ? m_branches.start().step : 0;
    m_source->stepBack(size);
    if (can().hasScript && !m_branches.both()) stopAtOwnQuestion(m_branches, from);
    if (can().hasScript && m_branches.shown().lab.goal() && m_source->place() < m_branches.start())
        return seekPlace(m_branches.start());                                       // a challenge takes no earlier move
    if (from > start && m_source->place().step < start) m_source->seekStep(start);  // the sandbox as it was opened
}

void Playback::keepOutOfHistory() {
    if (!can().hasScript || m_branches.empty() || m_branches.both()) return;
    const Lab& lab = m_branches.shown().lab;
    if (const std::int64_t first = lab.trace().beginning().step; lab.step() < first) m_source->seekStep(first);
}

void Playback::nextCaption(bool asStep) {
    if (!can().hasScript) return stepForward(StepSize::Normal);
    pause();
    const ScriptPlayer& player = m_simulated.narrator().player;
    const bool isPastCaptions = m_branches.both() && player.saysDone() == player.says();
    if (asStep && (player.atQuestion() || isPastCaptions)) stepForward(StepSize::Normal);
    else reportMove(m_simulated.nextCaption());
}

void Playback::previousCaption() {
    if (!can().hasScript) return stepBack(StepSize::Normal);
    pause();
    if (!backToQuestion()) m_simulated.previousCaption();
}

void Playback::seekCaption(int number) {
    pause();
    reportMove(m_simulated.seekCaption(number));
}

Unit Playback::jump(const LockStep::Move& move) {
    pause();
    return m_simulated.lead(m_branches.shown(), move);
}

void Playback::afterMove(Unit outcome, const std::function<void(Unit)>& then) {
    if (LockStep* both = m_branches.both(); both && both->isUnderWay()) both->whenDone(then);
    else then(outcome);
}

void Playback::reportMove(Unit outcome) {
    afterMove(outcome, [this](Unit unit) { continuesAfter(unit); });
}

void Playback::seekPlace(RunPlace place) {
    jump([place](PlayedRun& run) {
        const bool hasArrived = goTo(run, place, run.player.interrupt()) && !run.player.interrupted();
        return hasArrived ? Unit::Input : Unit::Interrupted;
    });
}

void Playback::seekStage(ElectionStage stage) {
    jump([stage](PlayedRun& run) {
        goToStage(run, stage);
        return Unit::Input;
    });
}

void Playback::playScript() {
    reportMove(jump([](PlayedRun& run) {
        while (!run.player.atEnd()) {
            if (run.player.interrupted()) return Unit::Interrupted;
            if (run.player.next() == Unit::Failed) return Unit::Failed;
        }
        return Unit::Input;
    }));
}

void Playback::toViolation(std::optional<Property> wanted) {
    afterMove(jump([wanted](PlayedRun& run) { return run.player.toViolation(wanted); }), [this](Unit unit) {
        if (unit == Unit::Ended) stop(say::noViolationAhead);
        else continuesAfter(unit);
    });
}

void Playback::next(std::optional<StepSize> size) {
    const std::optional<Asking> at = asking();
    if (at && at->stage != Asking::Stage::Revealed && isPlaying()) nextCaption(false);
    else if (at && (at->stage == Asking::Stage::Open || m_branches.shown().player.isAtInvitation())) play(false);
    else if (size) stepForward(*size);
    else nextCaption(true);
}

void Playback::playToCaption() {
    if (!can().hasScript || m_branches.both()) return stepForward(StepSize::Normal);
    const ScriptPlayer& player = m_branches.shown().player;
    const bool skips = isPlaying() || m_pacing.unlimited || player.isPreparing();
    if (player.isLeft()) {
        const Way way = wayToResult(m_branches.shown());
        return skips || way.stops == 0 ? paused().seekStep(way.endStep) : startMotion(way);
    }
    if (!player.narrates()) return stepForward(StepSize::Normal);
    const Way way = skips ? Way() : wayToCaption(m_branches.shown());
    if (way.stops == 0) nextCaption(false);
    else startMotion(way);
}

void Playback::playTo(const ResultAim& aim) {
    const std::int64_t endStep = stepThatTells(aim, m_branches.shown());
    if (endStep <= m_source->place().step) return stop(say::nothingIsPending);
    start();
    if (!playing()) return;
    playing()->endStep = endStep;
    playing()->preparedAt = aim.preparedAt;
    m_movesUntilUs = 0;  // The key has been pressed, so the first step comes at once.
}

void Playback::seekResult(const ResultAim& aim) {
    jump([&aim](PlayedRun& run) {
        const auto reaches = [&run](std::int64_t step) {
            return goToStep(run, step, run.player.interrupt()) && !run.player.interrupted();
        };
        return reaches(aim.step) && reaches(stepThatTells(aim, run)) ? Unit::Input : Unit::Interrupted;
    });
}

void Playback::startMotion(const Way& way) {
    start();
    if (!playing()) return;
    playing()->stopsAtCaption = playing()->isOneMotion = true;
    playing()->endStep = way.endStep;
    hurryOn(way.stops);
    if (way.endStep == 0) m_movesUntilUs = 0;  // The key has been pressed, so the first step comes at once.
}

bool Playback::backToQuestion() {
    const std::optional<Asking> at = asking();
    if (!at || at->stage != Asking::Stage::Revealed) return false;
    paused().seekStep(at->question->askedStep);
    return true;
}

// --- Where Play stops ------------------------------------------------------------------------------------------------

// A script, a goal, a load and a real client each have more to show than one verdict.
bool Playback::pausesAtVerdict() const {
    if (!can().hasScript || m_goal || m_branches.both()) return false;
    const auto& [lab, player] = m_branches.shown();
    if (lab.subject().verdict == kNoEvent || !lab.isAtStepEnd(StepSize::Normal)) return false;
    const Verdict* verdict = lab.trace().verdictAt(lab.subject().verdict);
    if (!verdict || player.narrates()) return false;
    if (!lab.commands().empty() && lab.commands().back().step >= lab.step())
        return isMainResult(*verdict, lab.trace()) && !isAboutToReachGoal(lab);
    const bool goesOn = hasSteadyLoad(lab.world()) || std::ranges::any_of(lab.world().clients(), [](const auto& host) {
                            return host->client.isReal();
                        });
    return player.atEnd() && !goesOn && (verdict->isStuck || verdict->isResult) && !isAboutToReachGoal(lab);
}

bool Playback::continuesAfterCaption() {
    const std::optional<Asking> at = asking();
    const bool waitsForUser =
        (at && at->stage == Asking::Stage::Revealed) || (can().hasScript && m_branches.shown().player.isAtInvitation());
    if (playing() && (playing()->stopsAtCaption || waitsForUser)) pause();
    if (playing()) playing()->hurry = 0;
    if (!playing() || !m_readingPauses) return isPlaying();
    playing()->readsUntilUs = m_clock() + kShortestCaptionUs;
    playing()->captionStep = m_source->place().step;
    return false;
}

bool Playback::continuesAfter(Unit unit) {
    switch (unit) {
        case Unit::Input:
            if (can().hasScript && !m_goal && m_branches.shown().lab.isAtGoal()) break;
            if (!isPlaying()) return true;
            if (playing()->endStep > 0 ? m_source->place().step < playing()->endStep : !pausesAtVerdict()) return true;
            break;
        case Unit::Statement:
            if (!playing() || playing()->endStep == 0 || m_source->place().step < playing()->endStep) return true;
            break;
        case Unit::Waiting: return true;
        case Unit::Say:
            if (const ScriptPlayer& player = m_branches.shown().player;
                !player.atEnd() || player.isReplaying() || m_branches.both())
                return continuesAfterCaption();
            [[fallthrough]];
        case Unit::Ended:
            if (unit == Unit::Ended && isPlaying() && !m_goal && can().hasScript && m_branches.hasPlannedStarts())
                return true;
            if (can().hasScript && m_branches.shownId() == BranchInfo::kLesson)
                m_notify({Notice::Kind::LessonEnded, {}});
            m_goal.reset();
            break;
        case Unit::Quiet:
            m_notify({Notice::Kind::Stopped, say::onlyPings,
                      can().hasScript ? repairsOf(m_branches.shown().lab.world()) : std::vector<Repair>()});
            return false;
        case Unit::GoalReached:
            if (!std::exchange(m_goal, std::nullopt)) return isPlaying();
            break;
        case Unit::Interrupted:
            if (const Lab& lab = m_branches.shown().lab; lab.isFull()) stop(script::fullText(lab));
            break;
        case Unit::Idle:
            if (isPlaying()) stop(say::nothingIsPending);
            break;
        case Unit::Failed:
            m_goal.reset();
            stop(m_branches.shown().player.problem());
            break;
        case Unit::Ask: break;
    }
    pause();
    return false;
}

}  // namespace zab
