// SPDX-License-Identifier: GPL-3.0-or-later
// A bookmark's note is private, except for a line that is marked as a question for the class.
#pragma once

#include "engine/runs/document/branch_info.h"

namespace zab {

/// A bookmark with this question ends the one before it, and asks nothing.
inline constexpr const char* kNoQuestion = "(none)";

struct BookmarkTexts {
    /// This is absent if the bookmark is there only for its question. It then begins no experiment, so that a question
    /// never changes the number of a result.
    std::optional<std::string> note = {};
    std::string question = {};

    bool isEmpty() const { return !note && question.empty(); }
    bool asks() const { return !question.empty() && question != kNoQuestion; }
};

BookmarkTexts textsOf(const Bookmark& bookmark);
/// Returns empty texts if that step has no bookmark.
BookmarkTexts textsAt(std::int64_t step, const std::vector<Bookmark>& bookmarks);
/// The question must be a single line.
Bookmark bookmarkWith(RunPlace place, const BookmarkTexts& texts);

/// Whether the lecturer has asked a question at a bookmark, or has given a result a title.
bool hasOwnQuestions(const BranchInfo& branch);

}  // namespace zab
