// SPDX-License-Identifier: GPL-3.0-or-later
// The heading of the Election view, and the table or the note below it.
#pragma once

#include "ui/views/kit/parts.h"

namespace zab {

struct ElectionPanel {
    static constexpr std::size_t kColumns = 3;
    using Cells = std::array<QString, kColumns>;
    struct Row {
        ServerId server = {};
        Cells cells = {};
        QString label = {};  ///< after the server's pill
        bool isBest = false;
        bool isOut = false;  ///< it has lost before the marked column
    };

    QString title = {}, remark = {};
    std::optional<Round> round = {};  ///< goes before the title, if there is room
    QString note = {};                ///< instead of a table
    Cells heads = {}, feet = {};
    std::vector<Row> rows = {};              ///< the last ones are left out if there is no room
    std::optional<std::size_t> marked = {};  ///< the column that matters
    bool hasVotes = false;                   ///< the cells are numbers, and those after the marked one do not count
    EventId decision = kNoEvent;             ///< a click on the table explains it
};

/// The height of a panel with two rows.
inline constexpr double kLowestElectionPanel = 8.4;

void drawElectionPanel(Canvas& canvas, const ViewInput& in, const ElectionPanel& panel, const QRectF& area);

}  // namespace zab
