// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a lesson's expectations, its questions and the claims in its captions, and that each text exists in both
// languages.
#pragma once

#include "engine/script/language/script.h"

#include <functional>

namespace zab {

struct LessonCheck {
    struct Problem {
        int line = 0;
        Phrase text;  ///< with file, line and column
        /// These branches have the problem. The list is empty if all do, or if the file has none.
        std::vector<std::string> branches;
    };
    std::vector<Problem> findings;  ///< by line
    bool isBadInput = false;        ///< One problem is an invalid command, so its branch was not played any further.
    /// These count what was checked. A line that several branches share counts in each, but a text counts once.
    int expectations = 0, questions = 0, trials = 0, claims = 0, texts = 0, challenges = 0;
};

/// The program's own Chinese for an English text; empty if it has none.
using ChineseOf = std::function<std::string(const std::string& english)>;

/// Plays every branch to its end, and continues after a failed check. `source` is the text that `script` was parsed
/// from, and gives the positions of its captions. Without `chineseOf`, translations are not checked. This plays each
/// branch once, each question 21 times, and each option with `try` lines once.
LessonCheck checkLesson(const Script& script, std::string_view source, const ChineseOf& chineseOf);

}  // namespace zab
