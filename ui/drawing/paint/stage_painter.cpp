// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/paint/stage_painter.h"

#include "ui/drawing/paint/shape_geometry.h"
#include "ui/drawing/scene/text_fit.h"
#include "ui/drawing/theme/icons.h"

#include <QFontMetricsF>
#include <QPainterPath>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace zab {

namespace {

QPainterPath outline(const Shape& shape) {
    QPainterPath path;
    path.addRoundedRect(shape.rect, shape.radius, shape.radius);
    return path;
}

QPen penOf(const Shape& shape) {
    if (!shape.stroke.isValid() || shape.strokeWidth <= 0) return Qt::NoPen;
    QPen pen(shape.stroke, shape.strokeWidth, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
    if (!shape.dash.isEmpty()) {
        pen.setCapStyle(Qt::FlatCap);
        pen.setDashPattern(shape.dash);
    }
    return pen;
}

QBrush brushOf(const Shape& shape) {
    return shape.fill.isValid() ? QBrush(shape.fill) : QBrush(Qt::NoBrush);
}

/// A frame of one colour, around a ground of another or around nothing: filled, which is much quicker than a pen. False where it is something else.
bool paintFramed(QPainter& painter, const Shape& shape) {
    const double half = shape.strokeWidth / 2;
    if (!shape.stroke.isValid() || half <= 0 || !shape.dash.isEmpty()) return false;
    if (shape.radius <= half || shape.rect.width() <= 2 * shape.radius || shape.rect.height() < 2 * shape.radius) return false;
    const QRectF outer = shape.rect.adjusted(-half, -half, half, half), inner = shape.rect.adjusted(half, half, -half, -half);
    if (!shape.fill.isValid()) {
        QPainterPath frame;
        frame.addRoundedRect(outer, shape.radius + half, shape.radius + half);
        frame.addRoundedRect(inner, shape.radius - half, shape.radius - half);
        painter.setPen(Qt::NoPen);
        painter.setBrush(shape.stroke);
        painter.drawPath(frame);
        return true;
    }
    if (shape.stroke.alpha() < 255 || shape.fill.alpha() < 255) return false;
    painter.setPen(Qt::NoPen);
    painter.setBrush(shape.stroke);
    painter.drawRoundedRect(outer, shape.radius + half, shape.radius + half);
    if (shape.fill == shape.stroke) return true;
    painter.setBrush(shape.fill);
    painter.drawRoundedRect(inner, shape.radius - half, shape.radius - half);
    return true;
}

void paintHatch(QPainter& painter, const Shape& shape) {
    painter.setPen(QPen(shape.hatch, hatchWidth(shape), Qt::SolidLine, Qt::FlatCap));
    painter.drawLines(hatchLines(shape));
}

void paintAnew(QPainter& painter, const Shape& shape) {
    if (shape.hatch.isValid()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(brushOf(shape));
        painter.drawPath(outline(shape));
        paintHatch(painter, shape);
        if (!shape.stroke.isValid()) return;
        painter.setPen(penOf(shape));
        painter.setBrush(Qt::NoBrush);
        painter.drawPath(outline(shape));
        return;
    }
    if (paintFramed(painter, shape)) return;
    painter.setPen(penOf(shape));
    painter.setBrush(brushOf(shape));
    if (shape.radius > 0) painter.drawRoundedRect(shape.rect, shape.radius, shape.radius);
    else painter.drawRect(shape.rect);
}

}  // namespace

void StagePainter::clear() {
    m_fonts.clear();
    m_texts.clear();
    m_letters.clear();
    m_stamps.clear();
    m_icons.clear();
}

void StagePainter::paint(QPainter& painter, const std::vector<ShapeGroup>& groups) {
    for (const ShapeGroup& group : groups) paint(painter, group);
}

void StagePainter::paint(QPainter& painter, const ShapeGroup& group) {
    for (const Shape& shape : group.shapes) paint(painter, shape);
}

void StagePainter::paint(QPainter& painter, const Shape& shape) {
    switch (shape.kind) {
        case ShapeKind::Rect: return paintRect(painter, shape);
        case ShapeKind::Label: return paintLabel(painter, shape);
        case ShapeKind::Icon: return paintIcon(painter, shape);
        case ShapeKind::Ellipse:
            painter.setPen(penOf(shape));
            painter.setBrush(brushOf(shape));
            painter.drawEllipse(shape.rect);
            return;
        case ShapeKind::Polyline:
            painter.setPen(penOf(shape));
            painter.setBrush(brushOf(shape));
            if (shape.closed) painter.drawPolygon(shape.points);
            else painter.drawPolyline(shape.points);
            return;
    }
}

void StagePainter::paintAsVectors(QPainter& painter, const Shape& shape) {
    if (shape.kind == ShapeKind::Rect) return paintAnew(painter, shape);
    if (shape.kind == ShapeKind::Icon) return zab::paintIcon(painter, shape.text, shape.rect, shape.color);
    if (shape.kind != ShapeKind::Label) return paint(painter, shape);
    painter.setPen(shape.color);
    // Shaping swaps the signs of "1:80" and "0x1" for glyphs that cannot be copied from a PDF. It also kerns, so
    // without it the letters must move closer to keep within the measured width.
    const QLineF baseline = baselineOf(shape);
    QFont font = fontOf(shape);
    font.setStyleStrategy(QFont::PreferNoShaping);
    const double excess = QFontMetricsF(font, painter.device()).horizontalAdvance(shape.text) - baseline.dx();
    if (excess > 0) font.setLetterSpacing(QFont::AbsoluteSpacing, -excess / static_cast<double>(shape.text.size()));
    painter.setFont(font);
    painter.drawText(baseline.p1(), shape.text);
}

bool StagePainter::copies(const Shape& shape) {
    constexpr double kSmall = 32;
    if (shape.kind != ShapeKind::Rect) return shape.kind == ShapeKind::Icon;
    return shape.radius > 0 && shape.dash.size() <= 2 && shape.rect.width() <= kSmall && shape.rect.height() <= kSmall;
}

/// Small ones come by hundreds and look as they did a frame ago: each is painted once and then copied, to where it is up to an eighth of a pixel.
bool StagePainter::paintSmall(QPainter& painter, const Shape& shape) {
    if (!copies(shape)) return false;
    const QTransform& device = painter.deviceTransform();
    const double ratio = device.m11();
    if (device.type() > QTransform::TxScale || ratio != device.m22()) return false;
    const auto eighths = [](double pixels) { return static_cast<int>(std::lround(pixels * 8)); };
    const auto rgba = [](const QColor& c) { return c.isValid() ? c.rgba() : 0; };
    const QPointF at = device.map(shape.rect.topLeft()), corner(std::floor(at.x()), std::floor(at.y()));
    const bool pen = shape.stroke.isValid() && shape.strokeWidth > 0;
    const Stamp stamp{eighths(shape.rect.width() * ratio), eighths(shape.rect.height() * ratio), eighths(shape.radius * ratio), pen ? eighths(shape.strokeWidth * ratio) : 0,
                      eighths(at.x() - corner.x()) / 2, eighths(at.y() - corner.y()) / 2, rgba(shape.fill), pen ? rgba(shape.stroke) : 0, rgba(shape.hatch),
                      shape.hatch.isValid() ? eighths(shape.hatchStep * ratio) : 0, eighths(shape.dash.value(0)), eighths(shape.dash.value(1))};
    const QPixmap* kept = m_stamps.object(stamp);
    const int edge = stamp.pen / 16 + 2;
    if (!kept) {
        Shape same = shape;
        same.rect = QRectF(edge + stamp.x / 4.0, edge + stamp.y / 4.0, stamp.width / 8.0, stamp.height / 8.0);
        same.radius = stamp.radius / 8.0;
        same.strokeWidth = stamp.pen / 8.0;
        same.hatchStep = stamp.hatchStep / 8.0;
        QPixmap picture(stamp.width / 8 + 2 * edge + 2, stamp.height / 8 + 2 * edge + 2);
        picture.fill(Qt::transparent);
        QPainter p(&picture);
        p.setRenderHint(QPainter::Antialiasing);
        paintAnew(p, same);
        p.end();
        picture.setDevicePixelRatio(ratio);
        m_stamps.insert(stamp, new QPixmap(picture), 200 + 4 * picture.width() * picture.height());
        kept = m_stamps.object(stamp);
    }
    painter.drawPixmap(shape.rect.topLeft() + (corner - at - QPointF(edge, edge)) / ratio, *kept);
    return true;
}

void StagePainter::paintRect(QPainter& painter, const Shape& shape) {
    if (!paintSmall(painter, shape)) paintAnew(painter, shape);
}

const QFont& StagePainter::font(FontRole role, int pixels) {
    const int key = static_cast<int>(role) * 1000 + pixels;
    auto it = m_fonts.find(key);
    if (it == m_fonts.end()) {
        static const Theme theme = Theme::light();   // fonts are the same in every theme
        it = m_fonts.insert(key, theme.font(role, pixels / theme.fontPixels(role)));
    }
    return *it;
}

StagePainter::Prepared StagePainter::prepare(const Shape& shape, int pixels) {
    const QFont& f = font(shape.font, pixels);
    Prepared prepared;
    if (isPlain(shape.font, pixels, shape.text)) {
        Letters& letters = m_letters[static_cast<int>(shape.font) * 1000 + pixels];
        if (!letters.font.isValid()) {
            QStaticText one(QStringLiteral("0"));
            one.prepare(QTransform(), f);
            letters = {QRawFont::fromFont(f), textWidth(shape.font, pixels, one.text()), one.size().height(), QFontMetricsF(f).ascent()};
        }
        QList<QPointF> places;
        for (qsizetype i = 0; i < shape.text.size(); ++i) places << QPointF(letters.width * static_cast<double>(i), letters.ascent);
        prepared.letters.setRawFont(letters.font);
        prepared.letters.setGlyphIndexes(letters.font.glyphIndexesForString(shape.text));
        prepared.letters.setPositions(places);
        prepared.size = {letters.width * static_cast<double>(shape.text.size()), letters.height};
        return prepared;
    }
    prepared.text.setText(shape.text);
    prepared.text.setTextFormat(Qt::PlainText);
    prepared.text.setPerformanceHint(QStaticText::AggressiveCaching);
    prepared.text.prepare(QTransform(), f);
    prepared.size = QSizeF(textWidth(shape.font, pixels, shape.text), prepared.text.size().height());
    return prepared;
}

void StagePainter::paintLabel(QPainter& painter, const Shape& shape) {
    const int pixels = static_cast<int>(shape.fontPixels);
    const TextKey key{shape.text, static_cast<int>(shape.font) * 1000 + pixels};
    const Prepared* text = m_texts.object(key);
    if (!text) {
        m_texts.insert(key, new Prepared(prepare(shape, pixels)));
        text = m_texts.object(key);
    }
    const QRectF& r = shape.rect;
    double x = r.left(), y = r.top();
    if (shape.align & Qt::AlignRight) x = r.right() - text->size.width();
    else if (shape.align & Qt::AlignHCenter) x = r.center().x() - text->size.width() / 2;
    if (shape.align & Qt::AlignBottom) y = r.bottom() - text->size.height();
    else if (!(shape.align & Qt::AlignTop)) y = r.center().y() - text->size.height() / 2;
    painter.setPen(shape.color);
    if (!text->letters.isEmpty()) {
        painter.drawGlyphRun(QPointF(x, y), text->letters);
        return;
    }
    painter.setFont(font(shape.font, pixels));
    painter.drawStaticText(QPointF(x, y), text->text);
}

void StagePainter::paintIcon(QPainter& painter, const Shape& shape) {
    const double ratio = painter.device()->devicePixelRatioF();
    const QString key = QStringLiteral("%1 %2 %3 %4").arg(shape.text, shape.color.name()).arg(qRound(shape.rect.width() * 4)).arg(ratio);
    auto it = m_icons.find(key);
    if (it == m_icons.end()) it = m_icons.insert(key, iconPixmap(shape.text, shape.color, shape.rect.width(), ratio));
    if (!it->isNull()) painter.drawPixmap(shape.rect.topLeft(), *it);
}

}  // namespace zab
