// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/phones/small_png.h"

#include <QBuffer>

#include <algorithm>
#include <vector>

namespace zab {
namespace {

constexpr int kPngLongestSide = 1280, kPngColors = 256;

/// Colours that agree in the upper five bits of red, green and blue.
struct PngShade {
    int pixels = 0;
    QRgb color = 0;  ///< that of the majority, if there is one
    int lead = 0;
    uchar index = 0;
};

int pngShadeOf(QRgb color) { return (qRed(color) >> 3) << 10 | (qGreen(color) >> 3) << 5 | qBlue(color) >> 3; }

int pngDistance(QRgb a, QRgb b) {
    const int red = qRed(a) - qRed(b), green = qGreen(a) - qGreen(b), blue = qBlue(a) - qBlue(b);
    return red * red + green * green + blue * blue;
}

/// Qt's own conversion takes a fixed cube of colours, in which the meanings of the theme are lost.
QImage pngIndexed(const QImage& full) {
    std::vector<PngShade> shades(1 << 15);
    const auto row = [&](int y) { return reinterpret_cast<const QRgb*>(full.constScanLine(y)); };
    const int width = full.width();
    for (int y = 0; y < full.height(); ++y) {
        const QRgb* from = row(y);
        for (int x = 0; x < width; ++x) {
            PngShade& shade = shades[pngShadeOf(from[x])];
            ++shade.pixels;
            if (shade.lead == 0) shade.color = from[x];
            shade.lead += shade.color == from[x] ? 1 : -1;
        }
    }
    std::vector<PngShade*> used;
    for (PngShade& shade : shades)
        if (shade.pixels > 0) used.push_back(&shade);
    std::stable_sort(used.begin(), used.end(), [](const PngShade* a, const PngShade* b) { return a->pixels > b->pixels; });
    QList<QRgb> colors;
    for (PngShade* shade : used) {
        if (colors.size() < kPngColors) colors << shade->color;
        const auto nearer = [&](QRgb a, QRgb b) { return pngDistance(a, shade->color) < pngDistance(b, shade->color); };
        shade->index = uchar(std::min_element(colors.cbegin(), colors.cend(), nearer) - colors.cbegin());
    }
    QImage indexed(full.size(), QImage::Format_Indexed8);
    indexed.setColorTable(colors);
    for (int y = 0; y < full.height(); ++y) std::transform(row(y), row(y) + width, indexed.scanLine(y), [&](QRgb color) { return shades[pngShadeOf(color)].index; });
    return indexed;
}

}  // namespace

QByteArray smallPng(const QImage& picture) {
    if (picture.isNull()) return {};
    const bool large = std::max(picture.width(), picture.height()) > kPngLongestSide;
    const QImage fitted = large ? picture.scaled(kPngLongestSide, kPngLongestSide, Qt::KeepAspectRatio, Qt::SmoothTransformation) : picture;
    QBuffer png;
    pngIndexed(fitted.convertToFormat(QImage::Format_RGB32)).save(&png, "PNG");
    return png.data();
}

}  // namespace zab
