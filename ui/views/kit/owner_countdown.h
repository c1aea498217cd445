// SPDX-License-Identifier: GPL-3.0-or-later
// The engine's countdowns on the cards of their owners.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The one that ends first. nullptr if there is none, or if it could answer an open question.
const Countdown* shownCountdown(const ViewInput& in, ActorId owner);
/// A thing of its own, with words in `room`. If that is too small for words, it is a bar on the bottom of the card.
void drawCountdownOn(Canvas& canvas, const ViewInput& in, ActorId owner, const QRectF& card, const QRectF& room = {});

}  // namespace zab
