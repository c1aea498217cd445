// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/theme/few_colors.h"

#include <algorithm>
#include <functional>
#include <vector>

namespace zab {
namespace {

/// Colours that agree in the upper five bits of red, green and blue.
struct ColorShade {
    int pixels = 0;
    QRgb color = 0;  ///< that of the majority, if there is one
    int lead = 0;
    uchar index = 0;
};

int shadeOf(QRgb color) { return (qRed(color) >> 3) << 10 | (qGreen(color) >> 3) << 5 | qBlue(color) >> 3; }

int shadeDistance(QRgb a, QRgb b) {
    const int red = qRed(a) - qRed(b), green = qGreen(a) - qGreen(b), blue = qBlue(a) - qBlue(b);
    return red * red + green * green + blue * blue;
}

}  // namespace

QImage inFewColors(const QImage& full, int most) {
    std::vector<ColorShade> shades(1 << 15);
    const auto row = [&](int y) { return reinterpret_cast<const QRgb*>(full.constScanLine(y)); };
    const int width = full.width();
    for (int y = 0; y < full.height(); ++y) {
        const QRgb* from = row(y);
        for (int x = 0; x < width; ++x) {
            ColorShade& shade = shades[shadeOf(from[x])];
            ++shade.pixels;
            if (shade.lead == 0) shade.color = from[x];
            shade.lead += shade.color == from[x] ? 1 : -1;
        }
    }
    std::vector<ColorShade*> used;
    for (ColorShade& shade : shades)
        if (shade.pixels > 0) used.push_back(&shade);
    std::ranges::stable_sort(used, std::greater(), &ColorShade::pixels);
    QList<QRgb> colors;
    for (ColorShade* shade : used) {
        if (colors.size() < most) colors << shade->color;
        const auto distance = [&](QRgb color) { return shadeDistance(color, shade->color); };
        shade->index = uchar(std::ranges::min_element(colors, {}, distance) - colors.begin());
    }
    QImage indexed(full.size(), QImage::Format_Indexed8);
    indexed.setColorTable(colors);
    for (int y = 0; y < full.height(); ++y)
        std::transform(row(y), row(y) + width, indexed.scanLine(y),
                       [&](QRgb color) { return shades[shadeOf(color)].index; });
    return indexed;
}

}  // namespace zab
