// SPDX-License-Identifier: GPL-3.0-or-later
// A run once more, with one thing changed.
#pragma once

#include "engine/runs/compare/variation.h"
#include "engine/script/player/played_run.h"

#include <variant>

namespace zab {

/// The whole history of the run, with what its script still has to do, as a lenient script without texts and
/// expectations; or one sentence why not. The fault that moves is the last one before the run's position,
/// or else the next one. Costs about two plays of the run.
std::variant<Script, Phrase> varied(const PlayedRun& run, const Variation& variation);

}  // namespace zab
