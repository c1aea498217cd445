// SPDX-License-Identifier: GPL-3.0-or-later
// The leader's count of ACKs for each proposal.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawAckCounters(Canvas& canvas, const ViewInput& in, const ServerView& leader, const QRectF& area);

}  // namespace zab
