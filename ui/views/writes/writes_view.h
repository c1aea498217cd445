// SPDX-License-Identifier: GPL-3.0-or-later
// The Writes view: a request on its way to the leader, the FIFO queues, the ACKs and the logs.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

void drawWrites(Canvas& canvas, const ViewInput& in, const QRectF& area);

}  // namespace zab
