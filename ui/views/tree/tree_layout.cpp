// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/tree_layout.h"

#include "ui/views/kit/leftovers.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/views/tree/tree_facts.h"

#include <cmath>
#include <numeric>

namespace zab {
namespace {

/// `margin` is the room that the labels of a znode take above and below it.
struct ZnodeMeasures {
    double height, margin, leastPitch, mostPitch, mostWidth;
};

ZnodeMeasures measuresOf(const TreeLayout& layout) {
    const ZnodeStyle& style = layout.style;
    const double k = style.scale;
    if (style.detail == ZnodeDetail::Line && layout.outline.isIndented) return {1.55, 0, 1.8, 2.2, 18};
    if (style.detail == ZnodeDetail::Card) return {3.5 * k, 1, 3.5 * k + 2, 7.5 * k, 15 * k};
    if (style.detail == ZnodeDetail::Line) return {1.8 * k, 0.1, 2.15 * k, 3.4 * k, 16 * k};
    return {1.2, 0, 1.3, 1.6, 9};
}

constexpr double kRootSide = 2.4, kRootCardWidth = 10, kLeastBranch = 1.8, kFoldMargin = 0.7, kPanHintHeight = 1.4;

double rootSideOf(const TreeLayout& layout) { return layout.outline.isIndented ? 1.8 : kRootSide * layout.style.scale; }

double rootWidthOf(const TreeLayout& layout) { return layout.hasRootCard ? kRootCardWidth : rootSideOf(layout); }

OutlineRoom znodesThatFit(const TreeLayout& layout, QSizeF room) {
    const ZnodeMeasures m = measuresOf(layout);
    return {static_cast<int>((room.width() - rootWidthOf(layout) - kFoldMargin) / (6 + kLeastBranch)),
            static_cast<int>(room.height() / m.leastPitch), layout.outline.isIndented};
}

/// Each item gets the height that it or its children need, and the rows share what is left of `height`.
void spanZnodes(TreeLayout& layout, double height) {
    const ZnodeMeasures m = measuresOf(layout);
    const std::vector<OutlineItem>& items = layout.outline.items;
    std::vector<double> own(items.size()), below(items.size());
    // A small root has the sign of its watches above it.
    const double root = layout.outline.isIndented ? 3.2 : rootSideOf(layout);
    for (std::size_t i = items.size(); i-- > 0;) {
        const double alone = (i == 0 ? root : m.leastPitch) + layout.bandsHeight(i);
        own[i] = layout.indents(i) ? alone + below[i] : std::max(alone, below[i]);
        if (i > 0) below[items[i].parent] += own[i];
    }
    const double spare = std::clamp((height - own[0]) / items[0].rows, 0.0, m.mostPitch - m.leastPitch);
    layout.pitch = m.leastPitch + spare;
    layout.spans.assign(items.size(), {0, own[0] + spare * items[0].rows});
    for (std::size_t i = 0; i < items.size(); ++i) {
        double top = layout.spans[i].first + (layout.indents(i) ? own[i] - below[i] + spare : (own[i] - below[i]) / 2);
        for (const std::size_t child : items[i].children) {
            layout.spans[child] = {top, top + own[child] + spare * items[child].rows};
            top = layout.spans[child].second;
        }
    }
}

/// The width for its name alone, and for all that it says. A long name or value does not shrink the whole tree.
std::pair<double, double> znodeWidthsOf(const Canvas& canvas, const TreeLayout& layout, std::size_t index) {
    const OutlineItem& item = layout.outline.items[index];
    const ZnodeStyle& style = layout.style;
    if (item.isRest) return {6, 6};
    const double name =
        std::min(11 * style.scale, canvas.widthOf(znodeLabel(item.path).left(40), style.nameType())) + 1.7;
    const double bands = layout.bandsHeight(index) > 0 ? (canvas.isProjected() ? 11 : 9.5) : 0;
    const bool isOwned = item.znode && item.znode->isEphemeral();
    // The same for every value, so that a write moves nothing.
    const bool hasValue = !item.znode || !item.znode->data.empty() || item.children.empty();
    double full = name;
    if (style.detail == ZnodeDetail::Card) full = std::max(name, (hasValue ? 9.5 : 6) * style.scale);
    else if (style.detail == ZnodeDetail::Line) full += (isOwned ? 2.2 : hasValue ? 5 : 0) * style.scale;
    return {std::max(name, bands / 2), std::max(full, bands)};
}

/// Of each depth from 1 on. They share `room`, or exceed it if their names need more.
struct ZnodeColumns {
    std::vector<double> widths;
    double branch = kLeastBranch;
    bool saysAll = true;
};

ZnodeColumns znodeColumnsOf(const Canvas& canvas, const TreeLayout& layout, double room) {
    const auto depth = static_cast<std::size_t>(layout.outline.depth);
    std::vector<double> least(depth), full(depth);
    for (std::size_t i = 1; i < layout.outline.items.size(); ++i) {
        const auto column = static_cast<std::size_t>(layout.outline.items[i].depth - 1);
        const auto [name, all] = znodeWidthsOf(canvas, layout, i);
        least[column] = std::max(least[column], name), full[column] = std::max(full[column], all);
    }
    const double count = std::max(1, layout.outline.depth), free = room - count * kLeastBranch;
    const double ofNames = std::reduce(least.begin(), least.end()), ofAll = std::reduce(full.begin(), full.end());
    const double share = std::clamp((free - ofNames) / std::max(0.01, ofAll - ofNames), 0.0, 1.0);
    const double spare = std::max(0.0, free - ofAll) / count, most = measuresOf(layout).mostWidth;
    ZnodeColumns columns{{}, std::min(7.0, kLeastBranch + spare * 0.3), ofAll <= free};
    for (std::size_t i = 0; i < depth; ++i)
        columns.widths.push_back(std::min(std::max(most, full[i]), std::lerp(least[i], full[i], share) + spare * 0.7));
    return columns;
}

/// With the tree's top left corner at the origin. False if the tree needs more than `room` to say everything.
bool placeZnodes(const Canvas& canvas, TreeLayout& layout, ZnodeStyle style, QSizeF room) {
    layout.style = style;
    spanZnodes(layout, room.height());
    const ZnodeMeasures m = measuresOf(layout);
    const double root = rootWidthOf(layout);
    const ZnodeColumns columns = znodeColumnsOf(canvas, layout, room.width() - root - kFoldMargin);
    std::vector<double> rights{root};
    for (const double width : columns.widths) rights.push_back(rights.back() + columns.branch + width);
    layout.extent = {0, 0, rights.back() + kFoldMargin, layout.spans[0].second};
    layout.boxes.clear();
    for (std::size_t i = 0; i < layout.outline.items.size(); ++i) {
        const OutlineItem& item = layout.outline.items[i];
        const auto depth = static_cast<std::size_t>(item.depth);
        const double head = i == 0 ? kRootSide * style.scale : item.isRest ? std::min(m.height, 1.8) : m.height;
        const double height = head + layout.bandsHeight(i), width = i == 0 ? root : columns.widths[depth - 1];
        const double top = (layout.spans[i].first + layout.spans[i].second - height) / 2;
        layout.boxes.emplace_back(rights[depth] - width, top, width, height);
    }
    return columns.saysAll && layout.extent.height() <= room.height() + 0.01;
}

/// Every znode ends at the same right edge, and the indentation gives way before the names do.
void placeIndentedZnodes(TreeLayout& layout, QSizeF room) {
    constexpr double kBranch = 1.2, kGoodWidth = 7, kLeastWidth = 2.6;
    spanZnodes(layout, room.height());
    const ZnodeMeasures m = measuresOf(layout);
    const double left = rootWidthOf(layout) + kBranch, free = room.width() - kFoldMargin - left;
    const double levels = std::max(0, layout.outline.depth - 1);
    const double indent = std::clamp((free - kGoodWidth) / std::max(1.0, levels), 0.5, 1.5);
    const double right = left + std::clamp(free, levels * indent + kLeastWidth, levels * indent + m.mostWidth);
    const double root = rootSideOf(layout) + layout.bandsHeight(0), height = layout.spans[0].second;
    layout.extent = {0, 0, (layout.outline.depth > 0 ? right : rootWidthOf(layout)) + kFoldMargin, height};
    layout.boxes = {{0, (height - root) / 2, rootWidthOf(layout), root}};
    for (std::size_t i = 1; i < layout.outline.items.size(); ++i) {
        const double x = left + indent * (layout.outline.items[i].depth - 1);
        layout.boxes.emplace_back(x, layout.spans[i].first + (layout.pitch - m.height) / 2, right - x,
                                  m.height + layout.bandsHeight(i));
    }
}

/// The largest first.
std::vector<ZnodeStyle> znodeStylesAt(int zoom) {
    using enum ZnodeDetail;
    if (zoom > 0) return {{zoom > 1 ? Name : Line, 1}};
    if (zoom < 0) return {{Card, 1.7}, {Card, 1.3}, {Card, 1}};
    return {{Card, 1.7}, {Card, 1.3}, {Card, 1}, {Line, 1.25}, {Line, 1}};
}

/// Where the tree's top left corner goes. Until the user pans, `followed` is kept in the window.
QPointF treeOriginOf(const TreeLayout& layout, const std::optional<QPointF>& pan, const QRectF& followed) {
    const QSizeF window = layout.window.size(), over = layout.extent.size() - window;
    const bool isOnFirstPage = followed.bottom() + layout.pitch / 2 <= window.height();
    const QPointF wanted = pan.value_or(QPointF(followed.right() + kFoldMargin - window.width(),
                                                isOnFirstPage ? 0 : followed.center().y() - window.height() / 2));
    // In the middle, all rows of an indented tree would move whenever one comes or goes.
    const double resting = layout.outline.isIndented ? 0 : over.height() / 2;
    return layout.window.topLeft() - QPointF(std::clamp(wanted.x(), 0.0, std::max(0.0, over.width())),
                                             over.height() > 0 ? std::clamp(wanted.y(), 0.0, over.height()) : resting);
}

/// A parent stays beside those of its children that are in the window.
void showThroughWindow(TreeLayout& layout, QPointF origin) {
    const double margin = measuresOf(layout).margin;
    const QRectF window = layout.window.adjusted(-0.01, -0.01, 0.01, 0.01);
    layout.extent.translate(origin);
    layout.right = window.left();
    for (std::size_t i = 0; i < layout.boxes.size(); ++i) {
        const OutlineItem& item = layout.outline.items[i];
        QRectF& box = layout.boxes[i];
        box.translate(origin);
        const double top = std::max(window.top(), origin.y() + layout.spans[i].first);
        const double bottom = std::min(window.bottom(), origin.y() + layout.spans[i].second);
        if (item.rows > 1 && !layout.indents(i) && bottom - top >= std::max(layout.pitch, box.height() + 2 * margin))
            box.moveCenter({box.center().x(), (top + bottom) / 2});
        layout.isInside.push_back(window.contains(i == 0 ? box : box.adjusted(0, -margin, 0, margin)));
        if (layout.isInside.back()) layout.right = std::max(layout.right, box.right() + kFoldMargin);
        else layout.outside += item.isRest ? 0 : 1;
    }
}

/// What a tree is laid out from.
struct TreeSource {
    const ServerView& shown;
    const std::vector<std::string>& active;
    const std::vector<PendingWrite>& writes;
    const SpentWatches& spent;
    std::set<std::string> folded;
};

/// Returns the tree with its top left corner at the origin. `zoom` is as StageOptions::treeZoom.
TreeLayout arrangedTree(const Canvas& canvas, const ViewInput& in, const TreeSource& content, QSizeF size, int zoom,
                        bool isIndented) {
    const auto watchesAt = [&](const std::string& path) { return watchesOn(in.cluster, content.spent, path); };
    TreeLayout layout;
    layout.outline.isIndented = isIndented;
    layout.style.detail = zoom > 1 ? ZnodeDetail::Name : ZnodeDetail::Line;
    layout.hasRootCard = zoom <= 1 && size.width() >= 24 && !watchesAt("/").empty();
    QSizeF forRows = size;
    for (const std::string& path : content.active)
        forRows.rheight() -= static_cast<double>(watchesAt(path).size()) * kWatchBandHeight;
    OutlineRoom room = znodesThatFit(layout, forRows);
    // A lesson speaks of the children of its znode, so even a phone does not fold the first two.
    if (in.isPlain()) room = {std::max(room.columns, 2), std::max(room.rows, isIndented ? 3 : 2), isIndented};
    layout.outline = outlineOf(in.cluster, content.shown.tree, content.active, content.writes, in.options.toggled, room,
                               content.folded);
    for (const OutlineItem& item : layout.outline.items)
        layout.watches.push_back(item.isRest ? WatchesOnZnode() : watchesAt(item.path));
    if (isIndented) {
        placeIndentedZnodes(layout, size);
        return layout;
    }
    for (const ZnodeStyle& style : znodeStylesAt(zoom))
        if (placeZnodes(canvas, layout, style, size)) break;
    return layout;
}

bool isTreeWithin(const TreeLayout& layout, const QRectF& area) {
    return layout.extent.width() <= area.width() + 0.01 && layout.extent.height() <= area.height() + 0.01;
}

void showTreeIn(TreeLayout& layout, const QRectF& area, const std::vector<std::string>& active,
                const std::optional<QPointF>& pan) {
    layout.window = area.adjusted(0, 0, 0, isTreeWithin(layout, area) ? 0 : -kPanHintHeight);
    const std::size_t followed = active.empty() ? 0 : layout.outline.nearest(active.front());
    showThroughWindow(layout, treeOriginOf(layout, pan, layout.boxes[followed]));
}

bool hidesZnodes(const TreeLayout& layout) {
    return std::ranges::any_of(layout.outline.items, [](const OutlineItem& item) { return item.hidden > 0; });
}

}  // namespace

Type ZnodeStyle::nameType() const {
    if (detail == ZnodeDetail::Card)
        return {scale > 1.5 ? TextSize::Giant : scale > 1 ? TextSize::Huge : TextSize::Large, FontRole::MonoStrong};
    return {scale > 1                     ? TextSize::Large
            : detail == ZnodeDetail::Line ? TextSize::Body
                                          : TextSize::Small,
            FontRole::MonoStrong};
}

Type ZnodeStyle::valueType() const {
    if (detail == ZnodeDetail::Card)
        return {scale > 1.5 ? TextSize::Huge : scale > 1 ? TextSize::Large : TextSize::Body, FontRole::Strong};
    return {scale > 1 ? TextSize::Body : TextSize::Small, FontRole::Body, Qt::AlignRight};
}

double TreeLayout::bandsHeight(std::size_t item) const {
    const bool hasBands = style.detail != ZnodeDetail::Name && (item > 0 || hasRootCard);
    return hasBands ? static_cast<double>(watches[item].size()) * style.bandHeight() : 0;
}

QPolygonF TreeLayout::wayOut(std::size_t item) const {
    if (!isInside[item]) return {};
    const QRectF& box = boxes[item];
    const OutlineItem& from = outline.items[item];
    if (from.children.empty() || indents(item))
        return {QPointF(box.right(), box.center().y()), QPointF(right, box.center().y())};
    const double below = std::min(window.bottom(), extent.top() + spans[item].second);
    const double x = box.right() - 0.9;
    return {QPointF(x, box.bottom()), QPointF(x, below), QPointF(right, below)};
}

TreeLayout layOutTree(const Canvas& canvas, const ViewInput& in, const ServerView& shown,
                      const std::vector<std::string>& active, const std::vector<PendingWrite>& writes,
                      const SpentWatches& spent, const QRectF& area) {
    const StageOptions& options = in.options;
    const TreeSource content{shown, active, writes, spent, leftOverRecipes(in)};
    // Under traffic, the size that fits would change with every znode that comes or goes.
    const int zoom = options.treeZoom == 0 && in.cluster.traffic.isOn ? 1 : options.treeZoom;
    TreeLayout layout = arrangedTree(canvas, in, content, area.size(), zoom, false);
    // Columns that are too wide would push the root or the leaves out of the window.
    const bool isTooWide = layout.extent.width() > area.width() + 0.01;
    const bool lacksColumns = hidesZnodes(layout) && layout.outline.depth >= znodesThatFit(layout, area.size()).columns;
    if (zoom >= 0 && (isTooWide || lacksColumns)) {
        TreeLayout indented = arrangedTree(canvas, in, content, area.size(), zoom, true);
        if (isTooWide || (isTreeWithin(indented, area) && indented.boxes.size() > layout.boxes.size()))
            layout = std::move(indented);
    }
    std::optional<QPointF> pan;
    if (options.treePan) pan = canvas.toEm(*options.treePan);
    showTreeIn(layout, area, active, pan);
    return layout;
}

TreeLayout layOutSmallTree(const Canvas& canvas, const ViewInput& in, const ServerView& shown,
                           const std::string& folded, const QRectF& area) {
    const SpentWatches spent = spentWatchesOf(in);
    const std::vector<PendingWrite> writes;
    std::vector<std::string> active = activePaths(in, shown, nullptr, writes);
    std::erase_if(active, [&](const std::string& path) {
        return (path != "/" && parentPath(path) == folded) ||
               (!shown.tree.find(path) && watchesOn(in.cluster, spent, path).empty());
    });
    TreeSource content{shown, active, writes, spent, leftOverRecipes(in)};
    content.folded.insert(folded);
    TreeLayout layout = arrangedTree(canvas, in, content, area.size(), 1, true);
    // Nobody can pan this tree, so it folds the less important znodes away instead.
    while (!isTreeWithin(layout, area) && !active.empty()) {
        active.resize(active.size() / 2);
        layout = arrangedTree(canvas, in, content, area.size(), 1, true);
    }
    layout.isBesideLogs = true;
    showTreeIn(layout, area, active, std::nullopt);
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
