// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/branches/playhead.h"

#include <algorithm>

namespace zab {
namespace {

class SingleRun : public Playhead {
public:
    explicit SingleRun(PlayedRun& run) : m_runs{&run} {}

    std::span<PlayedRun* const> runs() const override { return m_runs; }
    Unit next(SimTime limit) override { return shown().player.next(limit); }
    SimTime freeUntil() override { return shown().player.freeUntil(); }
    Unit stepForward(StepSize size) override { return shown().player.stepForward(size); }
    void stepBack(StepSize size) override { shown().player.stepBack(size); }
    void follow(const PlayedRun&) override {}

private:
    // Seeking by time to the end would pass a question that is open there.
    void seek(Instant instant, bool isEnd) override {
        ScriptPlayer& player = shown().player;
        if (isEnd) player.seek(player.frontier());
        else player.seek(instant);
    }

    std::array<PlayedRun*, 1> m_runs;
};

class ComparedRuns : public Playhead {
public:
    ComparedRuns(Branches& branches, Alignment alignment)
        : m_runs{&branches.shown(), &branches.run(branches.besideId())},
          m_both(*branches.both()),
          m_alignment(alignment) {}

    std::span<PlayedRun* const> runs() const override { return m_runs; }
    Unit next(SimTime limit) override { return m_both.next(limit); }
    SimTime freeUntil() override { return m_both.freeUntil(); }
    Unit stepForward(StepSize size) override {
        const bool isCoarse = stopsAtKeyMoments(size) && m_alignment == Alignment::Time;
        return isCoarse && narrator().player.isPreparing() ? nextCaption() : m_both.stepForward(size, m_alignment);
    }
    void stepBack(StepSize size) override { m_both.stepBack(size, m_alignment); }
    void follow(const PlayedRun& moved) override { m_both.seek(moved.lab.instant()); }

private:
    void seek(Instant instant, bool) override { m_both.seek(instant); }

    std::array<PlayedRun*, 2> m_runs;
    LockStep& m_both;
    Alignment m_alignment;
};

}  // namespace

std::unique_ptr<Playhead> Playhead::of(Branches& branches, Alignment alignment) {
    if (branches.both()) return std::make_unique<ComparedRuns>(branches, alignment);
    return std::make_unique<SingleRun>(branches.shown());
}

PlayedRun& Playhead::narrator() const {
    for (PlayedRun* run : runs())
        if (run->player.tells()) return *run;
    return shown();
}

void Playhead::advanceTo(SimTime time) const {
    for (PlayedRun* run : runs()) run->lab.advanceTo(time);
}

void Playhead::seekTime(SimTime time) {
    SimTime end;
    for (const PlayedRun* run : runs()) end = std::max(end, run->player.frontierTime());
    seek({std::clamp(time, SimTime(), end), Instant::kAll}, time >= end);
}

Unit Playhead::nextCaption() {
    PlayedRun& run = narrator();
    const Unit unit = run.player.nextBeat();
    follow(run);
    return unit;
}

void Playhead::previousCaption() {
    PlayedRun& run = narrator();
    run.player.previousBeat();
    follow(run);
}

Unit Playhead::seekCaption(int number) {
    PlayedRun& run = narrator();
    while (run.player.saysDone() >= number && run.player.previousBeat()) {}
    Unit unit = Unit::Say;
    while (run.player.saysDone() < number && (unit == Unit::Say || unit == Unit::Ask)) unit = run.player.nextBeat();
    follow(run);
    return unit;
}

}  // namespace zab
