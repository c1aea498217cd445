// SPDX-License-Identifier: GPL-3.0-or-later
// Fills, copies and lines straight into an opaque image. A call of QPainter costs more than a small shape's pixels.
#pragma once

#include <QImage>
#include <QLineF>

namespace zab {

class Pixels {
public:
    /// `image` has the format RGB32 and outlives this. Nothing is drawn outside of it.
    explicit Pixels(QImage& image);

    /// From 0 to 1, for all that is drawn next.
    void setOpacity(double opacity) { m_opacity = static_cast<uint>(qRound(opacity * 256)); }
    /// Only these rows are drawn from now on.
    void setRows(int first, int count) { m_all = QRect(0, first, m_all.width(), count); }
    void fill(const QRect& rect, QRgb color);
    /// `picture` is premultiplied.
    void copy(QPoint to, const QImage& picture, const QRect& part);
    /// Antialiased, with flat ends. `dash` and `gap` are lengths, or 0 for a solid line.
    void line(const QLineF& line, double width, QRgb color, double dash = 0, double gap = 0);

private:
    QRgb* row(int y) const { return m_bits + static_cast<qsizetype>(y) * m_stride; }

    QRgb* m_bits;
    qsizetype m_stride;
    QRect m_all;
    uint m_opacity = 256;
};

}  // namespace zab
