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

constexpr double kRootSide = 2.4, kLeastBranch = 1.8, kFoldMargin = 0.7, kPanHintHeight = 1.4;

/// Columns and rows.
QSize znodesThatFit(ZnodeDetail detail, QSizeF room) {
    const ZnodeMeasures& m = measuresOf(detail);
    return {static_cast<int>((room.width() - kRootSide - kFoldMargin) / (m.leastWidth + kLeastBranch)),
            static_cast<int>(room.height() / m.leastPitch)};
}

ZnodeDetail detailFor(const Outline& outline, int zoom, QSizeF room) {
    if (zoom != 0) return zoom < 0 ? ZnodeDetail::Card : zoom == 1 ? ZnodeDetail::Line : ZnodeDetail::Name;
    const QSize most = znodesThatFit(ZnodeDetail::Card, room);
    return outline.depth <= most.width() && outline.rows() <= most.height() ? ZnodeDetail::Card : ZnodeDetail::Line;
}

/// With the tree's top left corner at the origin.
void placeZnodes(TreeLayout& layout, QSizeF room) {
    const ZnodeMeasures& m = measuresOf(layout.detail);
    const Outline& outline = layout.outline;
    const double column = (room.width() - kRootSide - kFoldMargin) / std::max(1, outline.depth);
    const double width = std::clamp(column * 0.8, m.leastWidth, m.mostWidth);
    const double branch = std::clamp(column - width, kLeastBranch, 7.0);
    layout.pitch = std::clamp(room.height() / outline.rows(), m.leastPitch, m.mostPitch);
    layout.extent = {0, 0, kRootSide + outline.depth * (width + branch) + kFoldMargin,
                     std::max(kRootSide, outline.rows() * layout.pitch)};
    for (const OutlineItem& item : outline.items) {
        const double middle = (item.firstRow + item.rows / 2.0) * layout.pitch;
        const double height = item.isRest ? std::min(m.height, 1.8) : m.height;
        if (item.depth == 0)
            layout.boxes.emplace_back(0, (layout.extent.height() - kRootSide) / 2, kRootSide, kRootSide);
        else
            layout.boxes.emplace_back(kRootSide + item.depth * (width + branch) - width, middle - height / 2, width,
                                      height);
    }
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
        const double top = std::max(window.top(), origin.y() + item.firstRow * layout.pitch);
        const double bottom = std::min(window.bottom(), origin.y() + (item.firstRow + item.rows) * layout.pitch);
        if (item.rows > 1 && bottom - top >= layout.pitch) box.moveCenter({box.center().x(), (top + bottom) / 2});
        layout.isInside.push_back(window.contains(box.adjusted(0, -margin, 0, margin)));
        if (layout.isInside.back()) layout.right = std::max(layout.right, box.right() + kFoldMargin);
        else layout.outside += item.isRest ? 0 : 1;
    }
}

}  // namespace

QPolygonF TreeLayout::wayOut(std::size_t item) const {
    if (!isInside[item]) return {};
    const QRectF& box = boxes[item];
    const OutlineItem& from = outline.items[item];
    if (from.children.empty()) return {QPointF(box.right(), box.center().y()), QPointF(right, box.center().y())};
    const double below = std::min(window.bottom(), extent.top() + (from.firstRow + from.rows) * pitch);
    const double x = box.right() - 0.9;
    return {QPointF(x, box.bottom()), QPointF(x, below), QPointF(right, below)};
}

TreeLayout layOutTree(const Canvas& canvas, const ViewInput& in, const ServerView& shown,
                      const std::vector<std::string>& active, const QRectF& area) {
    const StageOptions& options = in.options;
    const ZnodeDetail densest = options.treeZoom > 1 ? ZnodeDetail::Name : ZnodeDetail::Line;
    TreeLayout layout;
    layout.outline = outlineOf(shown.tree, active, options.toggled, znodesThatFit(densest, area.size()));
    layout.detail = detailFor(layout.outline, options.treeZoom, area.size());
    placeZnodes(layout, area.size());
    const bool fits = layout.extent.width() <= area.width() + 0.01 && layout.extent.height() <= area.height() + 0.01;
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
