// SPDX-License-Identifier: GPL-3.0-or-later
// Where the columns of the Sequence view are. Each goes as far left as it can without touching an earlier one,
// and begins only after that one has ended.
#pragma once

#include "ui/views/roster/roster.h"
#include "ui/views/sequence/sequence_story.h"

#include <limits>
#include <span>

namespace zab {

inline constexpr Type kSequenceLabelType{TextSize::Small, FontRole::Strong, Qt::AlignHCenter};

struct PlacedColumn {
    const SequenceColumn* column = nullptr;
    double left = 0, right = 0;  ///< where its arrows begin and end; for a mark, its edges
    QString words = {};
    QRectF label = {};
    double reach = 0;  ///< the right end of all that it draws

    double middle() const { return (left + right) / 2; }
    /// Where it happens on the time axis. Only arrows take time.
    double start() const { return column->arrows.empty() ? middle() : left; }
    double end() const { return column->arrows.empty() ? middle() : right; }
};

/// Places columns from the left edge of the lanes, and stops at the first one that reaches beyond `right`.
std::vector<PlacedColumn> placeColumns(const Canvas& canvas, const Roster& roster,
                                       std::span<const SequenceColumn> columns, const MyIds& ids,
                                       double right = std::numeric_limits<double>::max());

/// Returns the line of an arrow. If the packet has not arrived, the line ends short of its receiver.
QLineF sequenceLineOf(const Roster& roster, const PlacedColumn& placed, const SequenceArrow& arrow);
/// Returns the bounds of the icon or log entry that a column has on `lane`.
QRectF sequenceMarkOf(const Roster& roster, const PlacedColumn& placed, ActorId lane);

}  // namespace zab
