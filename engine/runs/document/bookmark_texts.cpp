// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/bookmark_texts.h"

#include "engine/core/base/split.h"

#include <algorithm>

namespace zab {
namespace {

constexpr std::string_view kQuestionPrefix = "[question] ";

}  // namespace

// Bookmarks that meet at one step are joined line by line, so a question may be in any line, and in several.
BookmarkTexts textsOf(const Bookmark& bookmark) {
    BookmarkTexts texts;
    for (const std::string_view line : splitAt('\n', bookmark.note)) {
        if (line.starts_with(kQuestionPrefix)) {
            const std::string_view question = line.substr(kQuestionPrefix.size());
            if (question != texts.question) texts.question.append(texts.question.empty() ? "" : " ").append(question);
        } else if (texts.note) {
            texts.note->append("\n").append(line);
        } else {
            texts.note = line;
        }
    }
    return texts;
}

BookmarkTexts textsAt(std::int64_t step, const std::vector<Bookmark>& bookmarks) {
    const auto found = std::ranges::find(bookmarks, step, [](const Bookmark& one) { return one.at.step; });
    return found == bookmarks.end() ? BookmarkTexts() : textsOf(*found);
}

Bookmark bookmarkWith(RunPlace place, const BookmarkTexts& texts) {
    Bookmark bookmark{place, texts.note.value_or(std::string())};
    if (!texts.question.empty())
        bookmark.note.append(texts.note ? "\n" : "").append(kQuestionPrefix).append(texts.question);
    return bookmark;
}

bool hasOwnQuestions(const BranchInfo& branch) {
    return std::ranges::any_of(branch.bookmarks, [](const Bookmark& one) { return textsOf(one).asks(); }) ||
           std::ranges::any_of(branch.choices, [](const ResultChoice& one) { return !one.title.empty(); });
}

}  // namespace zab
