// SPDX-License-Identifier: GPL-3.0-or-later
// Where the bars, marks and bands of the clients' history go. Time is not to scale, but everything keeps its order, so
// two bars overlap exactly if their calls did.
#pragma once

#include "engine/simulator/calls/history_verdict.h"
#include "ui/views/kit/canvas.h"
#include "ui/views/sequence/history_faults.h"

namespace zab {

/// All that the figure shows, before it has a size.
struct HistoryContent {
    CallHistory history;
    std::optional<HistoryVerdict> verdict;  ///< There is none while a question is open.
    std::vector<FaultBand> faults;

    bool isInConflict(std::size_t call) const { return verdict && std::ranges::count(verdict->conflict, call) > 0; }
};

struct HistoryLayout {
    /// The size of the labels. A long history gets smaller and shorter ones.
    struct Look {
        TextSize size = TextSize::Small;
        int lines = 1;
        bool hasPaths = true;
        bool isCrowded = false;  ///< Only the conflict has labels.

        double lineHeight() const { return size == TextSize::Large ? 1.6 : size == TextSize::Body ? 1.3 : 1.15; }
        double barHeight() const { return lines * lineHeight() + 0.25; }
        Type type() const { return {size, FontRole::Strong}; }
    };
    struct Row {
        ClientId client;
        QRectF rect;
    };
    /// This is a call, a notification, a commit or a fault. It may lie outside the page.
    struct Item {
        std::size_t index = 0;  ///< in its list of the content
        QRectF rect = {};
        QString words = {}, moreWords = {};
    };

    Look look;
    QRectF page;                   ///< This is the room for the faults, the rows and the ensemble's line.
    double lineY = 0, startX = 0;  ///< The ensemble's line begins with the starting values here.
    double endX = 0;
    std::vector<Row> rows;
    std::vector<Item> calls, notifications, commits, faults;
    int hiddenClients = 0;
    bool isCutOff = false;
    std::optional<EventId> earlier, later;  ///< Scrolling leads to these events.
};

inline constexpr Type kHistoryNoteType{TextSize::Small, FontRole::Strong};

HistoryLayout historyLayoutOf(const Canvas& canvas, const ViewInput& in, const HistoryContent& content,
                              const QRectF& page);

}  // namespace zab
