// SPDX-License-Identifier: GPL-3.0-or-later
// What is said of two branches side by side. `shown` is the feed of the window, while its progress has a comparison.
#pragma once

#include "ui/words/comparison/branch_track.h"
#include "ui/words/text/difference_words.h"

#include <QCoreApplication>

namespace zab {

class TraceFeed;

/// 0 if that feed has A, 1 if it has B.
std::size_t comparisonSideOf(const TraceFeed& feed);
const TraceFeed& twinAt(const TraceFeed& shown, std::size_t side);

struct ComparisonWords {
    static QString letter(std::size_t side) { return side == 0 ? QStringLiteral("A") : QStringLiteral("B"); }
    /// "B: ..."
    static QString of(std::size_t side, const QString& words);
    static std::vector<DifferenceWords> differences(const TraceFeed& shown);
    /// The first few differences as a sentence; without any, where the branches part.
    static QString summary(const TraceFeed& shown, const std::vector<DifferenceWords>& differences);
    /// mainDifferenceOf() the two; the same as summary() if there is none.
    static QString mainDifference(const TraceFeed& shown);
    /// What both have come to, and their two clocks; empty while they just have one clock.
    static QString clocks(const TraceFeed& shown);
    /// All that the eye would catch, for a screen reader.
    static QStringList spoken(const TraceFeed& shown);
    /// The longest way to say it first.
    static QStringList band(const BranchTrack::Band& band, const MyIds& ids);

    Q_DECLARE_TR_FUNCTIONS(ComparisonWords)
};

}  // namespace zab
