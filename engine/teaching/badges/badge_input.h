// SPDX-License-Identifier: GPL-3.0-or-later
// The state and the helpers that the conditions of badges use, for one point in a run.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/lab/lab.h"
#include "engine/teaching/badges/badge.h"

#include <algorithm>
#include <cstdint>
#include <vector>

namespace zab::badges {

/// What a condition may take for granted.
enum class Given : std::uint8_t {
    Anything,
    OneList,        ///< All running servers have the same list of voters. Every value but Anything implies this.
    NoCrown,        ///< no server that is up thinks that it leads
    NobodyElected,  ///< No server that is up leads or has won an election.
    Election,       ///< Nobody is elected, but a quorum could form.
    Leader,         ///< BadgeInput::leader is not null.
    Rest,           ///< All servers serve under the leader with the same data, and no write or call is waiting.
};

/// This holds references to a lab and its view, so it must not be kept while the run moves on.
struct BadgeInput : Reach {
    BadgeInput(const Lab& lab, const ClusterView& view);
    bool is(Given given) const;

    // NOLINTNEXTLINE(bugprone-derived-method-shadowing-base-method): A badge says only what the view shows.
    const ServerView& server(ServerId s) const { return view.servers[static_cast<std::size_t>(s.value - 1)]; }
    template <class Is>
    ServerSet those(ServerSet among, Is isOne) const {
        return serversWith(among, [&](ServerId s) { return isOne(server(s)); });
    }

    /// If a disabled rule makes half of the voters enough, both functions return false for exactly half.
    bool hasQuorum(ServerSet set) const { return isMajority(*config, set); }
    bool lacksQuorum(ServerSet set) const { return !isQuorum(*config, set); }
    bool isAlone(const ServerView& crowned) const;  ///< Not even this leader's next write can reach a quorum.
    bool canGather() const { return any(candidates()); }

    // These functions need a leader. They use the leader's data, because the tree of a server that is not serving may
    // hold uncommitted writes.
    bool lives(SessionId session) const { return leader->tree.sessionTimeout(session).has_value(); }
    SyncMode planFor(ServerId s) const;          ///< Returns how the leader synchronizes that server, or did so.
    Zxid inherited() const;                      ///< Returns the leader's last zxid from an older epoch.
    bool lacksData(const ServerView& s) const;   ///< The server lacks committed changes to znodes.
    bool hasSurplus(const ServerView& s) const;  ///< The server's log ends in an older epoch, after inherited().

    /// No command has been given since that event.
    bool isNews(EventId event) const;
    // These limits keep a frame cheap. Badges say nothing about anything beyond them.
    static constexpr int kLookBack = 512;  ///< records of a log, children of a znode
    static constexpr EventId kEventsInSight = 8192;
    EventId oldestInSight() const { return std::max(trace.firstKept(), trace.size() - kEventsInSight); }

    const Lab& lab;
    const Trace& trace;
    const ClusterView& view;
    const EnsembleConfig* config;  ///< as the first running server has read it
    ServerSet dissenters;          ///< These servers run with a different list of voters.
    ServerSet voters;
    ServerSet looking;                   ///< This set and the next two hold only servers that are up.
    ServerSet crowns;                    ///< These servers think that they lead.
    ServerSet elected;                   ///< These servers have won an election, but do not serve yet.
    const ServerView* leader = nullptr;  ///< the working leader, unless only a disabled rule makes it one
    ServerSet team;                      ///< This is Reach::teamOf() for the leader.
    /// These servers serve under the leader and are linked to it. The leader and observers count too.
    ServerSet joined;
};

}  // namespace zab::badges
