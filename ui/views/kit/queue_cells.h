// SPDX-License-Identifier: GPL-3.0-or-later
// The messages of one direction of a connection, as a row of cells.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// Cells line up at the end where they come out. From 2.3 em of height on, they have two lines.
struct QueueLane {
    QRectF rect;
    bool flowsRight = true;
    QPointF sender = {}, receiver = {};
    bool isWire = false;  ///< its messages have left their sender, and are round
};

/// The step is about sending this message.
bool isFocusedMessage(const ViewInput& in, const PacketView& packet);

/// Sent and not yet received, the next to arrive first. Votes are not on this connection.
std::vector<const PacketView*> messagesBetween(const ViewInput& in, ActorId from, ActorId to);

/// As many as fit with their whole names. A last cell, which gets `key`, counts the rest. Returns the room left.
QRectF drawQueueCells(Canvas& canvas, const ViewInput& in, const std::vector<const PacketView*>& messages,
                      const QueueLane& lane, const QString& key);

}  // namespace zab
