// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a whole scene 60 times a second. Boxes, straight lines and labels are snapped to pixels, so they can be filled
// or copied.
#pragma once

#include "ui/drawing/paint/pixels.h"
#include "ui/drawing/paint/stage_painter.h"

namespace zab {

class FramePainter {
public:
    void paint(QPainter& painter, const StageScene& scene, const QColor& ground);
    /// Call it when the theme, the font or the screen has changed.
    void clear();

private:
    /// The four corners of a box, in device pixels. Together they are a circle.
    struct Corners {
        int radius, pen;
        QRgb fill, stroke;
        bool isDashed;
        bool operator==(const Corners&) const = default;
        friend std::size_t qHash(const Corners& c, std::size_t seed) {
            return qHashMulti(seed, c.radius, c.pen, c.fill, c.stroke, c.isDashed);
        }
    };
    struct Label {
        QString text;
        int font;  ///< role and pixels
        QRgb color;
        bool operator==(const Label&) const = default;
        friend std::size_t qHash(const Label& l, std::size_t seed) { return qHashMulti(seed, l.text, l.font, l.color); }
    };
    const QImage& pictureOf(const Corners& corners);
    void paintInto(QImage& image, const StageScene& scene, const QColor& ground);
    void paintLabel(Pixels& pixels, const Shape& shape, double ratio);
    void paintBox(Pixels& pixels, const Shape& shape, double ratio);

    QImage m_frame;  ///< only where the painter's own pixels cannot be used
    StagePainter m_others;
    QCache<Corners, QImage> m_corners{2000};
    QCache<Label, QImage> m_labels{3000};
    double m_ratio = 1;  ///< of the labels
};

}  // namespace zab
