// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/paint/svg.h"

#include "ui/drawing/paint/shape_geometry.h"
#include "ui/drawing/theme/fonts.h"
#include "ui/drawing/theme/icons.h"
#include "ui/words/text/markup.h"

#include <QRegularExpression>

#include <cmath>

namespace zab {
namespace {

QString svgNumber(double value, double parts = 10) {
    return QString::number(std::round(value * parts) / parts + 0.0, 'g', 9);
}

QString svgAttribute(const char* name, const QString& value) {
    return QStringLiteral(" %1=\"%2\"").arg(QLatin1String(name), value);
}
QString svgAttribute(const char* name, double value) { return svgAttribute(name, svgNumber(value)); }

QString svgPoint(QPointF point) { return svgNumber(point.x()) + QLatin1Char(' ') + svgNumber(point.y()); }

SvgElement withPen(SvgElement element, const Shape& shape) {
    if (!shape.stroke.isValid() || shape.strokeWidth <= 0) return element;
    element.stroke = shape.stroke;
    element.style.emplace_back("stroke-width", svgNumber(shape.strokeWidth));
    if (shape.dash.isEmpty()) return element;
    QStringList lengths;
    for (const double length : shape.dash) lengths << svgNumber(length * shape.strokeWidth);
    element.style.emplace_back("stroke-dasharray", lengths.join(QLatin1Char(',')));
    element.style.emplace_back("stroke-linecap", QStringLiteral("butt"));
    return element;
}

SvgElement outlineOf(const Shape& shape) {
    const QRectF& r = shape.rect;
    const double radius = std::min({shape.radius, r.width() / 2, r.height() / 2});
    const QString box = svgAttribute("x", r.x()) + svgAttribute("y", r.y()) +
                        svgAttribute("width", std::max(0.0, r.width())) +
                        svgAttribute("height", std::max(0.0, r.height()));
    return {"rect", radius > 0 ? box + svgAttribute("rx", radius) : box};
}

std::vector<SvgElement> rectElements(const Shape& shape) {
    SvgElement filled = outlineOf(shape);
    filled.fill = shape.fill;
    if (!shape.hatch.isValid()) return {withPen(filled, shape)};
    QString lines;
    for (const QLineF& line : hatchLines(shape))
        lines += QStringLiteral("M%1l%2").arg(svgPoint(line.p1()), svgPoint(line.p2() - line.p1()));
    const SvgElement hatch{
        "path",
        svgAttribute("d", lines),
        {},
        {},
        shape.hatch,
        {},
        {{"stroke-width", svgNumber(hatchWidth(shape))}, {"stroke-linecap", QStringLiteral("butt")}}};
    return {filled, hatch, withPen(outlineOf(shape), shape)};
}

SvgElement labelElement(const Shape& shape) {
    const QLineF line = baselineOf(shape);
    const QFont font = fontOf(shape);
    SvgElement text{"text", svgAttribute("x", line.x1()) + svgAttribute("y", line.y1()), asXmlText(shape.text),
                    shape.color};
    if (shape.text.size() > 1) text.geometry += svgAttribute("textLength", line.dx());
    text.style.emplace_back("font-size", QStringLiteral("%1px").arg(font.pixelSize()));
    if (font.bold()) text.style.emplace_back("font-weight", QStringLiteral("bold"));
    if (font.styleHint() == QFont::Monospace) text.style.emplace_back("font-family", cssFamilies(Typeface::Mono));
    return text;
}

SvgElement iconElement(const Shape& shape) {
    static const QRegularExpression whole(QStringLiteral("<svg([^>]*)>(.*)</svg>"),
                                          QRegularExpression::DotMatchesEverythingOption),
        frame(QStringLiteral(" (xmlns|viewBox|width|height)=\"[^\"]*\""));
    constexpr double kIconSide = 24;
    const QRegularExpressionMatch icon = whole.match(QString::fromUtf8(iconSource(shape.text)));
    const QString place = QStringLiteral("translate(%1) scale(%2)")
                              .arg(svgPoint(shape.rect.topLeft()), svgNumber(shape.rect.width() / kIconSide, 1000));
    return {"g",
            svgAttribute("transform", place),
            QStringLiteral("<g%1>%2</g>").arg(icon.captured(1).remove(frame), icon.captured(2).simplified()),
            {},
            {},
            shape.color};
}

QString asAttributes(const SvgElement& element) {
    QString look;
    const auto paint = [&](const char* name, const char* opacity, const QColor& color) {
        if (color.isValid()) look += svgAttribute(name, color.name());
        if (color.isValid() && color.alpha() < 255) look += svgAttribute(opacity, svgNumber(color.alphaF(), 100));
    };
    paint("fill", "fill-opacity", element.fill);
    paint("stroke", "stroke-opacity", element.stroke);
    for (const auto& [name, value] : element.style) look += svgAttribute(name, value);
    return look;
}

QString svgDefaults() {
    return QStringLiteral(R"( fill="none" stroke-linecap="round" stroke-linejoin="round" xml:space="preserve")") +
           svgAttribute("font-family", cssFamilies(Typeface::Sans));
}

}  // namespace

QString SvgElement::written(const QString& look) const {
    const QString head = QLatin1Char('<') + QLatin1String(tag) + geometry + look;
    return content.isEmpty()
               ? head + QLatin1String("/>")
               : head + QLatin1Char('>') + content + QLatin1String("</") + QLatin1String(tag) + QLatin1Char('>');
}

std::vector<SvgElement> svgElementsOf(const Shape& shape) {
    const QRectF& r = shape.rect;
    switch (shape.kind) {
        case ShapeKind::Rect: return rectElements(shape);
        case ShapeKind::Label: return {labelElement(shape)};
        case ShapeKind::Icon: return {iconElement(shape)};
        case ShapeKind::Ellipse:
            return {withPen({"ellipse",
                             svgAttribute("cx", r.center().x()) + svgAttribute("cy", r.center().y()) +
                                 svgAttribute("rx", r.width() / 2) + svgAttribute("ry", r.height() / 2),
                             {},
                             shape.fill},
                            shape)};
        case ShapeKind::Polyline: break;
    }
    QStringList points;
    for (const QPointF& point : shape.points) points << svgPoint(point);
    return {withPen({shape.closed ? "polygon" : "polyline",
                     svgAttribute("points", points.join(QLatin1Char(' '))),
                     {},
                     shape.closed ? shape.fill : QColor()},
                    shape)};
}

QByteArray svgOf(const Picture& picture) {
    const QString size = svgAttribute("width", picture.size.width()) + svgAttribute("height", picture.size.height());
    QString out =
        QStringLiteral(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<svg xmlns=\"http://www.w3.org/2000/svg\"%1 viewBox=\"0 0 %2\" role=\"img\"%3>\n<title>%4</title>\n<rect%1 fill=\"%5\"/>\n")
            .arg(size, svgPoint({picture.size.width(), picture.size.height()}), svgDefaults(), asXmlText(picture.title),
                 picture.ground.name());
    for (const ShapeGroup& group : picture.groups) {
        out += QLatin1String("<g>");
        for (const Shape& shape : group.shapes)
            for (SvgElement element : svgElementsOf(shape)) {
                if (element.color.isValid())
                    element.content.replace(QLatin1String("currentColor"), element.color.name());
                out += element.written(asAttributes(element));
            }
        out += QLatin1String("</g>\n");
    }
    return (out + QLatin1String("</svg>\n")).toUtf8();
}

}  // namespace zab
