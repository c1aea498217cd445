// SPDX-License-Identifier: GPL-3.0-or-later
// Where the CAP view puts things. Each side of the partition is a band across both registries, so that one line cuts
// both.
#pragma once

#include "ui/views/cap/cap_facts.h"

#include <QRectF>

namespace zab {

/// The three columns into which a row of the view is divided. `rival` has no width while a lesson hides Eureka.
struct CapColumns {
    QRectF zooKeeper, clients, rival;
};
CapColumns capColumnsOf(const ViewInput& in, const QRectF& row);

struct CapBand {
    const CapSide* side = nullptr;
    QRectF frame;
    QRectF label;  ///< empty if there is no room for it
    QRectF head;   ///< The area for the servers and the providers.
    /// One row for each consumer that fits. A row is twice as high if CapClient::hasCopyRow is set.
    std::vector<QRectF> consumers;
};
inline constexpr double kCapGap = 0.4;

/// Leaves out the sides and consumers that do not fit.
std::vector<CapBand> capBandsOf(const ViewInput& in, const std::vector<CapSide>& sides, const QRectF& area);
/// The places of up to `count` cards, in the middle of `area`.
std::vector<QRectF> capGridOf(std::size_t count, const QRectF& area, double leastWidth);

std::size_t capChipsThatFit(const auto& chips, double gap, double width) {
    std::size_t count = 0;
    for (; count < chips.size() && chips[count].width <= width; ++count) width -= chips[count].width + gap;
    return count;
}

}  // namespace zab
