// SPDX-License-Identifier: GPL-3.0-or-later
// The column of clients with their sessions.
#pragma once

#include "ui/views/roster/roster.h"
#include "ui/views/tree/tree_layout.h"

namespace zab {

struct SessionCard {
    const ClientView* client = nullptr;
    QRectF rect;
    bool isOpen = false;   ///< it shows its threads
    bool isBelow = false;  ///< it is below the tree, so lines reach it from the right

    /// Where the lines of its ephemeral znodes end.
    QPointF sessionPort() const;
    /// Where notifications arrive.
    QPointF socketPort() const;
};

struct SessionColumn {
    std::vector<SessionCard> cards;  ///< by id
    int hidden = 0;
    QRectF area;
};

/// Returns the clients that lines and notifications may have to reach. All others keep their place in the roster.
std::vector<const ClientView*> clientsAtTree(const ViewInput& in, const ServerView* shown, const SpentWatches& spent);
/// Returns the height that `count` cards need if each has a line below its name.
double sessionsHeightOf(const ViewInput& in, std::size_t count, const ClientView* opened);
/// If not all clients fit, those that have to do with the drawn znodes come first. The open card grows to the left.
SessionColumn layOutSessions(const ViewInput& in, const ServerView* shown, const TreeLayout& tree,
                             std::vector<const ClientView*> clients, const ClientView* opened, const QRectF& area,
                             double openWidth);
/// Beside the cards that have stayed in the roster: the button for their threads, and their last request up to `right`.
void drawRosterSessions(Canvas& canvas, const ViewInput& in, Roster roster, double right);
void drawSessions(Canvas& canvas, const ViewInput& in, const ServerView* shown, const SessionColumn& column);

}  // namespace zab
