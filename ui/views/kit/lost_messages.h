// SPDX-License-Identifier: GPL-3.0-or-later
// A message that leaves the picture travels to its receiver, unless it is known to be lost.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The PacketLost events since the step began.
std::vector<const Event*> lossesOfStep(const ViewInput& in);
/// Adds things without shapes, whose keys tell the motion.
void markLostMessages(Canvas& canvas, const ViewInput& in);
QString keyOfLoss(const QString& messageKey);

}  // namespace zab
