// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the lines at the top of a document that hold its outline.
#pragma once

#include "engine/runs/document/outline.h"
#include "engine/script/language/line_reader.h"

namespace zab {

/// Takes the time and the step of a place, as in "1.5s after 839".
RunPlace takeRunPlace(script::LineReader& line);

class OutlineReader {
public:
    /// Returns false if the line is none of an outline. Throws ParseFailure if it is a wrong one.
    bool take(script::LineReader& line);
    /// `ids` has the id of each branch by its number in the file. Options of which none is right are left out, and so
    /// is a single one. Then `hasBadOptions` becomes true.
    LectureOutline finish(const std::map<int, int>& ids, const std::vector<BranchInfo>& all, bool& hasBadOptions);

private:
    LectureOutline m_stops;
};

}  // namespace zab
