// SPDX-License-Identifier: GPL-3.0-or-later
// The options of a question in its script, and which of them holds.
#pragma once

#include "engine/script/language/script.h"

#include <optional>

namespace zab {

/// The lines that belong to one question. They point into the script.
struct QuestionLines {
    struct Choice {
        const Option* option = nullptr;
        std::vector<const Statement*> tries;
    };
    std::vector<Choice> choices;
    std::size_t askAt = 0, revealAt = 0;
    std::string hint;
    const Expect* because = nullptr;
};

/// Returns the `because` line of the caption at that index, or nullptr if it has none.
const Expect* becauseBehind(const std::vector<Statement>& all, std::size_t captionAt);
/// Nothing unless that statement is an `ask` with options and a reveal. O(statements up to the reveal).
std::optional<QuestionLines> questionLinesAt(const Script& script, std::size_t askAt);
/// Returns the one option that holds now, or why there is not exactly one. `since` is the first event after the
/// question.
std::variant<std::size_t, Phrase> optionThatHolds(const QuestionLines& lines, const Lab& lab, EventId since);

}  // namespace zab
