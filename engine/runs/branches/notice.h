// SPDX-License-Identifier: GPL-3.0-or-later
// What became of a request, for the window.
#pragma once

#include "engine/core/base/phrase.h"
#include "engine/teaching/explain/outlook.h"

#include <cstdint>

namespace zab {

/// A fact that is no event of the run: what became of a request.
struct Notice {
    enum class Kind : std::uint8_t {
        Done,           ///< a command was carried out; text = its .lab line
        Refused,        ///< a command could not be carried out; text = why
        Outcome,        ///< an expectation or a run was carried out; text = what came of it
        LessonEnded,    ///< the last statement of the script was carried out
        Stopped,        ///< play stopped by itself; text = why
        OtherWay,       ///< a saved run goes another way than when it was saved; text = from when on
        BrokenPromise,  ///< an error in the lab itself: the run is stopped; text = what and where
        ReadOnly,       ///< the request needs Capabilities::takesCommands
        Branch,         ///< the newest of Progress::branches was made on request, and waits to be shown
        BrokenLesson,   ///< text = where and why a question has no answer
    } kind = Kind::Done;
    Phrase text;
    std::vector<Repair> repairs = {};  ///< if nothing else will happen: what would undo the faults that are in force
    bool operator==(const Notice&) const = default;
};

}  // namespace zab
