// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/cap/cap_layout.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace zab {
namespace {

struct CapDensity {
    double label, head, row, margin, between;
};
constexpr std::array kCapDensities{CapDensity{1.5, 4.0, 4.0, 0.5, 1.3}, CapDensity{1.4, 2.1, 3.3, 0.4, 1.2},
                                   CapDensity{1.3, 2.0, 2.0, 0.3, 0.7}, CapDensity{0, 2.0, 2.0, 0.25, 0.6}};
constexpr double kCapLowCard = 2, kCapTallCard = 4, kCapGoodWidth = 7.4;

/// How many consumers a side shows.
struct CapShare {
    const CapSide* side = nullptr;
    std::size_t consumers = 0;
};

double capRowHeight(const CapClient& client, double row) { return client.hasCopyRow ? 2 * row + kCapGap : row; }

double capHeightOf(const CapShare& share, const CapDensity& density) {
    const bool hasHead = !share.side->servers.empty() || !share.side->providers.empty();
    double height = density.label + 2 * density.margin + (hasHead ? density.head : -kCapGap);
    for (std::size_t i = 0; i < share.consumers; ++i)
        height += kCapGap + capRowHeight(share.side->consumers[i], density.row);
    return height;
}

double capHeightOf(const std::vector<CapShare>& shares, const CapDensity& density) {
    double height = -density.between;
    for (const CapShare& share : shares) height += capHeightOf(share, density) + density.between;
    return height;
}

std::vector<CapShare> capSharesOf(const std::vector<CapSide>& sides, std::size_t mostConsumers) {
    std::vector<CapShare> shares;
    shares.reserve(sides.size());
    for (const CapSide& side : sides) shares.push_back({&side, std::min(mostConsumers, side.consumers.size())});
    return shares;
}

/// The roomiest one that shows a few consumers of every side.
CapDensity capDensityFor(const std::vector<CapSide>& sides, double height) {
    constexpr std::array<std::size_t, kCapDensities.size()> kConsumers{6, 4, 1, 1};
    for (std::size_t i = 0; i < kCapDensities.size(); ++i)
        if (capHeightOf(capSharesOf(sides, kConsumers.at(i)), kCapDensities.at(i)) <= height)
            return kCapDensities.at(i);
    return kCapDensities.back();
}

std::vector<CapShare> capSharesThatFit(const std::vector<CapSide>& sides, const CapDensity& density, double height) {
    std::vector<CapShare> shares = capSharesOf(sides, 1);
    while (shares.size() > 1 && capHeightOf(shares, density) > height)  // first the last side on which nobody asks
        shares.erase(std::min_element(shares.rbegin(), shares.rend(),
                                      [](const CapShare& a, const CapShare& b) { return a.consumers < b.consumers; })
                         .base() -
                     1);
    if (capHeightOf(shares, density) > height) shares.front().consumers = 0;
    for (bool grows = true; grows;) {
        grows = false;
        for (CapShare& share : shares) {
            if (share.consumers == share.side->consumers.size()) continue;
            ++share.consumers;
            if (capHeightOf(shares, density) <= height) grows = true;
            else --share.consumers;
        }
    }
    return shares;
}

double capColumnsFor(double width, double cardWidth) {
    return std::max(1.0, std::floor((width + kCapGap) / (cardWidth + kCapGap)));
}

/// The height in which all servers and providers have cards of a good width.
double capWantedHead(const CapSide& side, const CapColumns& columns) {
    const auto rowsOf = [](std::size_t count, const QRectF& column) {
        return std::ceil(static_cast<double>(count) / capColumnsFor(column.width(), kCapGoodWidth));
    };
    const double rows =
        std::max(rowsOf(side.servers.size(), columns.zooKeeper), rowsOf(side.providers.size(), columns.clients));
    return std::max(0.0, rows * (kCapTallCard + kCapGap) - kCapGap);
}

CapBand capBandIn(const ViewInput& in, const QRectF& frame, const CapShare& share, const CapDensity& density) {
    const CapSide& side = *share.side;
    const QRectF inner = frame.adjusted(density.margin + 0.2, density.margin, -density.margin - 0.2, -density.margin);
    double spare = frame.height() - capHeightOf(share, density), top = inner.top() + density.label;
    const double wanted = capWantedHead(side, capColumnsOf(in, inner));
    const double head = wanted > 0 ? std::min(wanted, density.head + spare) : 0;
    spare -= std::max(0.0, head - density.head);
    const double air = spare / static_cast<double>(share.consumers + 2);
    CapBand band{&side, frame, {}, {inner.left(), top + air, inner.width(), head}, {}};
    if (density.label > 0) band.label = {inner.left() + 0.2, inner.top() - 0.15, inner.width() - 0.4, density.label};
    top = band.head.bottom() + (head > 0 ? kCapGap : 0);
    for (std::size_t i = 0; i < share.consumers; ++i) {
        band.consumers.emplace_back(inner.left(), top + air, inner.width(),
                                    capRowHeight(side.consumers[i], density.row));
        top = band.consumers.back().bottom() + kCapGap;
    }
    return band;
}

}  // namespace

CapColumns capColumnsOf(const ViewInput& in, const QRectF& row) {
    if (!in.shows(Detail::Eureka)) {
        const double clients = std::max(9.0, row.width() * 0.3);
        return {row.adjusted(0, 0, -clients - 0.6, 0), row.adjusted(row.width() - clients, 0, 0, 0),
                row.adjusted(row.width(), 0, 0, 0)};
    }
    double clients = row.width() < 56 ? 6.6 : std::min(17.0, row.width() * 0.23), gap = row.width() < 56 ? 0.6 : 1.2;
    if (row.width() < 36) clients = 5.8, gap = 0.25;
    // A lesson may ask for a click on a client's power button, which a narrower card lacks.
    if (isSmallCapLesson(in)) clients = std::max({clients, 6.1, row.width() * 0.2});
    const double half = (row.width() - clients) / 2 - gap;
    return {{row.left(), row.top(), half, row.height()},
            {row.left() + half + gap, row.top(), clients, row.height()},
            {row.right() - half, row.top(), half, row.height()}};
}

std::vector<CapBand> capBandsOf(const ViewInput& in, const std::vector<CapSide>& sides, const QRectF& area) {
    const CapDensity density = capDensityFor(sides, area.height());
    const std::vector<CapShare> shares = capSharesThatFit(sides, density, area.height());
    const double spare = (area.height() - capHeightOf(shares, density)) / static_cast<double>(shares.size());
    std::vector<CapBand> bands;
    double top = area.top();
    for (const CapShare& share : shares) {
        const double height = capHeightOf(share, density) + std::max(0.0, spare);
        bands.push_back(capBandIn(in, {area.left(), top, area.width(), height}, share, density));
        top += height + density.between;
    }
    return bands;
}

std::vector<QRectF> capGridOf(std::size_t count, const QRectF& area, double leastWidth) {
    if (count == 0) return {};
    const double mostRows = capColumnsFor(area.height() + 0.01, kCapLowCard), all = static_cast<double>(count);
    const double columns = std::min({all, capColumnsFor(area.width(), leastWidth),
                                     std::max(capColumnsFor(area.width(), kCapGoodWidth), std::ceil(all / mostRows))});
    const double rows = std::min(mostRows, std::ceil(all / columns));
    const QSizeF card(std::min(12.0, (area.width() + kCapGap) / columns - kCapGap),
                      std::min(kCapTallCard, (area.height() + kCapGap) / rows - kCapGap));
    const QPointF pitch(card.width() + kCapGap, card.height() + kCapGap);
    const QPointF first = area.center() - QPointF(columns * pitch.x() - kCapGap, rows * pitch.y() - kCapGap) / 2;
    std::vector<QRectF> places;
    for (int row = 0; row < rows; ++row)
        for (int column = 0; column < columns && places.size() < count; ++column)
            places.emplace_back(first + QPointF(column * pitch.x(), row * pitch.y()), card);
    return places;
}

}  // namespace zab
