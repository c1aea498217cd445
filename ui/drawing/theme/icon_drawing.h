// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the little SVG that resources/icons is written in. It is no general reader: simplify an icon that it refuses.
#pragma once

#include <QColor>
#include <QPainterPath>

#include <optional>
#include <vector>

class QPainter;

namespace zab {

class IconDrawing {
public:
    /// Knows path (with M, L, H, V, C, S, Z, and A for circular arcs), rect, circle and ellipse, in a square viewBox,
    /// with plain colors and round line ends. Nothing if `svg` has any other element, attribute or command.
    static std::optional<IconDrawing> read(const QByteArray& svg);

    /// `ink` stands for "currentColor".
    void paint(QPainter& painter, const QRectF& box, const QColor& ink) const;

private:
    struct Part {
        QPainterPath path;
        QString fill, stroke;
        double strokeWidth = 1;
    };

    double m_side = 0;
    std::vector<Part> m_parts;
};

}  // namespace zab
