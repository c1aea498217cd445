// SPDX-License-Identifier: GPL-3.0-or-later
// Places the servers and clients in one column, and gives the remaining room to a view. The places of the servers
// depend only on the numbers of servers and clients, the height, and the width without a drawer, so switching views or
// opening a drawer never moves them.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

/// A card, and the room to the right of it.
struct ServerRow {
    const ServerView* server = nullptr;
    QRectF card, lane;
};

struct ClientRow {
    const ClientView* client = nullptr;
    QRectF card, lane;
};

struct Roster {
    // The column, from top to bottom.
    QRectF title, summary;
    std::vector<ServerRow> servers;         ///< by id
    std::vector<const ServerView*> folded;  ///< The servers that don't fit even with the smallest cards.
    QRectF foldedCard;
    std::vector<ClientRow> clients;  ///< by id
    std::vector<const ClientView*> chips;
    QRectF chipLine;

    // The view, from top to bottom.
    QRectF heading, columnHeads, lanes, below, footer;

    /// nullptr if it has no row.
    const ServerRow* rowOf(ServerId server) const;
    bool hasRow(ActorId actor) const;
    /// Returns the whole area between the heading and the footer, for a view that does not use rows.
    QRectF body() const { return {columnHeads.topLeft(), below.bottomRight()}; }
    /// Returns the vertical middle of the actor's row, or of the line that it shares with others.
    double yOf(ActorId actor) const;
    double rowHeight() const { return servers.front().card.height(); }
    /// Returns the same rows for a part of a view, whose heading and lanes end at `right`.
    Roster endingAt(double right) const;
    /// The lanes end before the view does. See endingAt().
    bool isShared() const { return lanes.right() < footer.right() - 1; }
    /// The view has to leave out or stack columns, as on a phone.
    bool isNarrow() const { return lanes.width() < 25; }
};

/// `hasClients`: false to leave out all but those that the caption names, which become chips.
Roster rosterOf(const Canvas& canvas, const ViewInput& in, const QRectF& area, bool hasClients);

}  // namespace zab
