// SPDX-License-Identifier: GPL-3.0-or-later
// A share code of a shipped script counts steps and events without the script's asides. So a lesson can gain asides,
// and its old codes still open at the same point.
#pragma once

#include "engine/core/base/event.h"

#include <string>
#include <vector>

namespace zab {

struct Script;

class Asides {
public:
    /// A position as a share code has it.
    struct Position {
        std::int64_t steps = 0;  ///< that are not asides
        int asides = 0;          ///< right after those
    };

    /// Plays the script if it has asides.
    explicit Asides(const Script& script);

    Position positionOf(std::int64_t step) const;
    std::int64_t stepAt(Position position) const;
    /// These two convert the event that the words of a SharedMoment::view select.
    std::string viewWithoutAsides(const std::string& view, std::int64_t lastStep) const;
    std::string viewWithAsides(const std::string& view, std::int64_t lastStep) const;

private:
    struct Aside {
        std::int64_t step = 0;  ///< before it
        EventId event = kNoEvent;
    };
    std::vector<Aside> m_all;
};

}  // namespace zab
