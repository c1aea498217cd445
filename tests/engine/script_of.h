// SPDX-License-Identifier: GPL-3.0-or-later
// A script of a test, and a lab on which it is played; what cannot be read ends the test with the sentence.
#pragma once

#include "engine/script/player/script_player.h"

#include <QtGlobal>

#include <string>
#include <utility>

namespace zab::tests {

inline Script scriptOf(const std::string& text, const std::string& name = "test.lab") {
    auto parsed = parseScript(text, name);
    if (const auto* error = std::get_if<ScriptError>(&parsed)) qFatal("%s", error->text().c_str());
    return std::get<Script>(std::move(parsed));
}

struct OwnLab {
    Lab own;
    Lab& lab() { return own; }
};

/// Plays a script on a lab of its own.
struct OwnPlayer : OwnLab, ScriptPlayer {
    explicit OwnPlayer(Script script) : OwnLab{Lab(script.scenario)}, ScriptPlayer(std::move(script), own) {}
};

}  // namespace zab::tests
