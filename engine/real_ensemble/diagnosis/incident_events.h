// SPDX-License-Identifier: GPL-3.0-or-later
// Lists an incident's events in order of time, for the diagnosis and the summary.
#pragma once

#include "engine/real_ensemble/incident/incident.h"

#include <span>

namespace zab::real {

/// Each comment names the fields that the kind uses, besides `servers`.
enum class IncidentEventKind : std::uint8_t {
    Started,   ///< number = 1 if the server ran before
    WentDown,  ///< number = how many ms later the server may have gone down, or 0 if that is negligible
    WasDown,   ///< at = the first sign that the server was down; number = 1 if it was never seen to run
    Froze,     ///< number = ms
    Thawed,
    TimedOutOnLeader,  ///< peer = the leader
    LostLeader,        ///< the connection was closed; peer; number = 1 if neither side closed it
    StoppedFollowing,  ///< the connection was not the reason; peer; text = the exception
    LeaderTimedOut,    ///< servers = the learners; peer = the leader that gave up on them
    LeaderLost,        ///< the connection was closed; servers = the learners; peer
    SteppedDown,       ///< text = the reason as logged
    Looked,            ///< listed only if no other event implies the LOOKING state
    Followed,          ///< only where no synchronization is known; peer
    FailedToJoin,      ///< peer
    FailedToLead,      ///< number = for how many ms the server tried
    GaveUpLeading,     ///< the failed attempt to lead ended; text = the reason as logged
    Elected,           ///< the server won, but the logs do not show whether it served
    Established,       ///< epoch; number = ms since it was elected
    WasLeading,        ///< its election is not in the logs; number = 1 if nothing shows that it served
    GotDiff,           ///< peer; number = 1 if nothing shows that it finished, as with the next two
    GotSnap,           ///< peer; crossesEpochs
    GotTrunc,          ///< peer
    SlowFsync,         ///< at = when it began; number = ms
    Trouble,           ///< text; problem
    Expired,           ///< text = the session; number = its timeout in ms; peer = its last known server
    VoidExpiry,
    Refused,  ///< text = the client's address; number = the zxid that it has seen
};

/// One event can cover several servers that did the same thing at about the same time.
struct IncidentEvent {
    IncidentEventKind what = IncidentEventKind::Started;
    WallTime at = 0;
    std::vector<MyId> servers;  ///< sorted
    Evidence evidence;
    MyId peer = kNoServer;
    std::int64_t number = 0;
    std::string text = {};
    Epoch epoch = 0;  ///< 0 = unknown
    std::int64_t count = 1;
    const KnownProblem* problem = nullptr;
    bool isLowerBound = false;   ///< the real duration may be much longer than `number`
    bool crossesEpochs = false;  ///< See LearnerSync.
};

std::vector<IncidentEvent> incidentEventsOf(const Incident& incident);
IncidentEvent downEvent(MyId server, const Interval& down);
/// The range includes both `from` and `to`.
std::span<const IncidentEvent> incidentEventsBetween(const std::vector<IncidentEvent>& all, WallTime from, WallTime to);

/// The result is as certain as the weaker input. It keeps only a few lines, starting with the first of each input.
Evidence bothOf(const Evidence& first, const Evidence& second);
void addServers(std::vector<MyId>& sorted, const std::vector<MyId>& more);

}  // namespace zab::real
