// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/simulated_source.h"

#include "engine/runs/playback/pacing.h"
#include "engine/simulator/lab/detail.h"
#include "engine/simulator/lab/step_topics.h"
#include "engine/simulator/lab/step_tracker.h"

#include <algorithm>
#include <array>

namespace zab {
namespace {

/// What a run has done since that event was routine.
bool isAllRoutine(const Lab& lab, EventId first) {
    return lab.trace().size() == first || (lab.steps() && lab.steps()->wasRoutine());
}

bool isOfJoining(const Event& e) {
    using enum MessageType;
    constexpr std::array kPackets{FollowerInfo, ObserverInfo, LeaderInfo, AckEpoch, Diff,
                                  Trunc,        Snap,         NewLeader,  UpToDate};
    return std::ranges::count(kPackets, e.message) > 0 || e.kind == EventKind::NewLeaderAccepted;
}

// A picture that does not move for seconds seems to wait for Next.
double motionCostOf(const PlayedRun& run, EventId first) {
    if (run.lab.trace().size() == first) return 0;
    if (isAllRoutine(run.lab, first)) return Pacer::kNoiseCost;
    const bool isUnseen = run.lab.anyEvent(first, isOfJoining) && !run.player.shownDetails().has(Detail::Sync);
    return isUnseen ? Pacer::kNoiseCost : 1;
}

bool hasResultOfLastAction(const Trace& trace) {
    const Verdict* verdict = trace.lastVerdict(trace.size());
    const Event* action = trace.lastMoment(EventKind::Command, trace.size());
    return verdict && action && verdict->isResult && verdict->event >= action->id;
}

constexpr int kMostUnitsAhead = 20'000;

/// The topics that are missing here, such as the steps of a write, have short captions that are always the same.
bool needsTimeToRead(StepTopic topic) {
    using enum StepTopic;
    constexpr std::array kTopics{None, Alarm, Notice,   VoteForSelf, NewRound, Compare, Stall,  Quorum,
                                 Join, Wait,  NewEpoch, Synchronize, CatchUp,  Serve,   Expiry, Recipe};
    return std::ranges::count(kTopics, topic) > 0;
}

}  // namespace

RunSource::Played SimulatedSource::playNext(SimTime limit, bool isWatched) {
    const Trace &own = shown().lab.trace(), &beside = other().lab.trace();
    const EventId before = own.size(), besideBefore = beside.size();
    const std::int64_t from = shown().lab.step();
    Played played{next(limit)};
    // A lesson sets its own pace, and a compared run may have news while this one repeats itself.
    if (!both() && !shown().player.narrates()) {
        const LoopFinder::Sight sight = m_loops.see(shown(), from, before);
        if (sight == LoopFinder::Sight::Repeat && own.size() > before) played.cost = Pacer::kNoiseCost;
        if (sight != LoopFinder::Sight::Usual) return played;
    }
    if (own.size() > before || beside.size() > besideBefore)
        played.cost =
            isAllRoutine(shown().lab, before) && isAllRoutine(other().lab, besideBefore) ? Pacer::kNoiseCost : 1;
    if (!isWatched || own.size() == before || !shown().player.isAtStop(StepSize::Normal)) return played;
    const StepSubject& step = shown().lab.subject();
    played.needsReading = shown().player.narrates() || step.verdict != kNoEvent || needsTimeToRead(step.topic);
    if (!played.needsReading) played.cost += 1;
    return played;
}

void SimulatedSource::advanceTo(SimTime time) {
    shown().lab.advanceTo(time);
    if (both()) other().lab.advanceTo(time);
}

Unit SimulatedSource::stepForward(StepSize size) {
    if (!both()) return shown().player.stepForward(size);
    const bool isCoarse = isLecturePace(size) && m_alignment == Alignment::Time;
    return isCoarse && narrator().player.isPreparing() ? nextCaption() : both()->stepForward(size, m_alignment);
}

void SimulatedSource::stepBack(StepSize size) {
    if (both()) both()->stepBack(size, m_alignment);
    else shown().player.stepBack(size);
}

void SimulatedSource::seekStep(std::int64_t step) {
    lead(shown(), [step](PlayedRun& run) {
        run.player.seek(step);
        return run.lab.step() < step && run.player.interrupted() ? Unit::Interrupted : Unit::Input;
    });
}

void SimulatedSource::seekTime(SimTime time) {
    ScriptPlayer& player = shown().player;
    const SimTime end = std::max(player.frontierTime(), other().player.frontierTime());
    const Instant instant{std::clamp(time, SimTime(), end), Instant::kAll};
    if (both()) both()->seek(instant);
    else if (time >= end) player.seek(player.frontier());  // seeking by time would pass a question that is open there
    else player.seek(instant);
}

Unit SimulatedSource::lead(PlayedRun& leader, const LockStep::Move& move) const {
    return both() ? both()->lead(leader, move) : move(leader);
}

void SimulatedSource::follow(const PlayedRun& moved) const {
    if (both()) both()->seek(moved.lab.instant());
}

Unit SimulatedSource::nextCaption() const {
    return lead(narrator(), [](PlayedRun& run) { return run.player.nextBeat(); });
}

void SimulatedSource::previousCaption() const {
    PlayedRun& run = narrator();
    run.player.previousBeat();
    follow(run);
}

double SimulatedSource::costOfWayToCaption() const {
    PlayedRun ahead(shown());
    double cost = 0;
    for (int units = 0; units < kMostUnitsAhead; ++units) {
        const EventId before = ahead.lab.trace().size();
        const Unit unit = ahead.player.next();
        if (unit != Unit::Input && unit != Unit::Statement && unit != Unit::GoalReached) break;
        cost += motionCostOf(ahead, before);
    }
    return cost;
}

SimulatedSource::Way SimulatedSource::wayToResult() const {
    constexpr SimTime kLongestWait = sec(60);
    PlayedRun ahead(shown());
    const Trace& trace = ahead.lab.trace();
    Way way{0, ahead.lab.step()};
    const Event* action = trace.lastMoment(EventKind::Command, trace.size());
    if (!action) return way;
    const SimTime limit = action->time + kLongestWait;
    double cost = 0;
    for (int units = 0; units < kMostUnitsAhead && !hasResultOfLastAction(trace); ++units) {
        const EventId before = trace.size();
        if (ahead.player.next(limit) != Unit::Input) break;
        cost += motionCostOf(ahead, before);
        if (hasResultOfLastAction(trace) || !isAllRoutine(ahead.lab, before)) way = {cost, ahead.lab.step()};
    }
    return way;
}

double SimulatedSource::costInMotion(EventId first) const { return motionCostOf(shown(), first); }

Unit SimulatedSource::seekCaption(int number) const {
    return lead(narrator(), [number](PlayedRun& run) {
        while (run.player.saysDone() >= number && run.player.previousBeat()) {}
        Unit unit = Unit::Say;
        while (run.player.saysDone() < number && (unit == Unit::Say || unit == Unit::Ask)) unit = run.player.nextBeat();
        return unit;
    });
}

}  // namespace zab
