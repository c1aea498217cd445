// SPDX-License-Identifier: GPL-3.0-or-later
// The order in which the lines of an experiment are shown.
#pragma once

#include "engine/simulator/verdicts/clauses.h"

namespace zab {

/// The values rank the lines: a line with a smaller value is shown first.
enum class Rank : std::uint8_t {
    Loss = 0,        ///< A committed write was lost.
    Conflict = 1,    ///< Two clients raced, or both hold one lock.
    Failure = 2,     ///< A request failed, was held up, or got old data.
    Handover = 3,    ///< A lock changed hands, or the members changed.
    Ending = 4,      ///< A session took znodes with it, or a server gave up writes.
    Outcome = 5,     ///< The last action itself came out this way.
    Aside = 6,       ///< Something that belongs to a bystander ended or changed hands.
    Effect = 7,      ///< This followed from one of the above.
    Survival = 8,    ///< A znode, a watch or a lock could have been lost, and was not.
    Reason = 9,      ///< This says how an outcome came about.
    Context = 10,    ///< A fault had done this before the last request was made.
    Detail = 11,     ///< Every clause without a row in the table has this rank.
    Session = 12,    ///< A session survived.
    Obvious = 13,    ///< The picture shows it anyway. No later rank gets into a result.
    Listed = 14,     ///< The line is already known, or is about a bystander.
    Bystander = 15,  ///< A bystander merely survived. All of these share one line.
    Hidden = 16,     ///< It belongs to an earlier experiment or repeats another line, so only programs get it.
};

/// Returns the rank that a clause has if it is new and is about a participant.
Rank rankOf(ClauseId id);
/// Whether the clause is in the present tense, so that it can stop being true.
bool isPassing(ClauseId id);
/// Whether the clause tells how a disk, a link, a clock or the like is set.
bool isAboutSetting(ClauseId id);
/// Whether the clause still matters to later requests, as the outcome of a write without a reply does.
bool outlastsItsRequest(ClauseId id);
/// Whether the clause tells of a request that simply succeeded, or of something that is simply back to normal.
bool isUneventful(ClauseId id);
/// Whether the clause says how long writes stopped.
bool isAboutOutage(ClauseId id);
/// Whether the clause tells of a notification that had to wait for a new connection or for a callback.
bool isLateNotification(const Clause& clause);
/// Whether the clause compares the speed of writes.
bool isAboutSpeed(ClauseId id);

}  // namespace zab
