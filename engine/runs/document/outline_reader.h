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
    /// The lines below one that could not be read must not go to the stop before it.
    void passDamage() { m_stops.emplace_back(); }
    /// `ids` has the id of each branch by its number in the file. `problem` says what could not be kept.
    LectureOutline finish(const std::map<int, int>& ids, const std::vector<BranchInfo>& all, Phrase& problem);

private:
    LectureOutline m_stops;
};

}  // namespace zab
