// SPDX-License-Identifier: GPL-3.0-or-later
// All that can be known of a lesson without a class: its expectations, its questions, what its texts claim, and that
// they are there in both languages.
#pragma once

#include "engine/script/language/script.h"

#include <functional>

namespace zab {

struct LessonCheck {
    struct Problem {
        int line = 0;
        Phrase text;                        ///< with file, line and column
        std::vector<std::string> branches;  ///< in which it was found; none: in all, or the file has none
    };
    std::vector<Problem> findings;  ///< by line
    bool isBadInput = false;  ///< one of them is a command that cannot be done: its branch was not played beyond it
    /// What was checked. A line that several branches share counts in each, a text once.
    int expectations = 0, questions = 0, trials = 0, claims = 0, texts = 0, challenges = 0;
};

/// The program's own Chinese for an English text; empty if it has none.
using ChineseOf = std::function<std::string(const std::string& english)>;

/// Plays every branch to its end, and goes on behind what is false. `source`: the bytes that `script` was parsed from,
/// for the places of its texts. Without `chineseOf` the languages are not checked. Costs a play of each branch, 21 of
/// each question, and one for each option with lines `try`.
LessonCheck checkLesson(const Script& script, std::string_view source, const ChineseOf& chineseOf);

}  // namespace zab
