// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/outline_reader.h"

#include "engine/core/base/phrases.h"
#include "engine/runs/document/document.h"

namespace zab {
namespace {

constexpr std::size_t kNoOptionIsRight = StopDetails::kMostOptions;

LectureStop takeStop(script::LineReader& line) {
    if (line.atText()) return {.builtIn = line.string(say::aSentence)};
    LectureStop stop{.run = static_cast<int>(line.number(say::aFutureNumber, 1, Document::kMostSavedBranches))};
    stop.question.isTitle = line.acceptWord("result");
    if (!stop.question.isTitle) line.expectWord("bookmark");
    stop.question.at = takeRunPlace(line);
    stop.question.text = line.string(say::aSentence);
    return stop;
}

void takeOption(script::LineReader& line, StopDetails& details) {
    if (details.options.size() == StopDetails::kMostOptions)
        line.fail(line.peek(), say::optionsFromTo(StopDetails::kLeastOptions, StopDetails::kMostOptions));
    if (details.options.empty()) details.right = kNoOptionIsRight;
    details.options.push_back(line.string(say::anAnswer));
    if (details.right == kNoOptionIsRight && line.acceptWord("right")) details.right = details.options.size() - 1;
}

}  // namespace

RunPlace takeRunPlace(script::LineReader& line) {
    const SimTime time = line.time(say::timeSinceBeginning);
    line.expectWord("after");
    return {line.number(say::inputsBefore, 0, Document::kMostSteps), time};
}

bool OutlineReader::take(script::LineReader& line) {
    if (line.acceptWord("stop")) {
        m_stops.push_back(takeStop(line));
    } else if (!m_stops.empty() && line.acceptWord("option")) {
        takeOption(line, m_stops.back().details);
    } else if (!m_stops.empty() && line.acceptWord("note")) {
        m_stops.back().details.note = line.string(say::aSentence);
    } else {
        return false;
    }
    return true;
}

LectureOutline OutlineReader::finish(const std::map<int, int>& ids, const std::vector<BranchInfo>& all,
                                     Phrase& problem) {
    const std::map<int, int> roots = ensembleIdsOf(all);
    for (LectureStop& stop : m_stops) {
        const auto run = ids.find(stop.run);
        stop.run = run == ids.end() ? BranchInfo::kNone : run->second;
        if (run != ids.end()) stop.ensemble = roots.at(stop.run);
        StopDetails& details = stop.details;
        const bool canBeAsked =
            details.options.size() >= StopDetails::kLeastOptions && details.right != kNoOptionIsRight;
        if (details.options.empty() || (canBeAsked && stop.builtIn.empty())) continue;
        problem = say::stopNeedsRightOption;
        details = {.note = details.note};
    }
    LectureOutline outline = outlineOf(m_stops, all);
    const auto hasDetails = [](const LectureStop& stop) { return stop.details != StopDetails(); };
    if (std::ranges::count_if(outline, hasDetails) < std::ranges::count_if(m_stops, hasDetails))
        problem = say::stopHasNoQuestion;
    return outline;
}

}  // namespace zab
