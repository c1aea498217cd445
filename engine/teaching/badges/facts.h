// SPDX-License-Identifier: GPL-3.0-or-later
// The words in which the conditions of badges are written, for one moment of a run.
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
    OneList,        ///< all running servers have the same list of voters, so "quorum" means one thing; part of all that
                    ///< follow
    NoCrown,        ///< no server that is up thinks that it leads
    NobodyElected,  ///< nor is one about to
    Election,       ///< and yet a quorum could come together
    Leader,         ///< BadgeInput::leader is there
    Rest,           ///< all serve under it with the same data, and no write or call waits
};

ServerSet setOf(const std::vector<ServerId>& servers);

/// Lives for one look at a lab and its view.
struct BadgeInput : Reach {
    BadgeInput(const Lab& lab, const ClusterView& view);
    bool is(Given given) const;

    const ServerView& server(ServerId s) const { return view.servers[static_cast<std::size_t>(s.value - 1)]; }
    template <class Is>
    ServerSet those(ServerSet among, Is isOne) const {
        return serversWith(among, [&](ServerId s) { return isOne(server(s)); });
    }

    /// Where half is enough because that rule is off, half of the voters neither have a quorum nor lack one.
    bool hasQuorum(ServerSet set) const { return isMajority(*config, set); }
    bool lacksQuorum(ServerSet set) const { return !isQuorum(*config, set); }
    bool isAlone(const ServerView& crowned) const;  ///< not even its next write can find a quorum
    bool canGather() const { return any(candidates()); }

    // Only where there is a leader. The data is what it has: the tree of a server that does not serve may hold what
    // nobody has committed.
    bool lives(SessionId session) const { return leader->tree.sessionTimeout(session).has_value(); }
    SyncMode planFor(ServerId s) const;          ///< how it brings that server up to date, or has
    Zxid inherited() const;                      ///< the last transaction that it has of older epochs
    bool lacksData(const ServerView& s) const;   ///< it is behind by transactions that have changed a znode
    bool hasSurplus(const ServerView& s) const;  ///< its log ends with a later one of those epochs

    /// No command has been given since that event.
    bool isNews(EventId event) const;
    // What a frame can afford to read: of what lies beyond, nothing is said.
    static constexpr int kLookBack = 512;  ///< records of a log, children of a znode
    static constexpr EventId kEventsInSight = 8192;
    EventId oldestInSight() const { return std::max(trace.firstKept(), trace.size() - kEventsInSight); }

    const Lab& lab;
    const Trace& trace;
    const ClusterView& view;
    const EnsembleConfig* config;  ///< as the first running server has read it
    ServerSet dissenters;          ///< they run with another list of voters
    ServerSet voters;
    ServerSet looking;                   ///< of those that are up, as the next two
    ServerSet crowns;                    ///< they think that they lead
    ServerSet elected;                   ///< they have won and do not serve yet
    const ServerView* leader = nullptr;  ///< the working leader, unless only a disabled rule makes it one
    ServerSet team;                      ///< of the leader
    ServerSet joined;  ///< they serve under the leader and are linked with it, itself and observers included
};

}  // namespace zab::badges
