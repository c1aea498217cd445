// SPDX-License-Identifier: GPL-3.0-or-later
// The column of clients with their sessions.
#pragma once

#include "ui/views/tree/tree_layout.h"

namespace zab {

struct SessionCard {
    const ClientView* client = nullptr;
    QRectF rect;
    bool isOpen = false;  ///< it shows its threads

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

/// If not all clients fit, those that have to do with the drawn znodes come first. The open card grows to the left.
SessionColumn layOutSessions(const ViewInput& in, const ServerView* shown, const TreeLayout& tree,
                             const ClientView* opened, const QRectF& area, double openWidth);
void drawSessions(Canvas& canvas, const ViewInput& in, const ServerView* shown, const SessionColumn& column);

}  // namespace zab
