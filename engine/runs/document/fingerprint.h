// SPDX-License-Identifier: GPL-3.0-or-later
// The byte by which a share code notices that its run has gone another way.
#pragma once

#include <cstdint>

namespace zab {

struct PlayedRun;
struct ToldRun;

/// Of a code in format 1 that names a shipped script. Its byte came from captions that have since been reworded.
constexpr std::uint8_t kUnknownFingerprint = 0;

/// A code that carries its own script has a byte of the trace's digest. One that names a shipped script has
/// fingerprintOf(run), which no wording changes.
std::uint8_t fingerprintFor(const ToldRun& told, const PlayedRun& run);
/// False if the run, at the cursor of `told`, is known to differ from the one that was shared.
bool isAsTold(const ToldRun& told, const PlayedRun& run);

}  // namespace zab
