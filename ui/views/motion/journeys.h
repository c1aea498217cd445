// SPDX-License-Identifier: GPL-3.0-or-later
// The messages of a motion. Each leaves at the time of the still that sends it, moves all the time, and ends at the
// time of the still that receives it. At either end of the motion, it is where the view has put it.
#pragma once

#include "ui/views/motion/handovers.h"

#include <map>

namespace zab {

class Journeys {
public:
    Journeys() = default;
    /// Unless `isStep`, the run has jumped, and nothing that lies between the stills is shown.
    Journeys(std::span<const Still> stills, const Trace& trace, const Handovers& handovers, bool isStep);

    void askForTime(Schedule& schedule) const;
    /// Whether a message leaves or ends at that still.
    bool hasEventAt(std::size_t still) const;
    /// Returns the keys of the things that a message turns into at that still, or that have turned into one.
    QSet<QString> continuedAt(std::size_t still) const;
    /// Whether the thing is one of the messages, or a ring around one.
    bool draws(const ShapeGroup& thing) const;
    void addTo(StageScene& frame, const Schedule& schedule, double ms) const;

private:
    enum class Fate : std::uint8_t {
        GoesOn,
        Arrives,
        IsLost,
        IsHidden,    ///< The view stops showing it.
        IsReplaced,  ///< It goes on in another place, and must not be seen in both.
        IsLeftOut,   ///< It goes on, but would crowd the picture at rest.
    };
    /// The stills that show one message, and what it looks like in the first and the last of them.
    struct Sighting {
        std::size_t first = 0, last = 0;
        const ShapeGroup *atFirst = nullptr, *atLast = nullptr;
        /// A message that cannot fly to its next place has several sightings, and fades from one into the next.
        bool isFirst = true, isReplaced = false;
    };
    struct Journey {
        Flight flight;
        EventId sent = kNoEvent;
        ActorId sender = {}, receiver = {};
        QString lane = {};
        SimTime due = kNever;  ///< A message on a new connection really does overtake those on the old one.
        bool isCell = false;   ///< It is in a queue, where it must not even touch the one ahead.
        Fate fate = Fate::GoesOn;
        std::size_t firstStill = 0;  ///< It is seen from this still on.
        std::size_t movesFrom = 0;   ///< A fault holds it before this still.
        std::size_t movesUntil = 0;  ///< It reaches the end of its flight at this still.
        bool fadesIn = false;        ///< It was on its way before it was seen.
        bool isHeldAtEnd = false;
        double delayMs = 0, exitMs = 0, routeMs = 0, approachMs = 0;

        double neededMs() const { return delayMs + exitMs + routeMs + approachMs; }
        /// Added to a distance along the flight, this gives the one along the route.
        double offset() const { return flight.parts().skipped - flight.parts().exit; }
        double distanceAt(const Schedule& schedule, double ms) const;
        double opacityAt(const Schedule& schedule, double ms) const;
    };
    /// A journey in one frame.
    struct Traveler {
        const Journey* journey = nullptr;
        double distance = 0;
        bool isOver = false, isHidden = false;
    };
    struct Input {
        std::span<const Still> stills;
        const Trace& trace;
        const Handovers& handovers;
        bool isStep = false;
        std::map<std::uint64_t, const Event*> ends = {};  ///< the arrival or the loss of each packet
    };

    void add(const Sighting& seen, const Input& in);
    /// `end` is the message's arrival or loss, or nullptr.
    static Fate fateOf(const Sighting& seen, const Event* end, const Input& in);
    FlightEnd originOf(const Sighting& seen, const Event& sent, const Input& in);
    static void keepInOrder(std::vector<Traveler>& travelers, const Schedule& schedule);
    static void giveTime(Journey& journey, const Sighting& seen, const Input& in);

    std::vector<Journey> m_journeys;  ///< in the order of sending
    QSet<QString> m_keys;
    std::multimap<std::size_t, QString> m_continued;
};

}  // namespace zab
