// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/playback/simulated_source.h"

#include "engine/runs/playback/pacing.h"

#include <algorithm>

namespace zab {
namespace {

/// Only timers and pings, from that event on.
bool isAllNoise(const Trace& trace, EventId first) {
    for (EventId id = first; id < trace.size(); ++id)
        if (!isNoise(trace.at(id))) return false;
    return true;
}

}  // namespace

RunSource::Played SimulatedSource::playNext(SimTime limit, bool isWatched) {
    const Trace &own = shown().lab.trace(), &beside = other().lab.trace();
    const EventId before = own.size(), besideBefore = beside.size();
    Played played{next(limit)};
    if (own.size() > before || beside.size() > besideBefore)
        played.cost = isAllNoise(own, before) && isAllNoise(beside, besideBefore) ? Pacer::kNoiseCost : 1;
    played.needsReading = isWatched && shown().player.tells() && endsStep(StepSize::Milestone, own, before, own.size());
    return played;
}

void SimulatedSource::advanceTo(SimTime time) {
    shown().lab.advanceTo(time);
    if (both()) other().lab.advanceTo(time);
}

Unit SimulatedSource::stepForward(StepSize size) {
    if (!both()) return shown().player.stepForward(size);
    const bool isCoarse = stopsAtKeyMoments(size) && m_alignment == Alignment::Time;
    return isCoarse && narrator().player.isPreparing() ? nextCaption() : both()->stepForward(size, m_alignment);
}

void SimulatedSource::stepBack(StepSize size) {
    if (both()) both()->stepBack(size, m_alignment);
    else shown().player.stepBack(size);
}

void SimulatedSource::seekStep(std::int64_t step) {
    shown().player.seek(step);
    follow(shown());
}

void SimulatedSource::seekTime(SimTime time) {
    ScriptPlayer& player = shown().player;
    const SimTime end = std::max(player.frontierTime(), other().player.frontierTime());
    const Instant instant{std::clamp(time, SimTime(), end), Instant::kAll};
    if (both()) both()->seek(instant);
    else if (time >= end) player.seek(player.frontier());  // seeking by time would pass a question that is open there
    else player.seek(instant);
}

void SimulatedSource::follow(const PlayedRun& moved) const {
    if (both()) both()->seek(moved.lab.instant());
}

Unit SimulatedSource::nextCaption() const {
    PlayedRun& run = narrator();
    const Unit unit = run.player.nextBeat();
    follow(run);
    return unit;
}

void SimulatedSource::previousCaption() const {
    PlayedRun& run = narrator();
    run.player.previousBeat();
    follow(run);
}

Unit SimulatedSource::seekCaption(int number) const {
    PlayedRun& run = narrator();
    while (run.player.saysDone() >= number && run.player.previousBeat()) {}
    Unit unit = Unit::Say;
    while (run.player.saysDone() < number && (unit == Unit::Say || unit == Unit::Ask)) unit = run.player.nextBeat();
    follow(run);
    return unit;
}

}  // namespace zab
