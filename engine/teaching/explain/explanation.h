// SPDX-License-Identifier: GPL-3.0-or-later
// Why something in a run is as it is, and why it is not otherwise. Values without words: ui/words/text says them.
#pragma once

#include "engine/simulator/check/lookup_record.h"
#include "engine/simulator/trace/verdict.h"

#include <string>
#include <vector>

namespace zab {

class Lab;

/// What the user asks about. Only the fields that its kind needs are set.
struct Subject {
    enum class Kind : std::uint8_t {
        Ensemble,
        Server,
        Client,
        Reply,     ///< the last one that the client got; `path`: from which registry, if it is that of a lookup
        Link,      ///< between `actor` and `other`
        Vote,      ///< that of `other` in the ballot box of `actor`
        Write,     ///< `actor`: in whose log, if any; `other`: whose ACK, if any
        Znode,     ///< `actor`: in whose tree; none means the most advanced one
        Waiter,    ///< the client's part in the recipe at `path`
        Watch,     ///< the client's, on `path` or in the recipe there
        Eureka,    ///< the one beside the server `actor`
        Snapshot,  ///< the one on the disk of `actor`, or on its way there
        Lookups,   ///< those that `lookups` counts
        Event,     ///< also a message, by its PacketSent event
    };
    Kind kind = Kind::Ensemble;
    ActorId actor = {};
    ServerId other = {};
    Zxid zxid = {};
    std::string path = {};
    EventId event = kNoEvent;
    LookupShare lookups = {};
    bool operator==(const Subject&) const = default;
};

struct Fact {
    Clause clause;
    EventId event = kNoEvent;  ///< the step that decided it, if one did
    bool operator==(const Fact&) const = default;
};

/// What a question hopes for. A forecast says whether it comes, and a repair is offered if it brings it about.
struct Goal {
    enum class Kind : std::uint8_t {
        None,
        // States, which count only if they last
        AnyLeader,
        Leads,
        Serves,
        Connected,  ///< `number`: the session that it must still have, or 0
        // Events
        Commit,
        Apply,
        Reply,    ///< `number`: the xid
        ReadNew,  ///< a read of `path` that includes `zxid`; `number`: its OpCode
        Acquire,  ///< `other`: the client in its way
        Delete,
        Notify,
        Learn,   ///< that its session has expired
        Arrive,  ///< `number`: the packet
    };
    Kind kind = Kind::None;
    ActorId actor = {};
    Zxid zxid = {};
    std::string path = {};
    std::int64_t number = 0;
    ActorId other = {};
    bool operator==(const Goal&) const = default;
};

struct Answer {
    static constexpr std::size_t kMostFacts = 3;

    Clause question;
    std::vector<Fact> facts = {};  ///< at least one
    Goal goal = {};
    bool operator==(const Answer&) const = default;

    /// It names no reason.
    bool isGeneric() const;
    /// The servers and clients in its question and its facts, in that order.
    std::vector<ActorId> actors() const;
};

/// The main answer, and then those to the other questions that fit the moment. Empty if the run has no such subject.
std::vector<Answer> explain(const Lab& lab, const Subject& subject);

/// Whether a tree, a write or a request has had this path. explain() also says why any other znode is missing.
bool isPathOfRun(const Lab& lab, const std::string& path);

}  // namespace zab
