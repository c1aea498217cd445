// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/paint/pixels.h"

#include <algorithm>
#include <cmath>
#include <cstring>

namespace zab {
namespace {

/// `share` is from 0 to 256. Two channels are multiplied at once.
QRgb scaledPixel(QRgb pixel, uint share) {
    return (((pixel & 0xff00ffU) * share >> 8U) & 0xff00ffU) | (((pixel >> 8U) & 0xff00ffU) * share & 0xff00ff00U);
}

void blendPixel(QRgb& ground, QRgb premultiplied) {
    ground = (premultiplied + scaledPixel(ground, 256 - static_cast<uint>(qAlpha(premultiplied)))) | 0xff000000U;
}

}  // namespace

Pixels::Pixels(QImage& image)
    : m_bits(reinterpret_cast<QRgb*>(image.bits())), m_stride(image.bytesPerLine() / 4), m_all(image.rect()) {}

void Pixels::fill(const QRect& rect, QRgb color) {
    const QRect area = rect.isEmpty() ? QRect() : rect & m_all;
    if (area.isEmpty()) return;
    const QRgb pixel = scaledPixel(qPremultiply(color), m_opacity);
    const QRgb* first = row(area.top()) + area.left();
    for (int y = area.top(); y <= area.bottom(); ++y) {
        QRgb* to = row(y) + area.left();
        if (qAlpha(pixel) < 255)
            std::for_each_n(to, area.width(), [pixel](QRgb& ground) { blendPixel(ground, pixel); });
        else if (to == first || area.width() < 8) std::fill_n(to, area.width(), pixel);
        else std::memcpy(to, first, sizeof(QRgb) * static_cast<std::size_t>(area.width()));  // quicker than a fill
    }
}

void Pixels::copy(QPoint to, const QImage& picture, const QRect& part) {
    const QRect area = QRect(to, part.size()) & m_all;
    const QPoint from = area.topLeft() - to + part.topLeft();
    const int width = area.width();
    for (int y = 0; y < area.height(); ++y) {
        const QRgb* source = reinterpret_cast<const QRgb*>(picture.constScanLine(from.y() + y)) + from.x();
        QRgb* target = row(area.top() + y) + area.left();
        // Two loops without branches, which the compiler vectorizes.
        if (const uint opacity = m_opacity; opacity < 256)
            for (int x = 0; x < width; ++x) blendPixel(target[x], scaledPixel(source[x], opacity));
        else
            for (int x = 0; x < width; ++x) blendPixel(target[x], source[x]);
    }
}

// It walks along the longer axis. Across it, a pixel is covered by as much as it overlaps the line's width.
void Pixels::line(const QLineF& line, double width, QRgb color, double dash, double gap) {
    const bool isSteep = std::abs(line.dy()) > std::abs(line.dx());
    QPointF a = isSteep ? line.p1().transposed() : line.p1(), b = isSteep ? line.p2().transposed() : line.p2();
    if (a.x() > b.x()) std::swap(a, b);
    if (b.x() - a.x() < 0.5) return;
    const QRect area = isSteep ? QRect(m_all.topLeft().transposed(), m_all.size().transposed()) : m_all;
    const double slope = (b.y() - a.y()) / (b.x() - a.x()), stretch = std::hypot(1.0, slope),
                 half = width * stretch / 2;
    const QRgb pixel = scaledPixel(qPremultiply(color), m_opacity);
    double from = std::max<double>(a.x(), area.left()), to = std::min<double>(b.x(), area.right() + 1);
    if (std::abs(slope) > 0.01) {  // where it enters and leaves the area across
        const double one = a.x() + (area.top() - half - 1 - a.y()) / slope,
                     other = a.x() + (area.bottom() + half + 2 - a.y()) / slope;
        from = std::max(from, std::min(one, other));
        to = std::min(to, std::max(one, other));
    }
    for (int x = qRound(from), end = qRound(to); x < end; ++x) {
        if (gap > 0 && std::fmod((x + 0.5 - a.x()) * stretch, dash + gap) > dash) continue;
        const double middle = a.y() + (x + 0.5 - a.x()) * slope, top = middle - half, bottom = middle + half;
        for (int y = std::max(area.top(), static_cast<int>(top)); y < bottom && y <= area.bottom(); ++y) {
            const double covered = std::min(bottom, y + 1.0) - std::max<double>(top, y);
            blendPixel(isSteep ? row(x)[y] : row(y)[x], scaledPixel(pixel, static_cast<uint>(covered * 256)));
        }
    }
}

}  // namespace zab
