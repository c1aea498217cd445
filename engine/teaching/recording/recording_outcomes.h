// SPDX-License-Identifier: GPL-3.0-or-later
// What a recorded question can be about, with its options.
#pragma once

#include "engine/teaching/recording/recording.h"

namespace zab::recording {

/// Returns up to 40 topics for the range between two points of one run: the leader, each written znode, and each reply,
/// lock, watcher and session. Topics whose answer changes come first.
std::vector<QuestionTopic> outcomes(const Lab& asked, const Lab& revealed, const Wording& wording);
/// Parses the words after `holds`, or says what is wrong with them. "otherwise" gives no conditions.
std::variant<Expect, Phrase> conditionOf(const std::string& holds, const Scenario& scenario);
/// Returns the request of a command that creates, sets or deletes a znode with a known name, or else nullptr.
const Request* writeOf(const Command& command);
/// Returns the path as a script writes it, with quotes only if it needs them.
std::string pathWords(const std::string& path);

}  // namespace zab::recording
