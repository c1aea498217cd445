// SPDX-License-Identifier: GPL-3.0-or-later
// What a server reads in its zoo.cfg. As a rule all have the same; during a rolling change they have not. Protocol reference §1.5, §2.5.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/zookeeper/zab/variants.h"

#include <algorithm>
#include <string>
#include <vector>

namespace zab {

struct MemberConfig {
    ServerId id;
    bool observer = false;  ///< OBSERVER: never votes, never acknowledges
    int weight = 1;         ///< weight.S of a hierarchical quorum; 0 never leads
    int group = 0;          ///< group.G; 0 = no groups, majority of voters
    bool listed = true;     ///< has a line in this zoo.cfg; who has none is a stranger to the server that reads it
    bool votes() const { return listed && !observer; }
    bool operator==(const MemberConfig&) const = default;
};

struct EnsembleConfig {
    std::vector<MemberConfig> members;  ///< ranks 1..n in order
    MyIds myIds;                        ///< the ids by which zoo.cfg, clients and people know them
    SimTime tickTime = msec(2000);
    int initLimit = 10;                 ///< ticks
    int syncLimit = 5;                  ///< ticks
    SimTime minSessionTimeout{};        ///< 0 = 2 ticks
    SimTime maxSessionTimeout{};        ///< 0 = 20 ticks
    SimTime minNotificationInterval = msec(200);
    SimTime maxNotificationInterval = msec(60000);
    SimTime finalizeWait = msec(200);
    /// leader.maxTimeToWaitForEpoch (ZOOKEEPER-3109): a leader that has waited longer for a quorum gives up as soon as one of its
    /// voters looks for a leader again; -1: it waits for initLimit.
    SimTime maxTimeToWaitForEpoch{-1};
    int commitLogCount = 500;           ///< capacity of the committed log in memory
    int snapCount = 100000;             ///< logged transactions between two snapshots
    double snapshotSizeFactor = 0.33;   ///< limit of synchronization from the disk log; < 0 off, 0 unlimited
    std::int64_t preAllocSize = 65536 * 1024;  ///< bytes a log file is preallocated to
    bool forceSnapshotSync = false;
    bool standaloneEnabled = true;      ///< else one server alone is a quorum of one, with elections and epochs
    bool dbAutocreate = true;           ///< zookeeper.db.autocreate: a server without files may vote although nobody has said that it is new
    SimTime containerCheckInterval = msec(60000);   ///< znode.container.checkIntervalMs: how often the leader looks for empty containers
    int containersPerMinute = 10000;                ///< znode.container.maxPerMinute: so many it deletes at most
    int globalOutstandingLimit = 1000;         ///< requests that may be in process before a server stops reading from its clients; shared, see outstandingLimit
    std::int32_t maxBuffer = 0xfffff;          ///< jute.maxbuffer: bytes of the longest request
    bool extendedTypes = false;                ///< zookeeper.extendedTypesEnabled: znodes may have a time to live
    bool enforceQuota = false;                 ///< hard limits refuse writes
    bool readOnlyMode = false;                 ///< readonlymode.enabled: a server without a quorum answers reads
    bool reconfigEnabled = false;
    std::string superDigest;                   ///< the digest id to which no ACL applies; empty: none
    int snapRetainCount = 0;                   ///< autopurge: behind each snapshot older ones go, with their logs; 0 = nothing is purged
    int clientPort = 0;                        ///< of S1 in /zookeeper/config, the others follow; 0 = the list names none
    std::int64_t clockStartMs = 0;             ///< what the servers' clocks show when the run begins, since 1970
    Variants variants;                         ///< rules switched off, defects of releases
    std::int64_t counterLimit = 0xffffffff;    ///< where the zxid counter rolls over (§3.7); lower in lessons, to see it
    bool operator==(const EnsembleConfig&) const = default;

    const MemberConfig& member(ServerId s) const { return members[static_cast<std::size_t>(s.value - 1)]; }
    bool has(ServerId s) const { return s.value >= 1 && s.value <= static_cast<int>(members.size()); }
    bool isVoter(ServerId s) const { return has(s) && member(s).votes(); }
    int serverCount() const { return static_cast<int>(members.size()); }
    std::int64_t voterCount() const { return std::count_if(members.begin(), members.end(), [](const MemberConfig& m) { return m.votes(); }); }
    /// One voter in the configuration and nobody else is no ensemble (standaloneEnabled), whoever reads it: nobody is elected, no other server
    /// is listened to, and requests take another way (§4).
    bool standalone() const {
        if (members.size() > 1 && members[0].listed && members[1].listed) return false;   // asked for every packet
        return standaloneEnabled && voterCount() == 1 && std::count_if(members.begin(), members.end(), [](const MemberConfig& m) { return m.listed; }) == 1;
    }
    /// Of one server: with more than two voters each has its part of the whole, which is that of one voter less (getGlobalOutstandingLimit).
    std::int64_t outstandingLimit(ServerId s) const {
        const std::int64_t voters = voterCount();
        return isVoter(s) && voters > 2 ? globalOutstandingLimit / (voters - 1) : globalOutstandingLimit;
    }
    SimTime initTimeout() const { return tickTime * initLimit; }
    SimTime syncTimeout() const { return tickTime * syncLimit; }
    SimTime minSession() const { return minSessionTimeout.us ? minSessionTimeout : tickTime * 2; }
    SimTime maxSession() const { return maxSessionTimeout.us ? maxSessionTimeout : tickTime * 20; }
};

}  // namespace zab
