// SPDX-License-Identifier: GPL-3.0-or-later
// The exact difference of two worlds. Event ids, texts, the clock and the configuration are no state, and make none.
#pragma once

#include "engine/simulator/lab/cluster_view.h"

#include <array>
#include <map>
#include <string>
#include <vector>

namespace zab {

class Lab;

/// What can differ between two branches. The values rank the aspects, and the smallest is the most important.
/// Parentheses name the fields of DifferenceKey that identify a difference, besides the actor.
enum class Aspect : std::uint8_t {
    Property = 0,  ///< (name) violated in one branch only
    Leader = 1,
    Epoch = 2,
    Write = 3,       ///< (zxid) what it is, or what has become of it
    Role = 4,        ///< a server's life and state, or that it exists at all
    Znode = 5,       ///< (name) its data, or that it exists, at a server
    Connection = 6,  ///< a client's life and server, or that it exists at all
    Answer = 7,
    Holder = 8,  ///< (name) of a lock or an election
    Eureka = 9,  ///< at a server: whether it runs, its leases, its self-preservation
    Cut = 10,    ///< (other) a link; without `other` a client's own network
    // The fields of a card.
    Followed = 11,
    ServerEpoch = 12,
    Phase = 13,
    Serving = 14,
    Applied = 15,
    Committed = 16,
    OnDisk = 17,
    LogCell = 18,  ///< (zxid)
    Vote = 19,
    Round = 20,
    Tally = 21,
    Barriers = 22,
    Learners = 23,
    Proposals = 24,
    Sessions = 25,
    Watches = 26,
    Disk = 27,
    Tree = 28,  ///< any znode, with all of its Stat
    // Of a client.
    Calls = 29,
    Seen = 30,
    Callbacks = 31,
    ClientWatches = 32,
    Cache = 33,
    RecipePart = 34,  ///< (name)
    Resource = 35,    ///< (name) what a lock protects
    Link = 36,        ///< (other) latency, loss and duplicates, where a command has set them
    Packet = 37,      ///< (other, zxid, name: the type) from the actor
    Timing = 38,      ///< when the pending inputs are due, if nothing else differs
    Inner = 39        ///< what has no field on the stage, of an actor of whom nothing else differs
};

struct DifferenceKey {
    Aspect aspect = Aspect::Inner;
    ActorId actor = {}, other = {};
    Zxid zxid = {};
    std::string name = {};
    bool operator==(const DifferenceKey&) const = default;
    bool operator<(const DifferenceKey& o) const;  ///< by aspect; servers before clients, both by their numbers
};

/// What has become of a write in one branch.
struct WriteFate {
    /// The values rank the stages by how far the write has come.
    enum class Stage : std::uint8_t { Absent = 0, Logged = 1, Proposed = 2, Committed = 3 };
    Stage stage = Stage::Absent;
    int count = 0, needed = 0;  ///< Logged: in how many logs; Proposed: ACKs
    std::string what;           ///< "setData /a 7"
    bool wasCommitted = false;  ///< Absent, Logged: but one of the newest 20,000 events has committed it
};

/// Every array has A, then B.
struct Differences {
    /// With a fingerprint of each value; 0: that branch has no such thing.
    std::map<DifferenceKey, std::array<std::uint64_t, 2>> entries;
    /// The values themselves, without what only a trace can tell. Of `cap`: the leases and the clients' caches.
    std::array<ClusterView, 2> views;
    std::map<Zxid, std::array<WriteFate, 2>> writes;
    /// Since the branches parted. This is history and no state, so differencesOf() leaves it to its caller.
    std::array<OutageTotal, 2> stops{};

    bool empty() const { return entries.empty(); }
    /// The ids of the side with more servers, so that every server has one.
    const MyIds& myIds() const { return views[views[1].servers.size() > views[0].servers.size() ? 1 : 0].myIds; }
    bool has(const DifferenceKey& key) const { return entries.contains(key); }
};

/// O(servers² + clients + pending inputs), whatever the trees hold and however long the runs are. So of a large tree
/// only the znodes of the newest writes are named; any other shows as Aspect::Tree. Only where all else of a server is
/// equal, the part of its log that it has not applied is read.
Differences differencesOf(const Lab& a, const Lab& b);

/// Whether the branches have just parted, or differ in a way that a class would notice and has not seen `before`.
/// canBeNews() in difference.cpp lists the aspects that count.
bool hasNews(const Differences& before, const Differences& now);

}  // namespace zab
