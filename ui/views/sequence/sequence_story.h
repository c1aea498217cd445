// SPDX-License-Identifier: GPL-3.0-or-later
// A stretch of a run as the columns of a sequence diagram: messages that belong together, and marks on the lanes.
#pragma once

#include "ui/views/kit/view_input.h"
#include "ui/views/timeline/lane_bands.h"

namespace zab {

struct SequenceArrow {
    enum class Fate : std::uint8_t { Arrived, InFlight, Held, Lost };
    ActorId from, to;
    Fate fate = Fate::Arrived;
};

/// How much a picture tells. A long story is told with less.
enum class SequenceDepth : std::uint8_t {
    Outline,  ///< without waits, timeouts and votes
    Summary,  ///< an uneventful call is one arrow, and an election is its outcome
    Brief,    ///< without the ordinary PROPOSALs, ACKs and COMMITs
    Full,
};

struct SequenceColumn {
    enum class Kind : std::uint8_t {
        Fan,     ///< arrows with one label
        Mark,    ///< an icon on each of `lanes`
        Disk,    ///< a write has reached the disks of `lanes`
        Line,    ///< an action that concerns several lanes
        Pause,   ///< time that is skipped
        Repeat,  ///< stands for columns that repeat those before it
    };
    enum class Chapter : std::uint8_t { None, Action, Write, Read, Election, Synchronization, Clients };

    Kind kind = Kind::Fan;
    Chapter chapter = Chapter::None;
    QString label = {};
    Ink ink = Ink::Text;
    const char* icon = nullptr;
    ServerId candidate = {};  ///< of a vote, which has its color
    std::vector<SequenceArrow> arrows = {};
    std::vector<ActorId> lanes = {};
    EventId first = kNoEvent, last = kNoEvent;
    SimTime from = {}, to = {};
    Zxid write = {};                               ///< whose way it is a part of
    SequenceDepth depth = SequenceDepth::Outline;  ///< the least that tells it
    EventId call = kNoEvent;                       ///< that it is the request or the reply of
};

struct SequenceStory {
    std::vector<SequenceColumn> columns;
    LaneBands bands;
    /// Where the newest experiment begins: at its fault, or at a request that was open then.
    EventId start = 0;
    /// If it begins with a repair, the fault that this repairs; else `start`.
    EventId cause = 0;
    /// The first action or call since the ensemble has had a leader.
    EventId firstAction = 0;
    /// Things that are no further apart than this happen together.
    SimTime together;
    bool isDecided = false;  ///< the newest column is no step of something under way
};

/// Leaves out pings, retries, votes that did not last, and the requests of traffic and of recipes.
SequenceStory sequenceStoryOf(const ViewInput& in);

/// Folds what repeats, and adds the pauses. What came before the event `deepFrom` is at most a summary.
std::vector<SequenceColumn> toldColumnsOf(const SequenceStory& story, SequenceDepth depth, EventId deepFrom);

}  // namespace zab
