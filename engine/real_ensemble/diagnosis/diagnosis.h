// SPDX-License-Identifier: GPL-3.0-or-later
// The likely causes of an incident, found by two tables of rules. summary_causes.cpp puts them into words.
#pragma once

#include "engine/real_ensemble/diagnosis/incident_events.h"

namespace zab::real {

enum class Cause : std::uint8_t {
    // These causes explain a period without a leader:
    LeaderFrozen,
    FatalTrouble,  ///< a server that was needed logged an error of its own
    AllDown,
    FollowersFirst,  ///< all servers went down, the followers before the leader
    SeveralDown,     ///< the leader and others, in an unknown order
    LeaderDown,      ///< the leader's process exited, and its connections were closed
    LeaderHostDown,  ///< the followers timed out, and the leader restarted later
    FollowersGone,   ///< too many followers were down or frozen
    SlowDisks,
    LeaderResigned,  ///< for a reason other than its quorum
    Network,         ///< both sides kept running
    QuorumLost,      ///< only the leader's side is known
    LeaderSilent,    ///< only the followers' side is known: they timed out
    LeaderHungUp,    ///< only the followers' side is known: the connections were closed
    NoElection,      ///< the logs show no leader at all
    NotJoined,       ///< a server said that it led, and the others went on looking
    Unexplained,
    // These causes explain everything else:
    FailedElections,  ///< failed elections prolonged an outage
    DataLost,
    TwoWinners,
    RanAlone,  ///< standalone, while other servers ran
    ClientAhead,
    ClientsSilent,
    SessionsCutOff,  ///< sessions expired while their server had no contact with the leader
    SlowDisk,
    LearnerFrozen,
    LearnerDown,
    LearnerAbsent,  ///< no line shows that the learner ever ran
    LearnerDropped,
    LearnerLost,
    LearnerFailed,  ///< an exception that is not about its connection made the learner leave its leader
    Known,          ///< a row of the table of known problems
    OnlyQuotes,     ///< nothing shows but errors or warnings that no rule explains
    ColdStart,
    FirstElection,  ///< the same, but the logs begin after the start
    NothingWrong,
    ElectionOnly,  ///< no line shows what led to the election
    TooLittle,     ///< no line shows a fault, or that a leader served
};

struct Diagnosis {
    Cause cause = Cause::Unexplained;
    std::vector<MyId> servers = {};  ///< where the cause lies
    std::vector<IncidentEvent> clues = {};
    std::int64_t ms = 0;  ///< how long a freeze, an fsync or an absence took; 0 = unknown
    WallTime from = 0, to = 0;
    const LeaderlessPeriod* outage = nullptr;
    std::optional<WallTime> stalledFrom = {};  ///< no quorum could write from here on, though there was a leader
    std::int64_t alike = 0;                    ///< how many more cases have this cause
    bool isLowerBound = false;                 ///< the real duration may be much longer than `ms`
    const FoundProblem* problem = nullptr;     ///< if the cause is an error that was logged
    LineRef shownBy = {};                      ///< the line to cite first, if it is not that of the first clue
    std::int64_t times = 0;                    ///< how many elections failed
    bool hasPassed = false;                    ///< a server with that problem served afterward
    bool isExplained = false;                  ///< a known problem tells more, so guesses are of no use
};

/// Returns one diagnosis per cause, with its worst case, and the most serious cause first. The result is never empty,
/// and points into `incident`.
std::vector<Diagnosis> diagnose(const Incident& incident, const std::vector<IncidentEvent>& incidentEvents);

}  // namespace zab::real
