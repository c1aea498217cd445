// SPDX-License-Identifier: GPL-3.0-or-later
// What one registry last told one client: its list, whether the list was right, and whom the client reached with it.
#pragma once

#include "ui/views/cap/cap_facts.h"
#include "ui/views/kit/parts.h"

namespace zab {

QString capRegistryName(Registry registry);
/// "41 s"
QString capSecondsWord(SimTime time);
/// The step is about one of this client's answers, and not about the client.
bool hasCapAnswerInFocus(const ViewInput& in, const CapClient& client);
/// With an arrow toward the client's card, whose nearer edge is at `clientX`.
void drawCapAnswer(Canvas& canvas, const ViewInput& in, const CapClient& client, Registry registry, const QRectF& cell,
                   double clientX);

}  // namespace zab
