// SPDX-License-Identifier: GPL-3.0-or-later
// Where the sides of the network and the cards of the servers are. Only the area, a partition and dragging move them.
#pragma once

#include "ui/views/overview/overview_facts.h"

namespace zab::overview {

inline constexpr double kValuePitch = 1.7;
/// Cards of at least this height have their badges below them.
inline constexpr double kFullCardHeight = 4.6, kBadgeRoom = 1.6;

struct SidePlace {
    ServerIds servers;
    QRectF frame;
    QRectF title;  ///< at the top of the frame
    QRectF room;   ///< for servers and clients
};

struct Floor {
    std::vector<SidePlace> sides;  ///< in reading order
    std::map<ServerId, QRectF> cards;
    std::size_t valueRows = 0;  ///< The number of StageOptions::paths that fit on a card.
    /// Only where hasFewParts(). Otherwise each client gets whatever room is free beside its server.
    std::map<ClientId, QRectF> clients = {};

    const SidePlace& sideOf(ServerId server) const;
};

/// A lesson shows so little that each server and client can have a large place of its own.
bool hasFewParts(const ViewInput& in);
/// The height of a value on such a card, with the gap below it.
inline constexpr double kLargeValuePitch = 2.6;

/// Lays out the sides with the largest cards that fit. `whole` is the size that StageOptions::moved refers to.
Floor planFloor(const ViewInput& in, std::vector<ServerIds> sides, const QRectF& area, QSizeF whole);

/// Lengthens the cards that have a countdown, where there is room. Their tops and power buttons stay in place.
void makeRoomForCountdowns(const ViewInput& in, Floor& floor);

inline QRectF grown(const QRectF& rect, double by) { return rect.adjusted(-by, -by, by, by); }
inline QRectF centeredAt(QPointF center, QSizeF size) {
    return {center - QPointF(size.width(), size.height()) / 2, size};
}
inline QRectF movedInto(const QRectF& room, const QRectF& rect) {
    return {std::max(room.left(), std::min(rect.left(), room.right() - rect.width())),
            std::max(room.top(), std::min(rect.top(), room.bottom() - rect.height())), rect.width(), rect.height()};
}

}  // namespace zab::overview
