// SPDX-License-Identifier: GPL-3.0-or-later
// A timeout that is running out: what will happen, and a bar that shrinks.
#pragma once

#include "ui/views/kit/canvas.h"

namespace zab {

inline constexpr double kCountdownHeight = 1.9;

/// Draws the countdown as part of the current thing. The bar is below the first wording that fits, or beside it if
/// `room` is lower than kCountdownHeight. End the wordings with {} if the bar alone will do. `shareLeft` goes from 1 to
/// 0.
void drawCountdown(Canvas& canvas, const QRectF& room, std::initializer_list<QString> wordings, double shareLeft,
                   Ink ink = Ink::Down);

}  // namespace zab
