// SPDX-License-Identifier: GPL-3.0-or-later
// Servers that have no row of their own, folded into one card for each state.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

inline constexpr double kFoldedHeight = 2.9;

/// "S1, S3–S7".
QString serverRangeWords(const std::vector<const ServerView*>& servers, const MyIds& ids);

/// Servers with the same `stateOf` share a card, which names them and that state. It has a power button for as many of
/// them as fit, and at least for the first.
void drawFoldedServers(Canvas& canvas, const ViewInput& in, const std::vector<const ServerView*>& servers,
                       const std::function<QString(const ServerView&)>& stateOf, const QRectF& line);

}  // namespace zab
