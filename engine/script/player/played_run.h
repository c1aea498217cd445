// SPDX-License-Identifier: GPL-3.0-or-later
// A run with the script that drives it, as one value.
#pragma once

#include "engine/script/player/script_player.h"

#include <utility>

namespace zab {

/// A copy is a branch: it has the same past and the same statements to come, and goes on by itself. It costs what a
/// copy of the Lab costs.
struct PlayedRun {
    explicit PlayedRun(Script script) : lab(script.scenario), player(std::move(script), lab) {}
    PlayedRun(const PlayedRun& other) : lab(other.lab), player(other.player, lab) {}
    PlayedRun& operator=(const PlayedRun&) = delete;

    Lab lab;
    ScriptPlayer player;
};

}  // namespace zab
