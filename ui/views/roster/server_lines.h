// SPDX-License-Identifier: GPL-3.0-or-later
// Draws the lines below a server's name: a countdown, a problem, its values, or else its progress.
#pragma once

#include "ui/views/roster/roster.h"

namespace zab {

/// `listsDiffer` is voterListsDiffer().
void drawServerWithLines(Canvas& canvas, const ViewInput& in, const ServerRow& row, bool listsDiffer,
                         const std::vector<Zxid>& atStake);

/// Returns the followed znodes that don't fit on the server's card.
std::vector<std::string> valuesLeftOff(const ViewInput& in, const ServerRow& row);
/// Draws the server's value at `path` as a separate thing, and returns its width.
double drawHeldValue(Canvas& canvas, const ViewInput& in, const ServerView& server, const std::string& path,
                     const QRectF& line);

}  // namespace zab
