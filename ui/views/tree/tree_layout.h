// SPDX-License-Identifier: GPL-3.0-or-later
// Where the znodes are: a column for each depth and a row for each leaf, seen through a window that pans and zooms.
#pragma once

#include "ui/views/tree/outline.h"

namespace zab {

enum class ZnodeDetail : std::uint8_t {
    Card,  ///< name, value and version, with labels for watches and for servers that disagree
    Line,  ///< name and value on one line, with icons
    Name,
};

struct TreeLayout {
    Outline outline;
    ZnodeDetail detail = ZnodeDetail::Card;
    double pitch = 0;           ///< of the rows
    QRectF window, extent;      ///< what is seen, and the whole tree
    std::vector<QRectF> boxes;  ///< of the outline's items
    std::vector<bool> isInside;
    int outside = 0;   ///< items that the window leaves out
    double right = 0;  ///< of all that is drawn

    /// From an item to `right`, past the znodes on that side of it. Empty if the item is outside.
    QPolygonF wayOut(std::size_t item) const;
};

TreeLayout layOutTree(const Canvas& canvas, const ViewInput& in, const ServerView& shown,
                      const std::vector<std::string>& active, const QRectF& area);

/// An S-shaped line that is level at both ends.
QPolygonF levelCurve(QPointF from, QPointF to);

}  // namespace zab
