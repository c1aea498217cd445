// SPDX-License-Identifier: GPL-3.0-or-later
// What is told of a passage of a run, and what goes first where that is too much.
#pragma once

#include "engine/trace/trace.h"

#include <QString>

#include <vector>

namespace zab {

struct KeyMoment {
    /// From the lightest to the weightiest.
    enum class Weight : std::uint8_t {
        Detail,      ///< any milestone that is nothing below
        Call,        ///< a client connects or sends a request, by a command or as a real one
        FailedCall,  ///< the error that a client is told, or its expired session
        Deed,        ///< any other command
        Outcome,     ///< a new or lost leader, a new list, a server that ends by itself, a violation, and the last deeds before one of them
    };
    std::vector<EventId> events;  ///< one, or the deeds of one instant
    Weight weight = Weight::Detail;
};

/// From event `first` on, in order. O(events).
std::vector<KeyMoment> keyMomentsOf(const Trace& trace, EventId first);

/// Leaves `most` at most. The lighter go first: details evenly, calls all at once, for one without its error would pass for done, of the others the middle.
void thin(std::vector<KeyMoment>& moments, std::size_t most);

/// `trace` is one in which it has happened.
QString sentenceOf(const KeyMoment& moment, const Trace& trace);

}  // namespace zab
