// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done with a run. The defaults are the simulator's.
#pragma once

namespace zab {

struct Capabilities {
    bool takesCommands = true;  ///< the user can change it, and so make branches
    bool hasScript = true;      ///< it may have captions, questions and a choice of view
    bool hasPackets = true;     ///< packets travel between two events
    bool grows = false;         ///< it goes on by itself, so play follows its end
    bool operator==(const Capabilities&) const = default;
};

}  // namespace zab
