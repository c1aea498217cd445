// SPDX-License-Identifier: GPL-3.0-or-later
// A timeout that is running out: what will happen, and a bar that shrinks.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

inline constexpr double kCountdownHeight = 1.9;

/// Whether the picture tells if time runs. A file has no Play, and a newcomer's lesson hides it.
bool tellsIfTimeRuns(const ViewInput& in);
/// Whether the picture tells that time does not run.
bool waitsForPlay(const ViewInput& in);
/// Adds to a countdown's words that it waits for Play, if it does.
QString withWaitForPlay(const ViewInput& in, const QString& words);

/// Draws the countdown as part of the current thing. The bar is below the first wording that fits, or beside it if
/// `room` is lower than kCountdownHeight. End the wordings with {} if the bar alone will do. `shareLeft` goes from 1 to
/// 0. A countdown that waits for Play says so in the room that its words leave, or else gets a pause sign there.
void drawCountdown(Canvas& canvas, const ViewInput& in, const QRectF& room, std::initializer_list<QString> wordings,
                   double shareLeft, Ink ink = Ink::Down);

}  // namespace zab
