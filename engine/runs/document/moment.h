// SPDX-License-Identifier: GPL-3.0-or-later
// A moment in as few bytes as possible: a lesson that ships by its name, what a person has done in it, and the
// run's position.
#pragma once

#include "engine/runs/document/branch_info.h"
#include "engine/script/language/script.h"

#include <functional>
#include <span>

namespace zab {

struct PlayedRun;

/// A script that every lab has.
struct ShippedScript {
    std::string name;  ///< "lessons/09-no-answer"
    std::string text;
    std::shared_ptr<const Script> script;
};

/// One run, as far as its cursor.
struct ToldRun {
    /// From the place before: so many steps, and then so long a wait.
    struct Way {
        std::int64_t steps = 0;
        SimTime wait;
    };
    struct UserAction {
        Way way;
        Command command;
    };

    std::string shipped;  ///< the name of its file; empty if no lab has that
    std::string text;     ///< of its file
    std::shared_ptr<const Script> file;
    std::size_t branch = 0;              ///< of that file, from 0
    bool isRuleDisabled = false;         ///< `file` is the shipped challenge as withRuleDisabled() changes it
    std::optional<std::int64_t> leftAt;  ///< the step at which its script ends for good
    std::vector<UserAction> deeds;       ///< from there on
    Way cursor;
    std::uint8_t fingerprint = 0;  ///< of the trace there

    const Script& script() const { return branch == 0 ? *file : file->others.at(branch - 1); }
};

struct SharedMoment {
    std::vector<ToldRun> runs;  ///< one, or A and B
    std::size_t shown = 0;
    std::string view;  ///< see Document::view
};

/// Costs a play of the shipped script that it has come from, and a seek for each action. Any other run is told by its
/// whole document.
ToldRun toldRun(const PlayedRun& run, std::span<const ShippedScript> shipped);

/// Follows `way` from the run's current step. Returns false if it gave up.
bool follow(PlayedRun& run, ToldRun::Way way, const std::function<bool()>& givesUp);
std::uint8_t fingerprintOf(const PlayedRun& run);

/// The bytes mean the same in every later release.
std::string packed(const SharedMoment& moment);
/// Whatever the bytes are: a moment, or a sentence. O(length + shipped).
std::variant<SharedMoment, Phrase> unpacked(std::string_view bytes, std::span<const ShippedScript> shipped);

}  // namespace zab
