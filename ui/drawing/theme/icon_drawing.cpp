// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/theme/icon_drawing.h"

#include <QHash>
#include <QPainter>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <algorithm>
#include <cmath>

namespace zab {
namespace {

/// Reads the attribute "d" of a path.
class IconPathReader {
public:
    std::optional<QPainterPath> read(const QString& data) {
        static const QRegularExpression token(QStringLiteral(R"(-?(\d*\.\d+|\d+)|[^\s,])"));
        for (auto found = token.globalMatch(data); found.hasNext();) m_tokens << found.next().captured();
        QChar command;
        while (m_isKnown && !m_tokens.isEmpty()) {
            if (m_tokens.first().front().isLetter()) command = m_tokens.takeFirst().front();
            else if (command.toUpper() == u'M') command = command.isUpper() ? u'L' : u'l';
            else if (command.toUpper() == u'Z') return std::nullopt;
            follow(command);
        }
        if (!m_isKnown) return std::nullopt;
        return m_path;
    }

private:
    double number() {
        bool isNumber = false;
        const double value = m_tokens.isEmpty() ? 0 : m_tokens.takeFirst().toDouble(&isNumber);
        m_isKnown = m_isKnown && isNumber;
        return value;
    }

    QPointF point(QPointF origin) {
        const double x = number();
        return origin + QPointF(x, number());
    }

    void follow(QChar command) {
        const QPointF here = m_path.currentPosition(), origin = command.isLower() ? here : QPointF();
        const QPointF mirrored = 2 * here - m_lastControl.value_or(here);
        m_lastControl.reset();
        switch (command.toUpper().unicode()) {
            case u'M': return m_path.moveTo(point(origin));
            case u'L': return m_path.lineTo(point(origin));
            case u'H': return m_path.lineTo(origin.x() + number(), here.y());
            case u'V': return m_path.lineTo(here.x(), origin.y() + number());
            case u'C': return curve(point(origin), origin);
            case u'S': return curve(mirrored, origin);
            case u'A': return arc(here, origin);
            case u'Z': return m_path.closeSubpath();
            default: m_isKnown = false;
        }
    }

    void curve(QPointF firstControl, QPointF origin) {
        const QPointF secondControl = point(origin);
        m_path.cubicTo(firstControl, secondControl, point(origin));
        m_lastControl = secondControl;
    }

    void arc(QPointF from, QPointF origin) {
        const QPointF radii = point({});
        number();  // the rotation, which a circle does not show
        const bool isLarge = number() != 0, isClockwise = number() != 0;
        const QLineF chord(from, point(origin));
        const double half = chord.length() / 2, radius = std::max(radii.x(), half);
        m_isKnown = m_isKnown && radii.x() == radii.y() && half > 0;
        if (!m_isKnown) return;
        const double aside = std::sqrt(radius * radius - half * half) * (isLarge == isClockwise ? 1 : -1);
        const QPointF center = chord.center() + QPointF(chord.dy(), -chord.dx()) * aside / chord.length();
        const QLineF first(center, from), last(center, chord.p2());
        const QPointF corner(radius, radius);
        m_path.arcTo(QRectF(center - corner, center + corner), first.angle(),
                     first.angleTo(last) - (isClockwise ? 360 : 0));
    }

    QStringList m_tokens;
    QPainterPath m_path;
    std::optional<QPointF> m_lastControl;  ///< if the last command was a curve
    bool m_isKnown = true;
};

/// The attributes of an element. Reading one takes it, so what is left at the end is unknown.
class IconAttributes {
public:
    explicit IconAttributes(const QXmlStreamAttributes& all) {
        for (const QXmlStreamAttribute& one : all) m_left.insert(one.name().toString(), one.value().toString());
    }

    QString text(const char* name, const QString& otherwise = {}) {
        return m_left.contains(QLatin1String(name)) ? m_left.take(QLatin1String(name)) : otherwise;
    }

    double number(const char* name, double otherwise = 0) {
        bool isNumber = false;
        const double value = text(name, QString::number(otherwise)).toDouble(&isNumber);
        m_isKnown = m_isKnown && isNumber;
        return value;
    }

    QString color(const char* name, const QString& otherwise) {
        static const QRegularExpression plain(QStringLiteral("^(none|currentColor|#([[:xdigit:]]{3}){1,2})$"));
        QString value = text(name, otherwise);
        m_isKnown = m_isKnown && plain.match(value).hasMatch();
        return value;
    }

    bool areAllKnown() const { return m_isKnown && m_left.isEmpty(); }

private:
    QHash<QString, QString> m_left;
    bool m_isKnown = true;
};

std::optional<QPainterPath> iconOutline(QStringView element, IconAttributes& has) {
    if (element == u"path") return IconPathReader().read(has.text("d"));
    QPainterPath path;
    if (element == u"rect") {
        const double radius = has.number("rx");
        path.addRoundedRect(has.number("x"), has.number("y"), has.number("width"), has.number("height"), radius,
                            radius);
    } else if (element == u"circle") {
        const double radius = has.number("r");
        path.addEllipse(QPointF(has.number("cx"), has.number("cy")), radius, radius);
    } else if (element == u"ellipse") {
        path.addEllipse(QPointF(has.number("cx"), has.number("cy")), has.number("rx"), has.number("ry"));
    } else {
        return std::nullopt;
    }
    return path;
}

}  // namespace

std::optional<IconDrawing> IconDrawing::read(const QByteArray& svg) {
    QXmlStreamReader xml(svg);
    if (!xml.readNextStartElement() || xml.name() != u"svg") return std::nullopt;
    const auto partWith = [](IconAttributes& has, const Part& inherited) {
        return Part{{},
                    has.color("fill", inherited.fill),
                    has.color("stroke", inherited.stroke),
                    has.number("stroke-width", inherited.strokeWidth)};
    };
    IconAttributes root(xml.attributes());
    const Part common = partWith(root, {{}, QStringLiteral("#000"), QStringLiteral("none"), 1});
    IconDrawing drawing;
    drawing.m_side = root.number("width");
    const bool isSquare = drawing.m_side > 0 && root.number("height") == drawing.m_side &&
                          root.text("viewBox") == QStringLiteral("0 0 %1 %1").arg(drawing.m_side);
    const bool isRound = root.text("stroke-linecap") == u"round" && root.text("stroke-linejoin") == u"round";
    if (!isSquare || !isRound || !root.areAllKnown()) return std::nullopt;
    while (xml.readNextStartElement()) {
        IconAttributes has(xml.attributes());
        Part part = partWith(has, common);
        const std::optional<QPainterPath> outline = iconOutline(xml.name(), has);
        if (!outline || !has.areAllKnown() || xml.readNextStartElement()) return std::nullopt;
        part.path = *outline;
        part.path.setFillRule(Qt::WindingFill);
        drawing.m_parts.push_back(part);
    }
    if (xml.hasError()) return std::nullopt;
    return drawing;
}

void IconDrawing::paint(QPainter& painter, const QRectF& box, const QColor& ink) const {
    const auto colorOf = [&ink](const QString& name) {
        return name == u"currentColor" ? QColor(ink.rgb()) : QColor(name);
    };
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(box.topLeft());
    painter.scale(box.width() / m_side, box.height() / m_side);
    for (const Part& part : m_parts) {
        if (part.fill != u"none") painter.fillPath(part.path, colorOf(part.fill));
        if (part.stroke == u"none") continue;
        painter.strokePath(part.path,
                           QPen(colorOf(part.stroke), part.strokeWidth, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    }
    painter.restore();
}

}  // namespace zab
