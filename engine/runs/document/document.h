// SPDX-License-Identifier: GPL-3.0-or-later
// A document: a lesson, the branches that have been made beside it, their marks, notes and votes. docs/file-formats.md
// describes its text.
#pragma once

#include "engine/runs/document/outline.h"
#include "engine/script/language/script.h"

namespace zab {

struct SavedFuture {
    BranchInfo info;          ///< `id` is its place in the document, and a parent comes before its branches
    std::string text;         ///< the lines of its script
    int fileBranch = 0;       ///< instead of lines: which branch of the lesson's file it is, from 2
    bool unscripted = false;  ///< a person has left its lesson: its texts are past, and say nothing any more
    RunPlace cursor{}, played{};
    /// The lesson was left here when a comparison took it along. For any other branch, see BranchInfo::rewoundFrom.
    std::optional<RunPlace> resumes{};
    RunPlace start{};                    ///< see Branches::start()
    std::vector<TakenAction> actions{};  ///< of their last commands, a file has only the steps
};

struct Document {
    static constexpr std::size_t kMostSavedBranches = 10'000;
    static constexpr std::int64_t kMostSteps = 999'999'999'999;
    static constexpr std::int64_t kMostBytes = std::int64_t{1} << 30;  ///< of its file
    std::vector<SavedFuture> futures;                                  ///< the lesson first
    int shown = BranchInfo::kLesson, beside = BranchInfo::kNone;
    LectureOutline outline;  ///< Its branches are named by their places in `futures`.
    std::string view;        ///< what was looked at, in words that only the window knows
    bool isScript = false;   ///< the file has one script and nothing else: a lesson, or a run of version 1 or 2
    std::optional<ScriptError> damage;  ///< the first place that could not be read; a branch ends before its own
};

/// Any .lab file, in whatever form it was saved. An error only if nothing of it can be played, or if a person's script
/// has a mistake. O(length). `readFile` is as for parseScript.
std::variant<Document, ScriptError> parseDocument(std::string_view bytes, const std::string& file,
                                                  const FileReader& readFile = {});

/// Reads `text`, not `info.script`.
std::string formatDocument(const Document& document);

/// Of that script alone, at its beginning. `text`: what it was read from, if anything.
Document documentOf(Script script, std::string text = {});

/// The lesson, with all other branches, in their order, as further branches of its file. One without a name is called
/// by its number.
Script scriptOfAll(const Document& document);

}  // namespace zab
