// SPDX-License-Identifier: GPL-3.0-or-later
// Play is Next, repeated: it makes a step at once, and then rests while the picture moves and the caption is read.
// Time flows only where there is nothing else to see, as in a timeout, and where it is too fast to follow.
#include "engine/runs/playback/keyframes.h"
#include "engine/runs/playback/movement.h"
#include "engine/runs/playback/playback.h"
#include "engine/simulator/lab/step_tracker.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::int64_t kWorkUs = 11'000;  ///< of a 16 ms slice; the rest is for requests and the hand-over
/// A stall of the machine is not made up for.
constexpr std::int64_t kLongestSliceUs = 100'000;
/// Above the first speed, Play no longer waits for readers. Above the second, no eye follows a single step.
constexpr double kFastestRead = 2.5, kFastestFollowed = 5;

double secondsOf(SimTime time) { return static_cast<double>(time.us) / 1e6; }

std::int64_t atSpeed(std::int64_t normalUs, double speed) {
    return static_cast<std::int64_t>(static_cast<double>(normalUs) / speed);
}

/// Returns the simulated seconds per second at which a wait of `gap` passes at 1×.
double speedOfWait(const PlayedRun& run, SimTime gap, bool isOnWay) {
    constexpr double kSpeedOfLastWait = 0.15, kLongestIdleSeconds = 2;
    const StepSubject& step = run.lab.subject();
    if (step.topic == StepTopic::Quorum && !step.isOver && gap < sec(1)) return kSpeedOfLastWait;
    const std::vector<Countdown> running = countdownsOf(run.lab.world());
    if (running.empty()) return std::max(run.player.narrates() ? 2.0 : 1.0, secondsOf(gap) / kLongestIdleSeconds);
    const double secondsWatched = isOnWay ? 3 : 5;
    const SimTime longest = std::max(gap, running.front().deadline - running.front().start);
    return std::max(1.0, secondsOf(longest) / secondsWatched);
}

}  // namespace

double Playback::speed() const {
    constexpr double kSpeedOfPreparation = 4;
    const auto* play = std::get_if<Playing>(&m_state);
    if (!play) return m_pacing.speed();
    const bool prepares = m_source->place().step < play->preparedAt;
    return m_pacing.speed() * std::max(prepares ? kSpeedOfPreparation : 1, play->hurry);
}

// What is left of a rest passes at the new speed.
void Playback::changePace(const Pacing& pacing) {
    const std::int64_t nowUs = m_clock();
    const auto rescale = [&](std::int64_t& untilUs) {
        const bool goesOn = untilUs > nowUs && pacing.isStepwise();
        untilUs = goesOn ? nowUs + atSpeed(untilUs - nowUs, pacing.speed() / m_pacing.speed()) : 0;
    };
    rescale(m_movesUntilUs);
    for (HeldCaption& caption : m_captions) rescale(caption.untilUs);
    m_pacing = pacing;
}

// A class is waiting for the answer or the caption, so the way there has a limit however much happens on it.
void Playback::hurryOn(int stops) {
    constexpr double kMostStopsAtNormalSpeed = 14;
    playing()->hurry = std::max(1.0, stops / kMostStopsAtNormalSpeed);
}

bool Playback::isUnderTraffic() const { return can().hasScript && m_branches.shown().lab.world().traffic().isOn; }

// --- Captions --------------------------------------------------------------------------------------------------------

bool Playback::keepsCaptionOf(const ScriptPlayer& player) const {
    return isPlaying() && player.narrates() && (player.asksQuestions() || isUnderTraffic()) && !m_branches.both();
}

bool Playback::waitsForReading() const {
    return m_readingPauses && !keepsCaptionOf(m_branches.shown().player) && !std::get<Playing>(m_state).isOneMotion &&
           speed() <= kFastestRead;
}

std::int64_t Playback::endOfReadingUs(std::int64_t readingUs) const {
    return m_clock() + atSpeed(readingUs, m_pacing.speed() <= kFastestRead ? m_pacing.speed() : 1);
}

void Playback::beginReading(std::int64_t step, int readingMs, bool isAnimated) {
    constexpr std::int64_t kLeadUs = 700'000;
    const std::int64_t readingUs = readingMs * std::int64_t{1000};
    m_leadUs = isAnimated ? kLeadUs : 0;
    for (HeldCaption& caption : m_captions) caption.untilUs = endOfReadingUs(readingUs);
    if (playing() && playing()->captionStep == step) playing()->readsUntilUs = m_clock() + readingUs;
}

void Playback::updateCaptions() {
    for (std::size_t i = 0; isPlaying() && can().hasScript && i < runCount(); ++i) {
        HeldCaption& caption = m_captions.at(i);
        const ScriptPlayer& player = runAt(i).player;
        if (m_clock() < caption.untilUs || (player.narrates() && !player.isAtStop(StepSize::Normal))) continue;
        ToldStep newest = newestStepOf(runAt(i));
        if (replacesCaption(newest.step, caption.told.step) || newest.result != caption.told.result)
            caption = {std::move(newest), endOfReadingUs(kShortestCaptionUs)};
    }
}

/// Returns how long the captions that this step would replace still have to stay.
std::int64_t Playback::unreadUsBefore(const Plan& plan) const {
    std::int64_t unreadUs = 0;
    for (std::size_t i = 0; waitsForReading() && i < runCount(); ++i) {
        const std::optional<NextStop>& stop = plan.stops.at(i);
        const HeldCaption& caption = m_captions.at(i);
        if (stop && (stop->isOfScript || (stop->step && replacesCaption(*stop->step, caption.told.step))))
            unreadUs = std::max(unreadUs, caption.untilUs - m_clock());
    }
    return unreadUs;
}

void Playback::showAction() {
    if (playing() && playing()->isOneMotion) pause();
    if (playing()) playing()->readsUntilUs = playing()->endStep = playing()->preparedAt = 0;
    if (playing()) playing()->flows = false;
    m_movesUntilUs = m_clock() + atSpeed(longestMotionMs(0) * std::int64_t{1000}, speed());
    m_captions.front() = {newestStepOf(m_branches.shown()), endOfReadingUs(kShortestCaptionUs)};
}

void Playback::endMotion(std::int64_t step) {
    if (step == m_source->place().step && can().hasScript) m_movesUntilUs = std::min(m_movesUntilUs, m_clock());
}

// --- Steps and waits -------------------------------------------------------------------------------------------------

Playback::Plan Playback::planStep() const {
    constexpr SimTime kShortestWait = msec(100), kLongestLead = msec(50), kIdleStretch = sec(60);
    const PlayedRun& shown = m_branches.shown();
    const bool isOnWay = std::get<Playing>(m_state).hurry > 0;
    Plan plan{m_source->place(), kNever};
    SimTime first = kNever;
    for (std::size_t i = 0; i < runCount(); ++i) {
        plan.stops.at(i) = nextStopOf(runAt(i));
        if (plan.stops.at(i)) first = std::min(first, plan.stops.at(i)->place.time);
    }
    if (first == kNever) return {plan.at, plan.at.time + kIdleStretch, speedOfWait(shown, {}, isOnWay)};
    // Compared runs that do the same make their step together.
    for (std::optional<NextStop>& stop : plan.stops)
        if (stop && stop->place.time > first + togetherSpan(shown.lab.world())) stop.reset();
    const SimTime gap = first - plan.at.time;
    const SimTime longestHop = shown.lab.world().traffic().delay * 2;
    const bool waits = gap >= kShortestWait + longestHop && !m_loops.isSkipping(shown.lab);
    // The messages that lead up to the step belong to its motion.
    plan.waitsUntil = waits ? first - std::min(kLongestLead, usec(gap.us / 8)) : plan.at.time;
    if (waits) plan.waitSpeed = speedOfWait(shown, gap, isOnWay);
    return plan;
}

SimTime Playback::timeAfter(std::int64_t sliceUs, double speed) {
    const double passingUs = playing()->unspentUs + static_cast<double>(sliceUs) * speed;
    const auto wholeUs = static_cast<std::int64_t>(passingUs);
    playing()->unspentUs = passingUs - static_cast<double>(wholeUs);
    return m_source->place().time + usec(wholeUs);
}

bool Playback::playUnit(SimTime limit) {
    const bool looksForLoops = can().hasScript && !m_branches.both() && !m_branches.shown().player.narrates();
    const std::int64_t from = m_source->place().step;
    const EventId first = looksForLoops ? m_branches.shown().lab.trace().size() : kNoEvent;
    const Unit unit = m_source->next(limit);
    if (unit == Unit::Waiting && m_source->place().time < limit) m_source->advanceTo(limit);
    if (unit == Unit::Waiting) return false;
    // A lesson sets its own pace, and a compared run may have news while this one repeats itself.
    m_sight = looksForLoops ? m_loops.see(m_branches.shown(), from, first) : LoopFinder::Sight::Usual;
    return continuesAfter(unit);
}

// If the machine is too slow for this speed, the rest is not made up for.
void Playback::flowTo(SimTime target, std::int64_t endUs) {
    playing()->flows = true;
    for (int units = 1; playUnit(target); ++units)
        if (units % 16 == 0 && m_clock() > endUs) return;
}

/// Returns whether the slice may go on.
bool Playback::playToStop(const Plan& plan, SimTime limit) {
    constexpr std::int64_t kRepeatUs = 250'000;
    const EventId first = m_branches.shown().lab.trace().size();
    m_unreadUs = unreadUsBefore(plan);
    for (HeldCaption& caption : m_captions)
        if (m_unreadUs > 0) caption.untilUs = 0;  // The picture keeps the old caption for the rest of its time.
    const auto isShortOfStop = [&](std::size_t i) {
        return plan.stops.at(i) && runAt(i).lab.step() < plan.stops.at(i)->place.step;
    };
    bool goesOn = playUnit(limit);
    while (goesOn && (isShortOfStop(0) || isShortOfStop(1))) goesOn = playUnit(limit);
    if (!playing()) return false;
    playing()->plan.reset();
    playing()->flows = speed() > kFastestFollowed || m_sight != LoopFinder::Sight::Usual;
    const Lab& lab = m_branches.shown().lab;
    std::int64_t restUs = longestMotionMs(keyframeSteps(lab, first).size()) * std::int64_t{1000};
    if (m_sight == LoopFinder::Sight::Repeat) restUs = kRepeatUs;
    if (m_sight == LoopFinder::Sight::Skipped || (lab.trace().size() == first && !m_branches.both())) restUs = 0;
    // At a high speed, several steps fit into what is left of the slice.
    const std::int64_t sinceUs = playing()->flows ? std::max(m_movesUntilUs, m_clock() - kWorkUs) : m_clock();
    m_movesUntilUs = sinceUs + atSpeed(restUs, speed()) + m_unreadUs;
    return goesOn;
}

/// Returns whether the run has moved.
bool Playback::playSteps(std::int64_t sliceUs, SimTime limit) {
    const std::int64_t endUs = m_clock() + kWorkUs;
    bool hasMoved = false;
    while (m_clock() >= m_movesUntilUs && m_clock() <= endUs) {
        const std::optional<Plan>& known = playing()->plan;
        const Plan plan = known && known->at == m_source->place() ? *known : planStep();
        playing()->plan = plan;
        if (m_source->place().time < plan.waitsUntil) {
            const SimTime reach = std::min(limit, timeAfter(std::exchange(sliceUs, 0), plan.waitSpeed * speed()));
            flowTo(std::min(reach, plan.waitsUntil), endUs);
            if (!playing()) return true;
            const bool hasArrived = m_source->place().time >= plan.waitsUntil;
            playing()->plan = Plan{m_source->place(), plan.waitsUntil, plan.waitSpeed, plan.stops};
            if (hasArrived) playing()->plan.reset();
            if (!hasArrived || speed() <= kFastestFollowed || m_clock() < playing()->readsUntilUs) return true;
            hasMoved = true;
        } else if (unreadUsBefore(plan) > atSpeed(m_leadUs, speed())) {
            break;
        } else {
            hasMoved = true;
            if (!playToStop(plan, limit)) break;
        }
    }
    return hasMoved;
}

// A real ensemble has no packets to watch, so each step stays for as long as its caption needs.
bool Playback::playObserved() {
    const RunPlace before = m_source->place();
    const std::int64_t endUs = m_clock() + kWorkUs;
    while (m_clock() >= m_movesUntilUs && m_clock() <= endUs) {
        m_movesUntilUs = std::max(m_movesUntilUs, m_clock() - kWorkUs) + atSpeed(kShortestCaptionUs, speed());
        if (!continuesAfter(m_source->stepForward(StepSize::Normal))) break;
    }
    return !isPlaying() || m_source->place() != before;
}

bool Playback::run(const std::function<bool()>& isGreeting) {
    if (!playing() || can().grows) return false;
    if (m_pacing.unlimited && !can().hasScript) {
        catchUp();
        return true;
    }
    const std::int64_t nowUs = m_clock();
    const std::int64_t sliceUs = std::min(kLongestSliceUs, nowUs - std::exchange(playing()->lastRunUs, nowUs));
    if (nowUs < playing()->readsUntilUs) return false;
    if (!can().hasScript && m_pacing.isStepwise()) return playObserved();
    if (can().hasScript && m_branches.shown().lab.isFull()) {
        continuesAfter(Unit::Interrupted);
        return true;
    }
    const std::optional<Asking> at = asking();
    if (playing()->hurry == 0 && !m_goal && at && at->stage != Asking::Stage::Revealed)
        hurryOn(wayToCaption(m_branches.shown()).stops);
    const RunPlace before = m_source->place();
    const SimTime limit = isGreeting ? before.time + usec(sliceUs) : kNever;
    while (isGreeting && isGreeting())
        if (!playUnit(limit)) return true;

    bool hasMoved = true;
    // Real clients and a compared run need the two clocks to keep pace, so there traffic flows.
    const bool trafficFlows = isUnderTraffic() && (isGreeting || m_branches.both() || speed() > kFastestFollowed);
    if (m_pacing.isStepwise() && !trafficFlows) {
        hasMoved = playSteps(sliceUs, limit) || m_source->place() != before;
    } else if (m_pacing.unlimited) {
        flowTo(limit, nowUs + kWorkUs);
    } else {
        const double flowSpeed = m_pacing.isStepwise() ? kTrafficSpeed * speed() : m_pacing.rate;
        flowTo(std::min(limit, timeAfter(sliceUs, flowSpeed)), nowUs + kWorkUs);
    }
    if (hasMoved) updateCaptions();
    return hasMoved && (can().hasPackets || !isPlaying() || m_source->place() != before);
}

}  // namespace zab
