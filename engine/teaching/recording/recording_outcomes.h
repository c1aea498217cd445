// SPDX-License-Identifier: GPL-3.0-or-later
// What a recorded question can be about, with its options.
#pragma once

#include "engine/teaching/recording/recording.h"

namespace zab::recording {

/// Between two moments of one run: who leads, each znode that was written, each reply, lock, watcher and session. What
/// changes comes first; at most 40.
std::vector<QuestionTopic> outcomes(const Lab& asked, const Lab& revealed, const Wording& wording);
/// The words behind `holds`: no conditions for "otherwise". Else what is wrong with them.
std::variant<Expect, Phrase> conditionOf(const std::string& holds, const Scenario& scenario);
/// Of a command that creates, sets or deletes a znode whose name is known; else nullptr.
const Request* writeOf(const Command& command);
/// As a line has it: in quotes only where it needs them.
std::string pathWords(const std::string& path);

}  // namespace zab::recording
