// SPDX-License-Identifier: GPL-3.0-or-later
// A generated question as the lines of a script.
#pragma once

#include "engine/teaching/quiz/quiz_dry_run.h"

namespace zab::quiz {

/// Returns the option that holds at the end of the dry run, or nullptr unless there is exactly one.
const QuizOption* answerThatHolds(const std::vector<QuizOption>& answers, const Lab& lab, EventId since);

/// Puts a phrase into quoted words. The number is the limit for such a text, in characters.
using Quoting = std::function<std::string(const Phrase&, std::size_t)>;

/// Returns the lines from `ask` to `because`, as a person would write them. `right` is one of the options.
std::string questionLines(const Draft& draft, const std::vector<const QuizOption*>& options, const QuizOption& right,
                          const DryRun& dryRun, const Quoting& quote);

}  // namespace zab::quiz
