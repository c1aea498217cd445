// SPDX-License-Identifier: GPL-3.0-or-later
// The present experiment as the columns of a sequence diagram: messages that belong together, and marks on the lanes.
#pragma once

#include "ui/views/kit/view_input.h"
#include "ui/views/timeline/lane_bands.h"

namespace zab {

struct Roster;

struct SequenceArrow {
    enum class Fate : std::uint8_t { Arrived, InFlight, Held, Lost };
    ActorId from, to;
    Fate fate = Fate::Arrived;
    EventId event = kNoEvent;
};

struct SequenceMark {
    ActorId lane;
    EventId event = kNoEvent;
};

/// How much detail the diagram shows. The values rank the depths, and a long experiment gets a lower one.
enum class SequenceDepth : std::uint8_t {
    Outline = 0,  ///< without waits, timeouts and votes
    Summary = 1,  ///< an uneventful call is one arrow, and an election is its outcome
    Brief = 2,    ///< without the ordinary PROPOSALs, ACKs and COMMITs
    Full = 3,
};

struct SequenceColumn {
    enum class Kind : std::uint8_t {
        Fan,     ///< arrows with one label
        Mark,    ///< an icon on one lane or several
        Disk,    ///< a write has reached the disks of some lanes
        Line,    ///< an action that concerns several lanes
        Pause,   ///< time that is skipped
        Repeat,  ///< replaces columns that repeat earlier ones, or events that were not read
    };
    /// What a column means. Its color follows from this, and nothing follows from its color or its label.
    enum class Role : std::uint8_t {
        // Actions
        Fault,
        Repair,
        OtherAction,
        // Messages
        Request,
        Reply,
        StaleReply,
        Message,
        Vote,
        // Decisions
        Committed,
        Established,
        Gain,
        Wait,
        Loss,
        Step,
        EarlierFault,  ///< An earlier experiment has left it in force.
    };
    enum class Chapter : std::uint8_t { None, Write, Read, Election, Synchronization, Clients };
    using Values = std::array<std::int64_t, 3>;

    bool isAction() const { return role == Role::Fault || role == Role::Repair || role == Role::OtherAction; }
    /// Whether the column is drawn across the lanes.
    bool isDivider() const { return kind == Kind::Line || kind == Kind::Pause || kind == Kind::Repeat; }
    bool saysTheSameAs(const SequenceColumn& other) const {
        return role == other.role && source == other.source && values == other.values;
    }
    /// Sorted, and each only once.
    std::vector<ActorId> lanes() const;

    Role role = Role::Step;
    Chapter chapter = Chapter::None;
    QString label = {};
    Values values = {};                            ///< Everything that the label says beyond the role and the source.
    SequenceDepth depth = SequenceDepth::Outline;  ///< The lowest depth at which the column is shown.
    const char* icon = nullptr;
    Kind kind = Kind::Fan;
    std::pair<EventKind, MessageType> source = {};  ///< The kind and the message type of the column's events.
    Ink messageInk = Ink::OnClient;
    ServerId candidate = {};  ///< The candidate of a vote, which gives the column its color.
    std::vector<SequenceArrow> arrows = {};
    std::vector<SequenceMark> marks = {};
    EventId first = kNoEvent, last = kNoEvent;
    SimTime from = {}, to = {};
    Zxid write = {};          ///< The write that the column belongs to.
    EventId call = kNoEvent;  ///< The call whose request or reply the column shows.
};

struct SequenceStory {
    std::vector<SequenceColumn> columns;
    LaneBands bands;
    /// The events before this one are only setup, except for a request that was still open then.
    EventId setUpEnd = 0;
    bool hasFault = false;
    bool hasTrafficSample = false;  ///< One of the traffic's writes stands for all of them.
    /// Things that are no further apart than this happen together.
    SimTime together;
    bool isDecided = false;  ///< The newest column is a final result, rather than a step of something in progress.
};

/// Leaves out pings, retries, votes that did not last, most requests of traffic, those of recipes, and routine events
/// of clients that take no part. With a `roster`, it skips the past of clients that have no row there.
SequenceStory sequenceStoryOf(const ViewInput& in, const Roster* roster = nullptr);

/// The label of a fault or a repair.
QString sequenceActionWords(const Command& command, const MyIds& ids);

/// Whether the rule has a mark of its own. Other turning points are drawn by the kind of their event.
bool hasSequenceMark(RuleId rule);

/// Folds what repeats, and adds the pauses. What came before the event `deepFrom` is at most a summary.
std::vector<SequenceColumn> toldColumnsOf(const SequenceStory& story, SequenceDepth depth, EventId deepFrom);

}  // namespace zab
