// SPDX-License-Identifier: GPL-3.0-or-later
// What the user is trying out: the set-up, the actions, the participants, the baseline and the result.
#pragma once

#include "engine/simulator/verdicts/outline.h"
#include "engine/simulator/verdicts/ranks.h"
#include "engine/simulator/verdicts/tracked_items.h"
#include "engine/simulator/world/command_traits.h"

#include <set>

namespace zab {

/// One sentence about an experiment.
struct ResultLine : Change {
    Rank rank = Rank::Detail;
    EventId since = kNoEvent;   ///< The fact has been known since this event.
    EventId action = kNoEvent;  ///< the newest action of the reporting case; none for a change from the baseline
    bool isOfRequest = false;
    bool isNews = true;         ///< It has become true since the last actions.
    bool isOfOldWatch = false;  ///< Its watch is left from an earlier experiment, or had fired before the fault.
};

/// The Referee keeps a single Experiment, and reuses it when an action begins the next experiment.
class Experiment {
public:
    /// An action, and what was still unfinished when it was made.
    struct Action {
        EventId event = kNoEvent;
        CommandTraits traits = {};
        bool followsBookmark = false, followsOpenFault = false, followsOpenRequest = false, followsResult = false;
    };
    /// The lines that one case currently reports.
    struct Report {
        int source = 0;
        bool isFinal = false;
        std::vector<ResultLine> lines = {};
    };

    /// A fault must be added before it is carried out, because it may destroy the items whose state the baseline
    /// records.
    void add(const Action& action, const Reach& reach, const ServiceObserver& services);
    /// Forgets all actions. These participants, and those of their znodes that exist, are the set-up of the next fault.
    void startAfresh(const Participants& participants, const Reach& reach);
    /// Replaces the earlier report of the same case.
    void report(const Report& report, const Reach& reach);
    void withdraw(int source) {
        std::erase_if(m_outcomes, [source](const CaseLine& one) { return one.source == source; });
    }
    /// Finds out who the administrators are. Call it after each command, and after isAdministratorLeaving() for it.
    void noteAdministrator(const Command& command, const CommandTraits& traits, const World& world);
    /// These clients have connected, and then asked for nothing but changes of the members. Some may have left since.
    const std::set<ClientId>& administrators() const { return m_administrators; }
    /// An administrator that closes its session ends its action, instead of making another one.
    bool isAdministratorLeaving(const CommandTraits& traits) const;
    /// Tracks the item and adds its path to the participants. See Baseline::touch() for `isChanged`.
    void touch(const TrackedItem& item, const Reach& reach, bool isChanged = false);

    const ExperimentOutline& outline() const { return m_outline; }
    Baseline& baseline() { return m_baseline; }
    const Baseline& baseline() const { return m_baseline; }
    const CommandTraits& lastAction() const { return m_last; }
    ServerSet inServiceBeforeLastActions() const { return m_inService; }
    bool areElectionsFailing() const;
    /// See Verdict::isRoutine.
    bool isRoutine(std::span<const ResultLine> result, const Reach& reach) const;

    /// Returns all lines that are currently true, sorted by rank. The first resultLength() of them form the result.
    std::vector<ResultLine> lines(const Reach& reach, const ServiceObserver& services) const;
    static std::size_t resultLength(const std::vector<ResultLine>& lines);
    /// Returns the topic that decides which view is shown beside a result.
    static Verdict::Topic topicOf(std::span<const ResultLine> result);

private:
    struct CaseLine {
        ResultLine line;
        int source = 0;  ///< the number of the reporting case, or 0 once it is closed
        /// A line for which isPassing() is true holds only while this digest stays the same.
        std::optional<std::uint64_t> circumstances;
        CommandTraits::Part part = {};  ///< The last action before the report was aimed at this.
        Epoch epoch = 0;                ///< This was the epoch of the working leader then, or 0.
    };

    // Boundaries and participants (experiment.cpp)
    bool isMadeTogether(const Action& action, SimTime now) const;
    bool beginsAnother(const Action& action, const Reach& reach) const;
    bool beginsRace(const CommandTraits& next) const;
    void begin(const Action& action);
    void beginLastActions(const Action& action, const Reach& reach, const ServiceObserver& services);
    void addParticipants(const CommandTraits& traits, const Reach& reach);

    // The result (result.cpp)
    std::vector<ResultLine> changes(const Reach& reach, const ServiceObserver& services) const;
    Rank rankInExperiment(const ResultLine& line) const;
    void demoteFiller(std::vector<ResultLine>& lines) const;
    void leadWithNews(std::vector<ResultLine>& lines, const Reach& reach) const;
    bool isOfParticipant(const Change& line) const;
    Rank rankOfStake(const Change& stake) const;
    void addStakes(std::vector<ResultLine>& lines, const Reach& reach) const;

    ExperimentOutline m_outline;
    Baseline m_baseline;
    std::vector<CaseLine> m_outcomes;     ///< the newest case first
    std::vector<ResultLine> m_known;      ///< the changes as they were before the last actions
    std::vector<CommandTraits> m_faults;  ///< the latest faults that were made together
    Participants m_sinceFault;  ///< The participants since the last fault also belong to the set-up of the next fault.
    ExperimentOutline m_newcomers;  ///< Clients that have only just connected belong to whatever comes next.
    EventId m_opening = kNoEvent;   ///< the first of the last actions, or of the newcomers just before them
    ClientId m_justConnected;       ///< This client has connected for the first time, and has made no request yet.
    std::set<ClientId> m_administrators;
    std::set<ClientId> m_dismissed;  ///< These administrators have left, and the end of their sessions is no news.
    CommandTraits m_last;
    SimTime m_lastTime, m_lastFaultOrRepair = kNever;
    ServerSet m_inService;
    bool m_isAftermath = false;  ///< The last actions only repaired a fault that the ensemble had overcome.
};

}  // namespace zab
