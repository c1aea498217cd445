// SPDX-License-Identifier: GPL-3.0-or-later
// The position in what is shown: one run, or two compared runs that move together.
#pragma once

#include "engine/runs/branches/branches.h"

#include <span>

namespace zab {

class Playhead {
public:
    /// Valid until `branches` shows or compares another branch.
    static std::unique_ptr<Playhead> of(Branches& branches, Alignment alignment);
    virtual ~Playhead() = default;

    /// The shown run comes first.
    virtual std::span<PlayedRun* const> runs() const = 0;
    PlayedRun& shown() const { return *runs().front(); }
    bool compares() const { return runs().size() > 1; }
    /// The run whose captions count: the shown one, unless only the other one has any.
    PlayedRun& narrator() const;

    // These do what ScriptPlayer's functions of the same name do.
    virtual Unit next(SimTime limit) = 0;
    virtual SimTime freeUntil() = 0;
    virtual Unit stepForward(StepSize size) = 0;
    virtual void stepBack(StepSize size) = 0;
    /// One of runs() was moved on its own, and the other one joins it.
    virtual void follow(const PlayedRun& moved) = 0;

    void advanceTo(SimTime time) const;
    /// To the end of all that happens up to `time`, within what has been played.
    void seekTime(SimTime time);
    Unit nextCaption();
    void previousCaption();
    /// To the caption with this number, from 1; 0 is the start of the run.
    Unit seekCaption(int number);

private:
    virtual void seek(Instant instant, bool isEnd) = 0;
};

}  // namespace zab
