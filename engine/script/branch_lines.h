// SPDX-License-Identifier: GPL-3.0-or-later
// Which lines of a file belong to which of its branches, and those that compare two of them.
#pragma once

#include "engine/script/line_reader.h"

namespace zab::script {

struct SourceLine {
    int number = 0;
    std::string_view text;  ///< from its beginning to the end of the file
};
struct BranchLines {
    std::string name;
    std::vector<SourceLine> lines;  ///< as a file of its own would have them: all set-up, the shared commands, its own
    int end = 0;                    ///< the line at which to say that something is missing
};

/// A file without a line `branch` has one, without a name. Throws ParseFailure with its line. O(length).
std::vector<BranchLines> splitBranches(std::string_view text);
/// A right one or a wrong one.
bool isSetupLine(LineReader line);
/// What a set-up line sets, in small letters, if that may be said only once; else "".
std::string settingOf(const LineReader& line);

/// "expect more packets than …" (comparison.cpp). It names one of `others`.
bool isComparison(const LineReader& line);
BranchComparison parseComparison(LineReader& line, const std::set<std::string>& others);

}  // namespace zab::script
