// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/tree_layout.h"

#include <cmath>

namespace zab {
namespace {

/// `margin` is the room that the labels of a znode take above and below it.
struct ZnodeMeasures {
    double height, margin, leastPitch, mostPitch, leastWidth, mostWidth;
};

const ZnodeMeasures& measuresOf(ZnodeDetail detail) {
    static constexpr std::array<ZnodeMeasures, 3> kMeasures{
        {{3.5, 1.0, 5.5, 7.5, 10, 14}, {1.8, 0.1, 2.15, 3.2, 8, 16}, {1.2, 0, 1.3, 1.6, 6, 9}}};
    return kMeasures.at(static_cast<std::size_t>(detail));
}

constexpr double kRootSide = 2.4, kRootCardWidth = 10, kLeastBranch = 1.8, kFoldMargin = 0.7, kPanHintHeight = 1.4;

double rootWidthOf(const TreeLayout& layout) { return layout.hasRootCard ? kRootCardWidth : kRootSide; }

/// Columns and rows.
QSize znodesThatFit(const TreeLayout& layout, QSizeF room) {
    const ZnodeMeasures& m = measuresOf(layout.detail);
    return {static_cast<int>((room.width() - rootWidthOf(layout) - kFoldMargin) / (m.leastWidth + kLeastBranch)),
            static_cast<int>(room.height() / m.leastPitch)};
}

/// Each item gets the height that it or its children need, and the rows share what is left of `height`.
void spanZnodes(TreeLayout& layout, double height) {
    const ZnodeMeasures& m = measuresOf(layout.detail);
    const std::vector<OutlineItem>& items = layout.outline.items;
    std::vector<double> own(items.size()), below(items.size());
    for (std::size_t i = items.size(); i-- > 0;) {
        own[i] = std::max(below[i], (i == 0 ? kRootSide : m.leastPitch) + layout.bandsHeight(i));
        if (i > 0) below[items[i].parent] += own[i];
    }
    const double spare = std::clamp((height - own[0]) / items[0].rows, 0.0, m.mostPitch - m.leastPitch);
    layout.pitch = m.leastPitch + spare;
    layout.spans.assign(items.size(), {0, own[0] + spare * items[0].rows});
    for (std::size_t i = 0; i < items.size(); ++i) {
        double top = layout.spans[i].first + (own[i] - below[i]) / 2;
        for (const std::size_t child : items[i].children) {
            layout.spans[child] = {top, top + own[child] + spare * items[child].rows};
            top = layout.spans[child].second;
        }
    }
}

/// With the tree's top left corner at the origin. False if the tree is larger than `room`.
bool placeZnodes(TreeLayout& layout, ZnodeDetail detail, QSizeF room) {
    layout.detail = detail;
    spanZnodes(layout, room.height());
    const ZnodeMeasures& m = measuresOf(detail);
    const Outline& outline = layout.outline;
    const double root = rootWidthOf(layout), column = (room.width() - root - kFoldMargin) / std::max(1, outline.depth);
    const double width = std::clamp(std::min(column * 0.85, column - kLeastBranch), m.leastWidth, m.mostWidth);
    const double branch = std::clamp(column - width, kLeastBranch, 7.0);
    layout.extent = {0, 0, root + outline.depth * (width + branch) + kFoldMargin, layout.spans[0].second};
    layout.boxes.clear();
    for (std::size_t i = 0; i < outline.items.size(); ++i) {
        const OutlineItem& item = outline.items[i];
        const double head = i == 0 ? kRootSide : item.isRest ? std::min(m.height, 1.8) : m.height;
        const double height = head + layout.bandsHeight(i), right = root + item.depth * (width + branch);
        const double top = (layout.spans[i].first + layout.spans[i].second - height) / 2;
        layout.boxes.emplace_back(i == 0 ? 0 : right - width, top, i == 0 ? root : width, height);
    }
    return layout.extent.width() <= room.width() + 0.01 && layout.extent.height() <= room.height() + 0.01;
}

/// Where the tree's top left corner goes. Until the user pans, `followed` is kept in the window.
QPointF treeOriginOf(const TreeLayout& layout, const std::optional<QPointF>& pan, const QRectF& followed) {
    const QSizeF window = layout.window.size(), over = layout.extent.size() - window;
    const bool isOnFirstPage = followed.bottom() + layout.pitch / 2 <= window.height();
    const QPointF wanted = pan.value_or(QPointF(followed.right() + kFoldMargin - window.width(),
                                                isOnFirstPage ? 0 : followed.center().y() - window.height() / 2));
    return layout.window.topLeft() -
           QPointF(std::clamp(wanted.x(), 0.0, std::max(0.0, over.width())),
                   over.height() > 0 ? std::clamp(wanted.y(), 0.0, over.height()) : over.height() / 2);
}

/// A parent stays beside those of its children that are in the window.
void showThroughWindow(TreeLayout& layout, QPointF origin) {
    const double margin = measuresOf(layout.detail).margin;
    const QRectF window = layout.window.adjusted(-0.01, -0.01, 0.01, 0.01);
    layout.extent.translate(origin);
    layout.right = window.left();
    for (std::size_t i = 0; i < layout.boxes.size(); ++i) {
        const OutlineItem& item = layout.outline.items[i];
        QRectF& box = layout.boxes[i];
        box.translate(origin);
        const double top = std::max(window.top(), origin.y() + layout.spans[i].first);
        const double bottom = std::min(window.bottom(), origin.y() + layout.spans[i].second);
        if (item.rows > 1 && bottom - top >= std::max(layout.pitch, box.height() + 2 * margin))
            box.moveCenter({box.center().x(), (top + bottom) / 2});
        layout.isInside.push_back(window.contains(i == 0 ? box : box.adjusted(0, -margin, 0, margin)));
        if (layout.isInside.back()) layout.right = std::max(layout.right, box.right() + kFoldMargin);
        else layout.outside += item.isRest ? 0 : 1;
    }
}

}  // namespace

double TreeLayout::bandsHeight(std::size_t item) const {
    const bool hasBands = detail != ZnodeDetail::Name && (item > 0 || hasRootCard);
    return hasBands ? static_cast<double>(watches[item].size()) * kWatchBandHeight : 0;
}

QPolygonF TreeLayout::wayOut(std::size_t item) const {
    if (!isInside[item]) return {};
    const QRectF& box = boxes[item];
    const OutlineItem& from = outline.items[item];
    if (from.children.empty()) return {QPointF(box.right(), box.center().y()), QPointF(right, box.center().y())};
    const double below = std::min(window.bottom(), extent.top() + spans[item].second);
    const double x = box.right() - 0.9;
    return {QPointF(x, box.bottom()), QPointF(x, below), QPointF(right, below)};
}

TreeLayout layOutTree(const Canvas& canvas, const ViewInput& in, const ServerView& shown,
                      const std::vector<std::string>& active, const std::vector<PendingWrite>& writes,
                      const QRectF& area) {
    const StageOptions& options = in.options;
    TreeLayout layout;
    layout.detail = options.treeZoom > 1 ? ZnodeDetail::Name : ZnodeDetail::Line;
    layout.hasRootCard = options.treeZoom <= 1 && area.width() >= 24 && !watchesOn(in.cluster, "/").empty();
    QSizeF forRows = area.size();
    for (const std::string& path : active)
        forRows.rheight() -= static_cast<double>(watchesOn(in.cluster, path).size()) * kWatchBandHeight;
    layout.outline = outlineOf(in.cluster, shown.tree, active, writes, options.toggled, znodesThatFit(layout, forRows));
    for (const OutlineItem& item : layout.outline.items)
        layout.watches.push_back(item.isRest ? WatchesOnZnode() : watchesOn(in.cluster, item.path));
    bool fits = placeZnodes(layout, options.treeZoom > 0 ? layout.detail : ZnodeDetail::Card, area.size());
    if (!fits && options.treeZoom == 0) fits = placeZnodes(layout, ZnodeDetail::Line, area.size());
    layout.window = area.adjusted(0, 0, 0, fits ? 0 : -kPanHintHeight);
    std::optional<QPointF> pan;
    if (options.treePan) pan = canvas.toEm(*options.treePan);
    const std::size_t followed = active.empty() ? 0 : layout.outline.nearest(active.front());
    showThroughWindow(layout, treeOriginOf(layout, pan, layout.boxes[followed]));
    return layout;
}

QPolygonF levelCurve(QPointF from, QPointF to) {
    constexpr int kSteps = 12;
    QPolygonF points;
    for (int i = 0; i <= kSteps; ++i) {
        const double t = static_cast<double>(i) / kSteps, u = 1 - t;
        points << QPointF(from.x() + (to.x() - from.x()) * (1.5 * t * u + t * t * t),
                          from.y() + (to.y() - from.y()) * t * t * (3 - 2 * t));
    }
    return points;
}

}  // namespace zab
