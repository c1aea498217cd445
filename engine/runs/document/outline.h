// SPDX-License-Identifier: GPL-3.0-or-later
// The outline of a lecture: its stops in the order of the class, with their options and the lecturer's notes.
#pragma once

#include "engine/runs/document/stored_questions.h"

#include <algorithm>

namespace zab {

/// What the lecturer has added to a stop.
struct StopDetails {
    static constexpr std::size_t kLeastOptions = 2, kMostOptions = 4;
    /// A tile on the wall shows so many characters of an option whole.
    static constexpr int kLongestOption = 120;

    std::vector<std::string> options = {};
    std::size_t right = 0;
    std::string note = {};  ///< Only the presenter view shows it.

    bool operator==(const StopDetails&) const = default;
};

/// A stop is a built-in lesson or claim, or else a question of the lecturer's.
struct LectureStop {
    std::string builtIn = {};  ///< This is an id such as "lessons/zxid" or "guide/split-brain".
    int ensemble = BranchInfo::kNone, run = BranchInfo::kNone;  ///< These are a question's root and prepared run.
    StoredQuestion question = {};
    StopDetails details = {};

    /// Whether both are one stop, even if its words or its prepared run have changed.
    bool isSameStop(const LectureStop& other) const;
    bool operator==(const LectureStop&) const = default;
};

using LectureOutline = std::vector<LectureStop>;

/// Returns `stored` for these branches: without the questions that are gone, and with each new one next to its neighbor
/// in the run. So a document without an outline gets the lecture as it was prepared. O(n log n).
LectureOutline outlineOf(const LectureOutline& stored, const std::vector<BranchInfo>& all);

/// Whether a file would hold the same stops. Their branches may have other numbers.
bool isSameLecture(const LectureOutline& a, const LectureOutline& b);

/// Puts the items whose ensembles have questions in the order of their first stops. The other items stay in place.
template <class Item, class EnsembleOf>
void sortByOutline(std::vector<Item>& items, const LectureOutline& outline, const EnsembleOf& ensembleOfItem) {
    std::map<int, std::size_t> ranks;
    for (const LectureStop& stop : outline)
        if (stop.builtIn.empty()) ranks.try_emplace(stop.ensemble, ranks.size());
    std::vector<std::size_t> places;
    std::vector<Item> ranked;
    for (std::size_t place = 0; place < items.size(); ++place) {
        if (!ranks.contains(ensembleOfItem(items[place]))) continue;
        places.push_back(place);
        ranked.push_back(items[place]);
    }
    std::ranges::stable_sort(ranked, {}, [&](const Item& item) { return ranks.at(ensembleOfItem(item)); });
    for (std::size_t i = 0; i < places.size(); ++i) items[places[i]] = std::move(ranked[i]);
}

}  // namespace zab
