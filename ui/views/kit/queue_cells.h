// SPDX-License-Identifier: GPL-3.0-or-later
// The messages of one direction of a connection, as a row of cells.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// The place of a queue. Its cells advance through the room that they leave free, and have two lines if the lane is at
/// least 2.3 em high.
struct QueueLane {
    QRectF rect;
    bool flowsRight = true;
    QPointF sender = {}, receiver = {};
    bool isWire = false;  ///< The messages have already left their sender, and are drawn round.
};

/// The step is about sending this message.
bool isFocusedMessage(const ViewInput& in, const PacketView& packet);

/// Returns the messages that are sent but not yet received, in order of arrival. Votes use another connection.
std::vector<const PacketView*> messagesBetween(const ViewInput& in, ActorId from, ActorId to);

/// Draws as many messages as fit. A last cell, which gets `key`, counts the rest. Returns the larger of the two rooms
/// that are left, ahead of the cells and behind them.
QRectF drawQueueCells(Canvas& canvas, const ViewInput& in, const std::vector<const PacketView*>& messages,
                      const QueueLane& lane, const QString& key);

}  // namespace zab
