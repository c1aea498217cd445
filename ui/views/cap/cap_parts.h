// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the CAP view: a band for each side of the partition, and the count of the replies.
#pragma once

#include "ui/views/cap/cap_layout.h"
#include "ui/views/kit/parts.h"

namespace zab {

struct CapDrawn {
    std::size_t servers = 0, clients = 0;
};
CapDrawn drawCapBand(Canvas& canvas, const ViewInput& in, const CapBand& band);
/// Says whether Eureka is in self-preservation on these servers, such as "self-preservation: off".
QString selfPreservationWord(const CapView& cap, const std::vector<const ServerView*>& servers);

/// The sides that have a row, from the top. See LookupTally::side.
std::vector<std::uint32_t> capScoreRows(const LookupScore& score);
/// Draws the line that says which lookups the bars count, and what C, A and P mean.
void drawCapPeriod(Canvas& canvas, const ViewInput& in, const QRectF& line, const QString& hidden);
void drawCapScoreRow(Canvas& canvas, const ViewInput& in, std::uint32_t side, const QRectF& row);

}  // namespace zab
