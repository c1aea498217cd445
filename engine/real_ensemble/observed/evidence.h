// SPDX-License-Identifier: GPL-3.0-or-later
// The lines that a statement about a real ensemble rests on.
#pragma once

#include "engine/core/base/certainty.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace zab::real {

/// Milliseconds since 1970.
using WallTime = std::int64_t;

/// A server's id in zoo.cfg. Unlike a ServerId it is no rank, and it may be 0.
using MyId = std::int64_t;
constexpr MyId kNoServer = -1;

/// A line of a log, or of a server's reply to a four-letter word.
struct SourceLine {
    std::string file;         ///< the path as the user gave it, or "host:port srvr"
    std::int64_t number = 0;  ///< from 1; 0 for a file without lines, such as a transaction log
    std::string text;         ///< valid UTF-8, cut if it is very long
};
using LineRef = std::shared_ptr<const SourceLine>;

struct Evidence {
    Certainty certainty = Certainty::Unknown;
    std::vector<LineRef> lines = {};  ///< the most telling one first
};

inline Evidence inferredFrom(const Evidence& other) { return {Certainty::Inferred, other.lines}; }

}  // namespace zab::real
