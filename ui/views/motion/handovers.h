// SPDX-License-Identifier: GPL-3.0-or-later
// The tokens that pass from one thing to another without a packet, such as a value from the log to its znode.
#pragma once

#include "ui/views/motion/flight.h"
#include "ui/views/motion/schedule.h"

#include <span>

namespace zab {

class Handovers {
public:
    Handovers() = default;
    Handovers(std::span<const Still> stills, const Trace& trace);

    void askForTime(Schedule& schedule) const;
    /// Returns for how long after that still a value of the server is on its way.
    double msOfValues(std::size_t still, ServerId server) const;
    /// The same for a token without which the picture would contradict a caption, as a watch that is not set yet does.
    double msUntilTold(std::size_t still) const;
    /// Returns the keys of the things that a token travels into at that still.
    QSet<QString> resultsAt(std::size_t still) const;
    /// A thing keeps its earlier look until its token has landed. Returns the still of that look, by key.
    QHash<QString, std::size_t> awaitedAt(const Schedule& schedule, double ms) const;
    void addTo(StageScene& frame, const Schedule& schedule, double ms) const;

private:
    struct Token {
        Flight flight;
        std::size_t still = 0;
        QString result;
        HitTarget target;            ///< of the result
        QStringList followers = {};  ///< These things change because of the result, so they wait for it.
        /// A leader counts itself once its entry is on disk, so the entry must have landed by this still.
        std::size_t landsBy = 0;
    };
    void add(const Handover& handover, const ShapeGroup& result, std::span<const Still> stills, std::size_t still);

    std::vector<Token> m_tokens;
};

}  // namespace zab
