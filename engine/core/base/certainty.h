// SPDX-License-Identifier: GPL-3.0-or-later
// How well a statement about a real ensemble is known. Everything in a simulated run is known exactly.
#pragma once

#include <cstdint>

namespace zab {

enum class Certainty : std::uint8_t {
    Logged,    ///< a log line, a file or a server's reply says so
    Inferred,  ///< it follows from other facts, and could be wrong
    Unknown,   ///< the input does not tell
};

}  // namespace zab
