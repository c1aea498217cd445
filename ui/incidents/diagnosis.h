// SPDX-License-Identifier: GPL-3.0-or-later
// The likely causes of an incident, found by two tables of rules. summary_causes.cpp puts them into words.
#pragma once

#include "ui/incidents/happenings.h"

namespace zab::real {

enum class Cause : std::uint8_t {
    // Of a period without a leader:
    LeaderFrozen,
    FatalTrouble,  ///< a server that was needed logged an error of its own
    AllDown,
    LeaderDown,      ///< its process ended, and its connections were closed
    LeaderHostDown,  ///< its followers timed out, and it started again later
    FollowersGone,   ///< too many were down or frozen
    SlowDisks,
    LeaderResigned,  ///< for a reason other than its quorum
    Network,         ///< both sides kept running
    QuorumLost,      ///< only the leader's side is known
    LeaderSilent,    ///< only the followers' side is known: they timed out
    LeaderHungUp,    ///< only the followers' side is known: the connections were closed
    Unexplained,
    // Of other things:
    DataLost,
    NoElection,
    ClientAhead,
    ClientsSilent,
    ServerTrouble,
    SlowDisk,
    LearnerFrozen,
    LearnerDown,
    LearnerDropped,
    ColdStart,
    NothingWrong,
    TooLittle,  ///< no line tells a server's role
};

struct Diagnosis {
    Cause cause = Cause::Unexplained;
    std::vector<MyId> servers = {};  ///< where the cause lies
    std::vector<Happening> clues = {};
    std::int64_t ms = 0;  ///< how long a freeze or an fsync took
    WallTime from = 0, to = 0;
    const LeaderlessPeriod* outage = nullptr;
    std::optional<WallTime> stalledFrom = {};  ///< no quorum could write from here on, though there was a leader
    std::int64_t alike = 0;                    ///< how many more cases have this cause
};

/// One for each cause, with its worst case, and the gravest first. Never empty. It points into `incident`.
std::vector<Diagnosis> diagnose(const Incident& incident, const std::vector<Happening>& happenings);

}  // namespace zab::real
