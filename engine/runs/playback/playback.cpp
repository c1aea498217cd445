// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/playback.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/document/run_place.h"
#include "engine/runs/playback/result_spans.h"
#include "engine/script/player/until.h"
#include "engine/simulator/lab/step_ends.h"
#include "engine/simulator/lab/step_tracker.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::int64_t kWorkUs = 11'000;  ///< of a 16 ms slice; the rest is for requests and the hand-over
constexpr std::int64_t kLongestSliceUs = 100'000;
constexpr std::int64_t kNormalStepUs = 1'000'000;  ///< to read what has just happened
constexpr double kStepReadingUs = 1'500'000;       ///< the same at 1×, if no class is waiting for an answer
constexpr double kWatchedRate = 10;                ///< inputs per second that a class can follow

std::int64_t readingTimeUs(const Trace& trace) {
    for (EventId id = trace.size() - 1; id >= trace.firstKept() && id >= trace.size() - 3; --id) {
        const Event& e = trace.at(id);
        if (e.kind != EventKind::Say) continue;
        return std::min<std::int64_t>(900'000 + 45'000 * std::ssize(trace.text(e.text)), 7'000'000);
    }
    return 0;
}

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

/// The simulated time of a slice, if `speed` is the simulated seconds per second at 1×.
SimTime scaledSlice(std::int64_t sliceUs, double speed, const Pacing& pacing) {
    return usec(static_cast<std::int64_t>(static_cast<double>(sliceUs) * speed * pacing.rate / Pacing().rate));
}

}  // namespace

Playback::Playback(Branches& branches, Clock clock, Notify notify)
    : m_branches(branches), m_clock(std::move(clock)), m_notify(std::move(notify)) {}

void Playback::setPacing(const Pacing& pacing, bool readingPauses) {
    m_pacing = pacing;
    m_pacer.setPacing(pacing);
    m_readingPauses = readingPauses;
    if (playing()) playing()->restUs = 0;
}

void Playback::reset(RunSource* source) {
    pause();
    m_state = Paused{};
    m_goal.reset();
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
    m_pacer.restart();
    if (!can().hasPackets) m_pacer.spend(-1);  // there is nothing to watch on the way to the first event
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
    if (pace) m_pacer.setPacing(*pace);
    start();
}

void Playback::pause() {
    if (isPlaying()) m_state = Paused{};
    if (m_pacer.pacing() != m_pacing) m_pacer.setPacing(m_pacing);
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

void Playback::endReadingPause() {
    if (playing()) playing()->holdUntilUs = 0;
    if (playing() && playing()->isOneMotion) pause();
}

// --- Steps -----------------------------------------------------------------------------------------------------------

RunSource& Playback::paused() {
    pause();
    return *m_source;
}

StepSubject Playback::subjectOf(const PlayedRun& run) const {
    const Lab& lab = run.lab;
    StepSubject subject = isPlaying() && lab.steps() ? lab.steps()->mainSubject() : lab.subject();
    if (run.player.narrates()) subject.verdict = kNoEvent;  // it could answer the lesson's next question
    return isPlaying() && !isTracked(m_stepSize) ? subject : detailOf(std::move(subject), m_stepSize, lab.trace());
}

void Playback::stepForward(StepSize size) {
    const bool isLesson = can().hasScript && m_branches.shownId() == BranchInfo::kLesson && !m_branches.both();
    if (isLesson && isLecturePace(size) && m_branches.shown().player.isLessonOver()) return stop(say::lessonIsOver);
    afterMove(paused().stepForward(size), [this](Unit unit) {
        if (unit == Unit::Quiet && m_branches.both() && alignment() == Alignment::Moment) stop(say::noCommonMoment);
        else continuesAfter(unit);
    });
}

void Playback::stepBack(StepSize size) {
    pause();
    if (isLecturePace(size) && backToQuestion()) return;
    const std::int64_t from = m_source->place().step, start = can().hasScript ? m_branches.start().step : 0;
    m_source->stepBack(size);
    if (can().hasScript && m_branches.shown().lab.goal() && m_source->place() < m_branches.start())
        return seekPlace(m_branches.start());                                       // a challenge takes no earlier move
    if (from > start && m_source->place().step < start) m_source->seekStep(start);  // the sandbox as it was opened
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
        const SimulatedSource::Way way = m_simulated.wayToResult();
        return skips || way.cost == 0 ? paused().seekStep(way.endStep) : startMotion(way);
    }
    if (!player.narrates()) return stepForward(StepSize::Normal);
    const double cost = skips ? 0 : m_simulated.costOfWayToCaption();
    if (cost == 0) nextCaption(false);
    else startMotion({cost});
}

void Playback::startMotion(const SimulatedSource::Way& way) {
    constexpr double kLongestSeconds = 6, kSlowestRate = 1.6;
    start();
    if (!playing()) return;
    playing()->stopsAtCaption = playing()->isOneMotion = true;
    playing()->endStep = way.endStep;
    if (m_pacing.mode != Pacing::Mode::Events) return;
    const double speed = m_pacing.rate / Pacing().rate;
    m_pacer.setPacing({Pacing::Mode::Events, std::max(kSlowestRate, way.cost / kLongestSeconds) * speed});
    m_pacer.spend(-1);  // The key has been pressed, so the first step comes at once.
}

bool Playback::backToQuestion() {
    const std::optional<Asking> at = asking();
    if (!at || at->stage != Asking::Stage::Revealed) return false;
    paused().seekStep(at->question->askedStep);
    return true;
}

// --- Play ------------------------------------------------------------------------------------------------------------

bool Playback::run(const std::function<bool()>& isGreeting) {
    if (!playing() || can().grows) return false;
    if (m_pacing.unlimited && !can().hasScript) {
        catchUp();
        return true;
    }
    const std::int64_t nowUs = m_clock(), passedUs = nowUs - std::exchange(playing()->lastRunUs, nowUs);
    if (nowUs < playing()->holdUntilUs) return false;
    hurryToAnswer();
    m_pacer.pass(passedUs);
    const RunPlace before = m_source->place();
    if (can().hasScript && m_branches.shown().lab.isFull()) {
        continuesAfter(Unit::Interrupted);
        return true;
    }
    const SimTime limit = isGreeting ? before.time + usec(std::min(passedUs, kLongestSliceUs)) : kNever;
    while (isGreeting && isGreeting()) {
        const Unit unit = m_source->next(limit);
        if (unit == Unit::Waiting) m_source->advanceTo(limit);
        if (unit == Unit::Waiting || !continuesAfter(unit)) return true;
    }
    const Pacing& pacing = m_pacer.pacing();
    const std::int64_t sliceUs = std::min(passedUs, kLongestSliceUs);
    if (pacing.unlimited) {
        playEvents(limit);
    } else if (pacing.mode == Pacing::Mode::VirtualTime) {
        playVirtualTime(std::min(limit, m_source->place().time + usec(m_pacer.takeVirtual())));
    } else if (isUnderTraffic()) {
        m_pacer.waited();
        playVirtualTime(std::min(limit, before.time + scaledSlice(sliceUs, kTrafficSpeed, pacing)));
    } else if (can().hasScript && m_simulated.skipsLoop()) {
        m_pacer.waited();
        playEvents(limit);
    } else {
        playEvents(std::min(limit, limitOfCountdowns(sliceUs)));
    }
    return can().hasPackets || !isPlaying() || m_source->place() != before;
}

bool Playback::isUnderTraffic() const { return can().hasScript && m_branches.shown().lab.world().traffic().isOn; }

// Nothing but routine traffic happens while a timeout runs out, so play would pass it in an instant.
SimTime Playback::limitOfCountdowns(std::int64_t passedUs) const {
    constexpr double kSpeedOfLastWait = 0.15;
    const bool isOneMotion = std::get<Playing>(m_state).isOneMotion;
    if (!can().hasScript || (asking() && !isOneMotion)) return kNever;
    const double secondsWatched = isOneMotion ? 3 : 5;
    const Lab& lab = m_branches.shown().lab;
    double speed = kSpeedOfLastWait;
    if (lab.subject().topic != StepTopic::Quorum || lab.subject().isOver) {
        const std::vector<Countdown> running = countdownsOf(lab.world());
        if (running.empty()) return kNever;
        speed = std::max(
            1.0, static_cast<double>((running.front().deadline - running.front().start).us) / 1e6 / secondsWatched);
    }
    return lab.world().now() + scaledSlice(passedUs, speed, m_pacer.pacing());
}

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

// A class is waiting for the answer, so play takes about the same time however much happens on the way.
void Playback::hurryToAnswer() {
    constexpr double kMovingSeconds = 11;
    constexpr std::int64_t kRestingUs = 5'000'000;
    const std::optional<Asking> at = asking();
    if (playing()->restUs > 0 || playing()->isOneMotion || m_goal) return;
    if (!at || at->stage == Asking::Stage::Revealed) return;
    if (m_pacing.unlimited || m_pacing.mode != Pacing::Mode::Events) return;
    const Question& question = *at->question;
    const double work = static_cast<double>(question.inputs) + Pacer::kNoiseCost * static_cast<double>(question.pings);
    m_pacer.setPacing({Pacing::Mode::Events, std::max(1.0, work / kMovingSeconds / Pacing().rate) * m_pacing.rate});
    playing()->restUs = std::min(kNormalStepUs, kRestingUs / std::max<std::int64_t>(1, question.normalSteps)) + 1;
}

// If the machine is too slow for this speed, the rest is not made up for.
void Playback::playVirtualTime(SimTime target) {
    const std::int64_t endUs = m_clock() + kWorkUs;
    do {
        const Unit unit = m_source->next(target);
        if (unit == Unit::Waiting && m_source->place().time < target) m_source->advanceTo(target);
        if (unit == Unit::Waiting || !continuesAfter(unit)) return;
    } while (m_clock() <= endUs);
}

void Playback::playEvents(SimTime limit) {
    const std::int64_t endUs = m_clock() + kWorkUs, restUs = playing()->restUs;
    const Pacing& chosen = restUs > 0 ? m_pacing : m_pacer.pacing();
    const bool isWatched =
        m_readingPauses && !playing()->isOneMotion && !chosen.unlimited && chosen.rate <= kWatchedRate;
    for (int units = 1; m_pacer.mayFire(); ++units) {
        const EventId first = playing()->isOneMotion ? m_branches.shown().lab.trace().size() : kNoEvent;
        const auto [unit, cost, needsReading] = m_source->playNext(limit, isWatched);
        if (unit == Unit::Waiting && limit != kNever) {
            m_pacer.waited();
            return m_source->advanceTo(limit);
        }
        if (!continuesAfter(unit)) return;
        m_pacer.spend(first == kNoEvent ? cost : std::min(cost, m_simulated.costInMotion(first)));
        if (needsReading) {
            playing()->holdUntilUs =
                m_clock() +
                (restUs > 0 ? restUs : static_cast<std::int64_t>(kStepReadingUs * Pacing().rate / chosen.rate));
            return;
        }
        if (units % 16 == 0 && m_clock() > endUs) return;
    }
    glide(limit);
}

// Between two inputs the clock moves toward the next one, so that packets are seen to travel.
void Playback::glide(SimTime limit) {
    const SimTime due = m_source->freeUntil(), now = m_source->place().time;
    if (due == kNever) return;
    const double left = 1 - m_pacer.way(), perSlice = m_pacer.pacing().rate * 0.016;
    const double share = left <= 0 ? 0 : perSlice / (left + perSlice);
    const SimTime to = now + usec(static_cast<std::int64_t>(static_cast<double>((due - now).us) * share));
    if (to > now && to < due) m_source->advanceTo(std::min(to, limit));
}

bool Playback::continuesAfterCaption() {
    const std::optional<Asking> at = asking();
    const bool waitsForUser =
        (at && at->stage == Asking::Stage::Revealed) || (can().hasScript && m_branches.shown().player.isAtInvitation());
    if (playing() && (playing()->stopsAtCaption || waitsForUser)) pause();
    if (!playing() || !m_readingPauses) return isPlaying();
    for (const PlayedRun* run : {&m_simulated.shown(), &m_simulated.other()})
        playing()->holdUntilUs = std::max(playing()->holdUntilUs, m_clock() + readingTimeUs(run->lab.trace()));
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
        case Unit::Waiting: return true;
        case Unit::Say:
            if (const ScriptPlayer& player = m_branches.shown().player;
                !player.atEnd() || player.isReplaying() || m_branches.both())
                return continuesAfterCaption();
            [[fallthrough]];
        case Unit::Ended:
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
