// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/paint/frame_painter.h"

#include "ui/drawing/paint/shape_geometry.h"

#include <QPaintEngine>
#include <QtMath>

#include <algorithm>
#include <cmath>
#include <utility>

namespace zab {
namespace {

int penPixels(const Shape& shape, double ratio) {
    return shape.stroke.isValid() && shape.strokeWidth > 0 ? std::max(1, qRound(shape.strokeWidth * ratio)) : 0;
}

/// A horizontal or vertical stroke.
void fillStroke(Pixels& pixels, const QRect& stroke, bool isHorizontal, const Shape& shape, double ratio) {
    if (stroke.isEmpty()) return;
    if (shape.dash.size() < 2) return pixels.fill(stroke, shape.stroke.rgba());
    const double unit = shape.strokeWidth * ratio;
    const int dash = std::max(2, qRound(shape.dash[0] * unit)), gap = std::max(2, qRound(shape.dash[1] * unit));
    for (int at = gap / 2; at < (isHorizontal ? stroke.width() : stroke.height()); at += dash + gap) {
        const QRect piece = isHorizontal ? QRect(stroke.x() + at, stroke.y(), dash, stroke.height())
                                         : QRect(stroke.x(), stroke.y() + at, stroke.width(), dash);
        pixels.fill(piece & stroke, shape.stroke.rgba());
    }
}

void paintSegments(Pixels& pixels, const Shape& shape, double ratio) {
    const int pen = penPixels(shape, ratio);
    for (qsizetype i = 1; pen > 0 && i < shape.points.size(); ++i) {
        const QLineF line(shape.points[i - 1] * ratio, shape.points[i] * ratio);
        const bool isHorizontal = std::abs(line.dy()) < 0.5;
        if (isHorizontal || std::abs(line.dx()) < 0.5) {
            const QRectF span = QRectF(line.p1(), line.p2()).normalized();
            const QPoint corner = (span.topLeft() - QPointF(pen, pen) / 2).toPoint();
            const QSize size =
                isHorizontal ? QSize(qRound(span.width()) + pen, pen) : QSize(pen, qRound(span.height()) + pen);
            fillStroke(pixels, {corner, size}, isHorizontal, shape, ratio);
            continue;
        }
        const double width = shape.strokeWidth * ratio;
        pixels.line(line, width, shape.stroke.rgba(), shape.dash.value(0) * width, shape.dash.value(1) * width);
    }
}

/// Makes the painter of an image draw `ratio` pixels for each unit. QPainter ignores a device pixel ratio below 1.
void shrinkTo(QPainter& painter, double ratio) {
    if (ratio >= 1) return;
    painter.scale(ratio, ratio);
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
}

/// The painter's own pixels for an area of that size, which saves a copy that takes longer than the painting. Null if
/// it does not paint on an image, or may not paint the whole area, as when a message covers a part of it.
QImage pixelsUnder(const QPainter& painter, QSizeF size) {
    const QPaintEngine& engine = *painter.paintEngine();
    if (engine.type() != QPaintEngine::Raster || engine.paintDevice()->devType() != QInternal::Image) return {};
    auto& image = static_cast<QImage&>(*engine.paintDevice());
    const QRectF exact = painter.deviceTransform().mapRect(QRectF({}, size));
    const QRect area(exact.topLeft().toPoint(), exact.size().toSize());
    const bool isOnPixels = QPointF(area.topLeft()) == exact.topLeft();
    const bool isWhole = engine.systemClip().isEmpty() || (QRegion(area) - engine.systemClip()).isEmpty();
    const bool isOpaque =
        image.format() == QImage::Format_RGB32 || image.format() == QImage::Format_ARGB32_Premultiplied;
    if (!isWhole || !isOpaque || painter.hasClipping() || !isOnPixels || !image.rect().contains(area)) return {};
    return {image.scanLine(area.top()) + sizeof(QRgb) * static_cast<std::size_t>(area.left()), area.width(),
            area.height(), image.bytesPerLine(), QImage::Format_RGB32};
}

}  // namespace

void FramePainter::clear() {
    m_others.clear();
    m_corners.clear();
    m_labels.clear();
}

const QImage& FramePainter::pictureOf(const Corners& corners) {
    if (const QImage* known = m_corners.object(corners)) return *known;
    auto* picture = new QImage(2 * corners.radius, 2 * corners.radius, QImage::Format_ARGB32_Premultiplied);
    picture->fill(Qt::transparent);
    QPainter painter(picture);
    painter.setRenderHint(QPainter::Antialiasing);
    QPen pen(QColor::fromRgba(corners.stroke), corners.pen, Qt::SolidLine, Qt::FlatCap);
    if (corners.isDashed && corners.radius > 8 * corners.pen) pen.setDashPattern({3.5, 2.5});
    painter.setPen(corners.pen > 0 ? pen : Qt::NoPen);
    painter.setBrush(QColor::fromRgba(corners.fill));
    const double inset = corners.pen / 2.0;
    painter.drawEllipse(QRectF(picture->rect()).adjusted(inset, inset, -inset, -inset));
    painter.end();
    m_corners.insert(corners, picture);
    return *m_corners.object(corners);
}

void FramePainter::paintBox(Pixels& pixels, const Shape& shape, double ratio) {
    const int pen = penPixels(shape, ratio);
    const QRect box((shape.rect.topLeft() * ratio - QPointF(pen, pen) / 2).toPoint(),
                    (shape.rect.size() * ratio).toSize() + QSize(pen, pen));
    if (box.isEmpty()) return;
    const int r =
        std::min({std::max(pen, qRound(shape.radius * ratio + pen / 2.0)), box.width() / 2, box.height() / 2});
    const int wide = box.width() - 2 * r, high = box.height() - 2 * r;
    const int left = box.x(), top = box.y(), right = left + r + wide, bottom = top + r + high;
    if (shape.fill.isValid()) {
        for (const QRect& part :
             {QRect(left + r, top, wide, r), QRect(left, top + r, box.width(), high), QRect(left + r, bottom, wide, r)})
            if (!part.isEmpty()) pixels.fill(part, shape.fill.rgba());
    }
    if (shape.hatch.isValid()) {
        Shape inside = shape;  // the ends of a stripe must not reach beyond the edge
        inside.rect.adjust(1, 1, -1, -1);
        for (const QLineF& line : hatchLines(inside))
            pixels.line({line.p1() * ratio, line.p2() * ratio}, hatchWidth(shape) * ratio, shape.hatch.rgba(), 0, 0);
    }
    if (pen > 0 && shape.stroke != shape.fill) {
        for (const int y : {top, bottom + r - pen}) fillStroke(pixels, {left + r, y, wide, pen}, true, shape, ratio);
        for (const int x : {left, right + r - pen}) fillStroke(pixels, {x, top + r, pen, high}, false, shape, ratio);
    }
    if (r == 0) return;
    const QImage& corners =
        pictureOf({r, pen, shape.fill.isValid() ? shape.fill.rgba() : 0, shape.stroke.rgba(), !shape.dash.isEmpty()});
    if (wide == 0 && high == 0) return pixels.copy({left, top}, corners, corners.rect());
    for (const int x : {0, r})
        for (const int y : {0, r}) pixels.copy({x > 0 ? right : left, y > 0 ? bottom : top}, corners, {x, y, r, r});
}

// The label of a view is exactly as large as its letters, so its picture needs only a margin.
void FramePainter::paintLabel(Pixels& pixels, const Shape& shape, double ratio) {
    const QPointF margin(2, std::ceil(shape.fontPixels * 0.2));
    const Label key{shape.text, static_cast<int>(shape.font) * 1000 + static_cast<int>(shape.fontPixels),
                    shape.color.rgba()};
    if (!m_labels.contains(key)) {
        const QSizeF size = shape.rect.size() + QSizeF(margin.x(), margin.y()) * 2;
        auto* picture = new QImage((size * ratio).toSize(), QImage::Format_ARGB32_Premultiplied);
        picture->fill(Qt::transparent);
        picture->setDevicePixelRatio(std::max(1.0, ratio));
        Shape placed = shape;
        placed.rect.moveTopLeft(margin);
        QPainter on(picture);
        shrinkTo(on, ratio);
        m_others.paint(on, placed);
        on.end();
        m_labels.insert(key, picture);
    }
    const QImage& picture = *m_labels.object(key);
    pixels.copy(((shape.rect.topLeft() - margin) * ratio).toPoint(), picture, picture.rect());
}

void FramePainter::paint(QPainter& painter, const StageScene& scene, const QColor& ground) {
    const double ratio = painter.deviceTransform().m11();
    if (std::exchange(m_ratio, ratio) != ratio) m_labels.clear();
    if (QImage own = pixelsUnder(painter, scene.size); !own.isNull()) return paintInto(own, scene, ground);
    const QSize size = QSize(qCeil(scene.size.width() * ratio), qCeil(scene.size.height() * ratio)).expandedTo({1, 1});
    if (m_frame.size() != size) m_frame = QImage(size, QImage::Format_RGB32);
    paintInto(m_frame, scene, ground);
    painter.drawImage(QRectF({}, QSizeF(size) / ratio), m_frame);
}

// Band by band, because a band stays in the processor's cache while its shapes are painted, and a whole frame does not.
void FramePainter::paintInto(QImage& image, const StageScene& scene, const QColor& ground) {
    constexpr int kBandRows = 96;
    std::vector<std::vector<std::pair<const Shape*, double>>> bands(
        static_cast<std::size_t>(image.height() / kBandRows + 1));
    const auto bandAt = [&](double y) {
        return std::clamp<qsizetype>(qFloor(y * m_ratio / kBandRows), 0, std::ssize(bands) - 1);
    };
    for (const ShapeGroup& thing : scene.things)
        for (const Shape& shape : thing.shapes) {
            const QRectF extent = shape.extent();
            for (qsizetype band = bandAt(extent.top()); band <= bandAt(extent.bottom()); ++band)
                bands[static_cast<std::size_t>(band)].emplace_back(&shape, thing.opacity);
        }
    const double imageRatio = std::max(1.0, m_ratio);
    image.setDevicePixelRatio(imageRatio);
    Pixels pixels(image);
    QPainter painter(&image);  // for icons and arrowheads; it draws at once, so the order is kept
    painter.setRenderHint(QPainter::Antialiasing);
    for (int top = 0; top < image.height(); top += kBandRows) {
        const int rows = std::min(kBandRows, image.height() - top);
        pixels.setRows(top, rows);
        pixels.setOpacity(1);
        pixels.fill(image.rect(), ground.rgb());
        painter.setTransform(QTransform::fromScale(1 / imageRatio, 1 / imageRatio));  // The band is in device pixels.
        painter.setClipRect(0, top, image.width(), rows);
        painter.resetTransform();
        shrinkTo(painter, m_ratio);
        for (const auto& [shape, opacity] : bands[static_cast<std::size_t>(top / kBandRows)]) {
            pixels.setOpacity(opacity);
            if (opacity != painter.opacity()) painter.setOpacity(opacity);
            if (shape->kind == ShapeKind::Rect) paintBox(pixels, *shape, m_ratio);
            else if (shape->kind == ShapeKind::Polyline && !shape->closed) paintSegments(pixels, *shape, m_ratio);
            else if (shape->kind == ShapeKind::Label) paintLabel(pixels, *shape, m_ratio);
            else m_others.paint(painter, *shape);
        }
    }
}

}  // namespace zab
