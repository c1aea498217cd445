// SPDX-License-Identifier: GPL-3.0-or-later
// The stages of recreateRun(): choose a part of the incident, plan faults and load, play them, and compare.
#pragma once

#include "engine/real_ensemble/recreation/recreated.h"

namespace zab::real::recreation {

using Step = RecreatedStep;
using Kind = RecreatedStep::Kind;

/// Faults on several servers that are this close are taken for one.
constexpr WallTime kSameMomentMs = 100;

/// The time for which one leader served.
struct Term {
    MyId leader = kNoServer;
    std::optional<Epoch> epoch;
    WallTime from = 0, to = 0;
    const Election* election = nullptr;  ///< nullptr if the logs only name this leader
};

struct Plan {
    const Incident& incident;
    std::int64_t tickMs = 2000, initLimit = 10, syncLimit = 5;
    WallTime from = 0, to = 0;
    bool isExcerpt = false, hasFewerSessions = false;
    std::vector<Term> terms = {};
    bool beginsWithLeader = false;   ///< the first term began before `from`
    std::vector<MyId> running = {};  ///< at `from`
    std::vector<Step> steps = {};    ///< in order of time
    /// These fields count the real ensemble's outcomes for the chosen sessions and writes.
    std::int64_t expiries = 0, voidExpiries = 0, lostWrites = 0;
    bool refusesClient = false;

    [[nodiscard]] bool covers(WallTime at) const { return at >= from && at <= to; }
    [[nodiscard]] std::int64_t syncMs() const { return tickMs * syncLimit; }
    /// Quiet periods and session timeouts are cut to this length, which exceeds initLimit and syncLimit.
    [[nodiscard]] std::int64_t quietMs() const {
        return tickMs * std::max<std::int64_t>(30, 2 * (initLimit + syncLimit));
    }
    /// The newest term that began by then; nullptr if there is none.
    [[nodiscard]] const Term* termAt(WallTime at) const;
    void sortSteps();
};

/// Sets the settings, the part of the incident and its terms.
Plan choosePart(const Incident& incident, WallTime notBefore);
void planFaults(Plan& plan);
void planLoad(Plan& plan);
/// The `disk` lines that give the servers their epochs and zxids at the beginning.
std::vector<std::string> initialDisks(const Plan& plan);

struct PlayedTerm {
    MyId leader = kNoServer;
    Epoch epoch = 0;
    std::int64_t outageMs = 0;  ///< the length of the outage before this term
    std::int64_t cutOffMs = 0;  ///< the time since the previous leader lost a link, which it noticed only later
    std::map<MyId, std::vector<SyncMode>> syncs = {};
};

struct PlayedHistory {
    std::vector<PlayedTerm> terms;
    std::int64_t openOutageMs = 0;  ///< at the end
    std::int64_t expiries = 0, voidExpiries = 0, lostWrites = 0;
    bool refusesClient = false;
    std::vector<MyId> keepers;  ///< servers that end in a newer epoch with some lost writes still in their logs
};

/// From the incident's time to the simulator's milliseconds, with quiet stretches shortened.
class TimeMap {
public:
    explicit TimeMap(const Plan& plan);
    [[nodiscard]] std::int64_t operator()(WallTime at) const;
    [[nodiscard]] bool shortens() const { return m_shortens; }

private:
    std::map<WallTime, std::int64_t> m_marks;
    bool m_shortens = false;
};

/// Plays the plan, and writes its lines into `run`. How many writes a step needs depends on the run so far.
Slices<PlayedHistory> play(const Plan& plan, const TimeMap& times, RecreatedRun& run);
RecreatedComparison compare(const Plan& plan, const TimeMap& times, const PlayedHistory& outcome);
/// Whether two runs differ from the logs in the same ways, apart from fractions of a second.
bool turnOutAlike(const RecreatedComparison& one, const RecreatedComparison& other);

/// Formats the servers for a command, each after a space: " S1 S2".
std::string serverWords(const std::vector<MyId>& servers);

}  // namespace zab::real::recreation
