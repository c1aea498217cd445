// SPDX-License-Identifier: GPL-3.0-or-later
// Draws a registry's last answer to a client: the list, whether it was right, and which instance the client reached.
#pragma once

#include "ui/views/cap/cap_facts.h"
#include "ui/views/kit/parts.h"

namespace zab {

QString capRegistryName(Registry registry);
/// Whether the current step is about one of this client's answers, rather than the client itself.
bool hasCapAnswerInFocus(const ViewInput& in, const CapClient& client);
/// Draws the answer in `cell`, with an arrow toward the client's card, whose nearer edge is at `clientX`.
void drawCapAnswer(Canvas& canvas, const ViewInput& in, const CapClient& client, Registry registry, const QRectF& cell,
                   double clientX);

}  // namespace zab
