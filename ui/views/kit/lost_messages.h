// SPDX-License-Identifier: GPL-3.0-or-later
// The animation moves a message that disappears to its receiver. These functions mark lost messages, which must not
// arrive.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The PacketLost events since the step began.
std::vector<const Event*> lossesOfStep(const ViewInput& in);
/// Adds an empty shape group for each message lost in this step. The animation finds it by keyOfLoss().
void markLostMessages(Canvas& canvas, const ViewInput& in);
QString keyOfLoss(const QString& messageKey);

}  // namespace zab
