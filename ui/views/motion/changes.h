// SPDX-License-Identifier: GPL-3.0-or-later
// How everything but the messages gets from one still to the next. Its words and colors change at the still's time.
// Then it glides to its new place, or fades in or out.
#pragma once

#include "ui/views/motion/journeys.h"

namespace zab {

class Changes {
public:
    Changes() = default;
    Changes(std::span<const Still> stills, const Trace& trace, const Journeys& journeys, const Handovers& handovers);
    /// From one view to another. The servers glide there, and all else that would cross the picture fades instead.
    Changes(const Still& from, const Still& to);

    void askForTime(Schedule& schedule) const;
    /// Whether that still looks different from the one before.
    bool isSeenAt(std::size_t still) const { return m_changes.at(still).isSeen; }
    /// `awaited` is the result of Handovers::awaitedAt().
    void addTo(StageScene& frame, const Schedule& schedule, double ms,
               const QHash<QString, std::size_t>& awaited = {}) const;

private:
    struct Change {
        Still still;
        std::vector<const ShapeGroup*> things = {};  ///< of the still, without its messages
        QHash<QString, const ShapeGroup*> movedFrom = {};
        QSet<QString> arriving = {};  ///< These come along their routes.
        QSet<QString> appearing = {};
        std::vector<const ShapeGroup*> leaving = {};
        QSet<QString> displaced = {};  ///< These leave early, because another thing glides into their place.
        bool makesRoom = false;        ///< A message turns into a new thing, so the others have glided away by then.
        bool isSeen = false;

        /// Returns the share of their way that its things have covered, if its still comes at `atMs`.
        double glidedAt(double ms, double atMs) const;
        /// A part that comes or goes has no way of its own, and takes that of the thing it is drawn on.
        QPointF wayOfParent(const ShapeGroup& part) const;
    };
    void addChange(Change change, const QSet<QString>& continued, const QSet<int>& fedServers);
    std::optional<ShapeGroup> shownAt(const ShapeGroup& thing, std::span<const std::size_t> active,
                                      const Schedule& schedule, double ms) const;

    std::vector<Change> m_changes;  ///< by still
    bool m_isOtherView = false;
};

}  // namespace zab
