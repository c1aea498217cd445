// SPDX-License-Identifier: GPL-3.0-or-later
// Plays the recent part of a run again without some of its faults, to see whether it still ends the same way.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/simulator/lab/lab.h"

#include <bitset>
#include <map>

namespace zab::why {

class Replays {
public:
    static constexpr std::size_t kMostFaults = 12;
    /// Each bit is an index into faults().
    using FaultSet = std::bitset<kMostFaults>;
    /// Whether a replay has come to the same outcome as the run.
    using Outcome = std::function<bool(const Lab&)>;
    struct Fault {
        Command command;
        EventId event = kNoEvent;
        SimTime time = {};
        std::size_t index = 0;  ///< in the run's commands
    };

    /// Leaves out no fault before `firstStep`.
    Replays(const Lab& run, std::int64_t firstStep, Outcome outcome);

    /// Returns the run's most recent faults, oldest first. The list is empty if the run cannot be replayed with
    /// changes.
    const std::vector<Fault>& faults() const { return m_faults; }
    /// Plays the run with all its faults under several seeds. False if the outcome is a matter of luck, and then
    /// leaving out a fault would prove nothing.
    Slices<bool> prepare();
    /// Says under how many of the seeds the outcome stays the same.
    enum class Persistence : std::uint8_t { Never, ByLuck, Always };
    Slices<Persistence> persistsWithout(FaultSet omitted);
    /// Whether the step limit was reached. Results from then on are meaningless.
    bool isExhausted() const { return m_stepsLeft <= 0; }

private:
    /// The run with all its faults and other random delays.
    struct Variant {
        std::uint64_t seed = 0;
        std::map<std::size_t, Lab> before = {};  ///< by fault: the state just before it
    };

    Slices<bool> play(Lab lab, std::size_t firstFault, FaultSet omitted, std::uint64_t seed, Variant* recorded);
    Slices<> runTo(Lab& lab, SimTime time);

    Lab m_run;
    Outcome m_outcome;
    std::vector<LoggedCommand> m_commands;  ///< up to the run's present step
    std::vector<Fault> m_faults;
    std::vector<Variant> m_variants;
    std::int64_t m_stepsLeft;
};

}  // namespace zab::why
