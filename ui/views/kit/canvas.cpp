// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/canvas.h"

#include "engine/simulator/world/command.h"
#include "ui/drawing/scene/text_fit.h"
#include "ui/drawing/theme/server_colors.h"
#include "ui/words/glossary/glossary.h"

#include <QLineF>

#include <algorithm>
#include <cmath>

namespace zab {
namespace {

constexpr double kLinePitch = 1.35;

int smallestPixelsOf(const Theme& theme) {
    return std::max({qRound(Canvas::kSmallestPixels * theme.textScale()), theme.leastPixels(), Canvas::kPhonePixels});
}

double emFor(const Theme& theme, QSizeF pixels, double fullWidth, Scaling scaling) {
    constexpr double kLaptopEm = 16;
    double roomy = std::min(fullWidth / 83, pixels.height() / 31);
    // At a desk, half of a larger window's gain goes to larger text, and half to more rows and entries.
    if (scaling != Scaling::Slide && !theme.projector())
        roomy = std::min(roomy, std::sqrt(kLaptopEm * roomy) * theme.textScale());
    double across = pixels.width() / Canvas::kSmallestArea.width();
    if (scaling == Scaling::Screen)
        across = std::max(across, std::min<double>(Canvas::kPhonePixels, pixels.width() / Canvas::kNarrowestWidth));
    const double most = std::min(across, pixels.height() / Canvas::kSmallestArea.height());
    return std::floor(std::max(4.0, std::min(std::max<double>(roomy, smallestPixelsOf(theme)), most)));
}

double emsOf(TextSize size) {
    switch (size) {
        case TextSize::Small: return 0.875;
        case TextSize::Body: break;
        case TextSize::Large: return 1.25;
        case TextSize::Huge: return 1.5;
        case TextSize::Giant: return 2.0;
    }
    return 1.0;
}

/// From the last row, a thin stroke blurs into its ground long before a bold one of the same size does.
FontRole legibleFontOf(const Type& type, const Theme& theme) {
    if (!theme.projector()) return type.font;
    const bool isMono = type.font == FontRole::Mono || type.font == FontRole::MonoStrong;
    return isMono ? FontRole::MonoStrong : FontRole::Strong;
}

}  // namespace

QColor mixed(const QColor& from, const QColor& to, double share) {
    const auto part = [share](int a, int b) { return static_cast<int>(std::lround(a + (b - a) * share)); };
    return {part(from.red(), to.red()), part(from.green(), to.green()), part(from.blue(), to.blue()),
            part(from.alpha(), to.alpha())};
}

Canvas::Canvas(const Theme& theme, QSizeF pixels, bool hasWords, double lostWidth, double zoom, Scaling scaling)
    : m_theme(theme),
      m_smallest(smallestPixelsOf(theme)),
      m_fullWidth(pixels.width() + lostWidth),
      m_em(std::floor(emFor(theme, pixels, m_fullWidth, scaling) * zoom)),
      m_hasWords(hasWords),
      m_isFile(scaling == Scaling::Slide) {
    m_smallest = std::min(qRound(m_smallest * zoom), static_cast<int>(m_em));
    m_scene.size = pixels;
    m_scene.scale = m_em / 16;
    begin({});
}

Tone Canvas::plain() const { return {color(Ink::Surface), color(Ink::LineStrong), color(Ink::Text)}; }

Tone Canvas::tinted(Ink ink) const {
    return {mixed(color(Ink::Surface), color(ink), m_theme.isDark() ? 0.18 : 0.14), color(ink), color(Ink::Text)};
}

Tone Canvas::solid(Ink ink, Ink text) const { return {color(ink), color(ink), color(text)}; }

Tone Canvas::crashed() const {
    const StoppedColors colors = crashedColors(isDark());
    return {colors.fill, colors.edge, color(Ink::TextSoft), {}, true};
}

Tone Canvas::frozen() const {
    const StoppedColors colors = frozenColors(isDark());
    return {colors.fill, colors.edge, color(Ink::Text), colors.stripes};
}

// --- Things ----------------------------------------------------------------------------------------------------------

void Canvas::begin(const QString& key, const HitTarget& target, const QRectF& bounds) {
    ShapeGroup& thing = m_scene.things.emplace_back();
    thing.key = key;
    thing.target = target;
    thing.bounds = toPixels(bounds);
}

void Canvas::endParent(const QString& key) {
    for (auto part = m_scene.things.rbegin(); part != m_scene.things.rend() && part->key != key; ++part)
        part->parent = key;
}

void Canvas::belongsTo(const QString& key) { m_scene.things.back().parent = key; }

void Canvas::describe(const QString& name, const QString& state) {
    if (!m_hasWords) return;
    m_scene.things.back().name = name;
    m_scene.things.back().state = state;
}

bool Canvas::hasKey(const QString& key) const { return std::ranges::count(m_scene.things, key, &ShapeGroup::key) > 0; }

bool Canvas::hasLabel(const QString& words) const {
    const auto hasThem = [&words](const Shape& shape) { return shape.text.contains(words); };
    return std::ranges::any_of(m_scene.things,
                               [&](const ShapeGroup& thing) { return std::ranges::any_of(thing.shapes, hasThem); });
}

void Canvas::focus() { m_scene.things.back().isFocus = true; }

void Canvas::fade() { m_scene.things.back().opacity = 0.25; }

void Canvas::backdrop() { m_scene.things.back().isBackdrop = true; }

void Canvas::onClick(Command command) {
    m_scene.things.back().command = std::make_shared<const Command>(std::move(command));
}

void Canvas::travels(const QPolygonF& route) {
    m_scene.things.back().route = route;
    for (QPointF& point : m_scene.things.back().route) point *= m_em;
}

void Canvas::givesWay() { m_scene.things.back().givesWay = true; }

void Canvas::queuesIn(int queue) { m_scene.things.back().queue = queue; }

void Canvas::follows(const QPolygonF& path) {
    ShapeGroup& thing = m_scene.things.back();
    for (const QPointF& point : path) thing.path << point * m_em;
    thing.bounds = thing.path.boundingRect();
}

void Canvas::explainAs(const char* term) {
    const std::vector<Shape>& shapes = m_scene.things.back().shapes;
    const Term* known = termNamed(term);
    ZAB_CHECK(known != nullptr);
    const HitTarget target{.kind = HitKind::Term, .path = term};
    if (m_isFile || shapes.empty() || shapes.back().kind != ShapeKind::Label) return;
    if (std::ranges::count(m_terms, target, &ShapeGroup::target) > 0) return;
    ShapeGroup& thing = m_terms.emplace_back();
    thing.target = target;
    thing.bounds = shapes.back().rect.adjusted(0, 0, 0, 0.15 * m_em);
    thing.isBackdrop = true;
    if (m_hasWords) thing.name = known->name(), thing.state = known->meaning();
    Shape& underline = thing.shapes.emplace_back();
    underline.kind = ShapeKind::Polyline;
    underline.points = {thing.bounds.bottomLeft(), thing.bounds.bottomRight()};
    underline.stroke = color(Ink::LineStrong);
    underline.dash = {1, 2};
}

StageScene Canvas::finish() {
    std::ranges::move(m_terms, std::back_inserter(m_scene.things));
    return std::move(m_scene);
}

QRectF Canvas::boundsOf(const HitTarget& target) const {
    const ShapeGroup* thing = m_scene.find(target);
    return thing ? QRectF(thing->bounds.topLeft() / m_em, thing->bounds.size() / m_em) : QRectF();
}

bool Canvas::isBlank(const QRectF& rect) const {
    const auto reaches = [place = toPixels(rect)](const Shape& shape) { return shape.extent().intersects(place); };
    return std::ranges::none_of(m_scene.things,
                                [&](const ShapeGroup& thing) { return std::ranges::any_of(thing.shapes, reaches); });
}

QRectF Canvas::blankPlaceInFrame(const QRectF& line, double width) const {
    constexpr double kStride = 0.5;
    const QRectF whole = toPixels(line);
    std::vector<const Shape*> nearby;
    for (const ShapeGroup& thing : m_scene.things)
        for (const Shape& shape : thing.shapes)
            if (shape.extent().intersects(whole)) nearby.push_back(&shape);
    for (QRectF place = line.adjusted(line.width() - width, 0, 0, 0); place.left() >= line.left();
         place.translate(-kStride, 0)) {
        const auto isInTheWay = [pixels = toPixels(place), large = 8 * m_em](const Shape* shape) {
            const bool isFrame =
                shape->kind == ShapeKind::Rect && shape->rect.height() > large && shape->rect.contains(pixels);
            return !isFrame && shape->extent().intersects(pixels);
        };
        if (std::ranges::none_of(nearby, isInTheWay)) return place;
    }
    return {};
}

// --- Shapes ----------------------------------------------------------------------------------------------------------

Shape& Canvas::add(ShapeKind kind, Edge edge) {
    Shape& shape = m_scene.things.back().shapes.emplace_back();
    shape.kind = kind;
    shape.strokeWidth = m_em * (edge == Edge::Bold ? 0.25 : edge == Edge::Normal ? 0.14 : 0.095);
    if (edge == Edge::Bold) focus();
    if (edge == Edge::Dashed) shape.dash = {3.5, 2.5};
    return shape;
}

void Canvas::box(const QRectF& rect, const Tone& tone, Edge edge, double radius) {
    Shape& shape = add(ShapeKind::Rect, edge);
    shape.rect = toPixels(rect);
    shape.radius = radius * m_em;
    shape.fill = tone.fill;
    shape.stroke = tone.edge;
    shape.color = tone.text;
    shape.hatch = tone.stripes;
    shape.hatchStep = 0.8 * m_em;
    if (tone.isDashed) shape.dash = {2.5, 2};
}

void Canvas::circle(QPointF center, double radius, const Tone& tone, Edge edge) {
    box({center - QPointF(radius, radius), QSizeF(2, 2) * radius}, tone, edge, radius);
}

void Canvas::line(const QPolygonF& points, const QColor& color, Edge edge) {
    Shape& shape = add(ShapeKind::Polyline, edge);
    for (const QPointF& point : points) shape.points << point * m_em;
    shape.stroke = color;
}

void Canvas::arrow(QPointF from, QPointF to, const QColor& color, Edge edge) {
    const double length = QLineF(from, to).length(), head = edge == Edge::Bold ? 0.95 : 0.7;
    if (length < head) return;
    const QPointF along = (to - from) / length, across(-along.y() * head * 0.45, along.x() * head * 0.45);
    const QPointF neck = to - along * head;
    line({from, neck}, color, edge);
    polygon({to, neck + across, neck - across}, color);
}

void Canvas::polygon(const QPolygonF& corners, const QColor& fill) {
    line(corners, {}, Edge::Thin);
    m_scene.things.back().shapes.back().closed = true;
    m_scene.things.back().shapes.back().fill = fill;
}

void Canvas::icon(QPointF center, double side, const char* name, const QColor& color) {
    Shape& shape = add(ShapeKind::Icon, Edge::Thin);
    shape.rect = toPixels({center - QPointF(side, side) / 2, QSizeF(side, side)});
    shape.text = QString::fromLatin1(name);
    shape.color = color;
}

// --- Text ------------------------------------------------------------------------------------------------------------

int Canvas::pixelsOf(TextSize size) const { return std::max(m_smallest, qRound(m_em * emsOf(size))); }

double Canvas::widthOf(const QString& text, const Type& type) const {
    return textWidth(legibleFontOf(type, m_theme), pixelsOf(type.size), text) / m_em;
}

// The label's rectangle is only as large as its letters, so that the tests can look for overlaps.
Shape& Canvas::write(const QRectF& box, const QString& text, const Type& type) {
    QRectF place = toPixels({0, 0, widthOf(text, type), pixelsOf(type.size) / m_em});
    const QRectF room = toPixels(box);
    place.moveCenter(room.center());
    if (type.align & Qt::AlignLeft) place.moveLeft(room.left());
    if (type.align & Qt::AlignRight) place.moveRight(room.right());
    QColor on = color(Ink::Surface), ink = color(Ink::Text);
    for (const Shape& under : m_scene.things.back().shapes)
        if (under.kind == ShapeKind::Rect && under.fill.isValid() && under.rect.contains(place.center()))
            on = under.fill, ink = under.color.isValid() ? under.color : ink;
    Shape& label = add(ShapeKind::Label, Edge::Thin);
    label.rect = place;
    label.text = text;
    label.font = legibleFontOf(type, m_theme);
    label.fontPixels = pixelsOf(type.size);
    label.color = type.color.isValid() ? type.color : ink;
    label.on = on;
    return label;
}

double Canvas::text(const QRectF& box, std::initializer_list<QString> wordings, const Type& type) {
    for (const QString& wording : wordings) {
        if (wording.isEmpty()) return 0;
        if (widthOf(wording, type) <= box.width()) return write(box, wording, type).rect.width() / m_em;
    }
    const double width = userText(box, *std::prev(wordings.end()), type);
    m_scene.things.back().shapes.back().important = true;
    return width;
}

double Canvas::userText(const QRectF& box, const QString& text, const Type& type) {
    if (text.isEmpty()) return 0;
    constexpr qsizetype kEnd = 200;  // no view has room for more, and measuring a megabyte would take a frame
    const QString line = (text.size() > 2 * kEnd ? text.left(kEnd) + text.right(kEnd) : text).simplified();
    const QString fitted =
        shortenedToFit(legibleFontOf(type, m_theme), pixelsOf(type.size), line, std::max(0.0, box.width()) * m_em);
    Shape& label = write(box, fitted, type);
    label.elided = fitted != line;
    return label.rect.width() / m_em;
}

double Canvas::heightOfParagraph(double width, const QString& text, const Type& type) const {
    constexpr int kMostLines = 20;
    const WrappedText wrapped =
        wrapText(legibleFontOf(type, m_theme), pixelsOf(type.size), text, width * m_em, kMostLines);
    return static_cast<double>(wrapped.lines.size()) * kLinePitch * pixelsOf(type.size) / m_em;
}

double Canvas::paragraph(const QRectF& box, const QString& text, const Type& type) {
    const double pitch = kLinePitch * pixelsOf(type.size) / m_em;
    const int most = std::max(1, static_cast<int>(box.height() / pitch));
    const WrappedText wrapped =
        wrapText(legibleFontOf(type, m_theme), pixelsOf(type.size), text, box.width() * m_em, most);
    QRectF row(box.topLeft(), QSizeF(box.width(), pitch));
    for (const QString& words : wrapped.lines) {
        Shape& label = write(row, words, type);
        label.elided = label.important = wrapped.elided;
        row.translate(0, pitch);
    }
    return row.top() - box.top();
}

}  // namespace zab
