// SPDX-License-Identifier: GPL-3.0-or-later
// How well a statement about a real ensemble is known. Everything in a simulated run is known exactly.
#pragma once

#include <cstdint>

namespace zab {

/// A higher value is less certain. Traces store the values.
enum class Certainty : std::uint8_t {
    Logged = 0,    ///< a log line, a file or a server's reply says so
    Inferred = 1,  ///< it follows from other facts, and could be wrong
    Unknown = 2,   ///< the input does not tell
};

}  // namespace zab
