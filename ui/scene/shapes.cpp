// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/scene/shapes.h"

#include <QLineF>

#include <algorithm>

namespace zab {

QRectF Shape::extent() const {
    const QRectF body = kind == ShapeKind::Polyline ? points.boundingRect() : rect;
    const double pen = (stroke.isValid() ? strokeWidth : 0) + 2;   // and what antialiasing adds
    const double letters = kind == ShapeKind::Label ? fontPixels * 0.5 : 0;   // a line of text is higher than a tight box
    return body.adjusted(-pen, -pen - letters, pen, pen + letters);
}

QRectF ShapeGroup::extent() const {
    QRectF all;
    for (const Shape& shape : shapes) all = all.united(shape.extent());
    return all;
}

QPointF ShapeGroup::middle() const {
    if (path.isEmpty()) return bounds.center();
    return (path[(path.size() - 1) / 2] + path[path.size() / 2]) / 2;
}

void ShapeGroup::translate(QPointF by) {
    bounds.translate(by);
    path.translate(by);
    if (!route.isNull()) route.translate(by);
    for (Shape& shape : shapes) {
        shape.rect.translate(by);
        shape.points.translate(by);
    }
}

bool Shape::surrounds(const QRectF& area) const {
    const double edge = (stroke.isValid() ? strokeWidth / 2 : 0) + 0.3 * radius + 1;   // the corner of a rectangle cuts that much off a round one
    return kind == ShapeKind::Rect && !hatch.isValid() && rect.adjusted(edge, edge, -edge, -edge).contains(area);
}

namespace {

/// Most cards say the same as before but for a number or two. A part of a hatch or of an icon would be mixed to another shade: such a group is one area.
void addChanged(std::vector<QRectF>& areas, const ShapeGroup& before, const ShapeGroup& now) {
    if (before.shapes == now.shapes) return;
    const auto isWhole = [](const Shape& s) { return s.hatch.isValid() || s.kind == ShapeKind::Icon; };
    if (before.shapes.size() != now.shapes.size() || std::any_of(now.shapes.begin(), now.shapes.end(), isWhole)) {
        areas.push_back(before.extent().united(now.extent()));
        return;
    }
    for (std::size_t i = 0; i < now.shapes.size(); ++i)
        if (before.shapes[i] != now.shapes[i]) areas.push_back(before.shapes[i].extent().united(now.shapes[i].extent()));
}

}  // namespace

std::vector<QRectF> changedAreas(std::span<const ShapeGroup> before, std::span<const ShapeGroup> now) {
    std::vector<QRectF> areas;
    std::size_t i = 0, j = 0;
    // Groups keep their order, so that a group that came or went is found by looking a little ahead.
    const auto find = [](std::span<const ShapeGroup> groups, std::size_t from, const HitTarget& target) {
        const std::size_t end = std::min(groups.size(), from + 48);
        for (std::size_t k = from; k < end; ++k)
            if (groups[k].target == target) return k;
        return groups.size();
    };
    while (i < before.size() || j < now.size()) {
        if (i < before.size() && j < now.size() && before[i].target == now[j].target) {
            addChanged(areas, before[i++], now[j++]);
        } else if (j >= now.size() || (i < before.size() && find(now, j, before[i].target) == now.size())) {
            areas.push_back(before[i++].extent());
        } else {
            areas.push_back(now[j++].extent());
        }
    }
    return areas;
}

namespace {

double distanceTo(const QPolygonF& path, QPointF p) {
    double least = 1e18;
    for (int i = 1; i < path.size(); ++i) {
        const QPointF a = path[i - 1], d = path[i] - a;
        const double length = QPointF::dotProduct(d, d);
        const double t = length > 0 ? std::clamp(QPointF::dotProduct(p - a, d) / length, 0.0, 1.0) : 0.0;
        least = std::min(least, QLineF(p, a + d * t).length());
    }
    return least;
}

}  // namespace

const ShapeGroup* StageScene::at(QPointF p) const {
    const ShapeGroup* near = nullptr;
    double least = 7;   // a line is hard to hit
    for (const auto* layer : {&bubbles, &packets, &still})
        for (auto it = layer->rbegin(); it != layer->rend(); ++it) {
            if (!it->target || it->target.kind == HitKind::Stage) continue;
            if (it->path.isEmpty()) {
                if (it->bounds.contains(p)) return &*it;
            } else if (it->bounds.adjusted(-8, -8, 8, 8).contains(p)) {
                const double d = distanceTo(it->path, p);
                if (d < least) {
                    least = d;
                    near = &*it;
                }
            }
        }
    return near;
}

const ShapeGroup* StageScene::find(const HitTarget& target) const {
    for (const auto* layer : {&bubbles, &packets, &still})
        for (const ShapeGroup& g : *layer)
            if (g.target == target || (target.kind == HitKind::Client && g.target.kind == target.kind && g.target.client == target.client)) return &g;   // whichever server it has now
    return nullptr;
}

}  // namespace zab
