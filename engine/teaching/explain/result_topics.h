// SPDX-License-Identifier: GPL-3.0-or-later
// The topics into which the lines of What changed? fall. The lecturer chooses which one the class sees.
#pragma once

#include "engine/simulator/trace/verdict.h"

#include <array>
#include <optional>
#include <string_view>

namespace zab {

enum class ResultTopic : std::uint8_t { Servers, Requests, Data, Sessions, Watches, Locks, Recipes, Registries };

/// Buttons and handouts keep this order.
inline constexpr std::array kResultTopics{ResultTopic::Servers,  ResultTopic::Requests,  ResultTopic::Data,
                                          ResultTopic::Sessions, ResultTopic::Watches,   ResultTopic::Locks,
                                          ResultTopic::Recipes,  ResultTopic::Registries};

/// Documents and `zab explain --json` use this name.
std::string_view nameOf(ResultTopic topic);

/// The table has no default row, so a clause that is never a line has no topic.
std::optional<ResultTopic> topicOfLine(ClauseId id);

}  // namespace zab
