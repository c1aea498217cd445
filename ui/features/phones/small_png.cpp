// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/phones/small_png.h"

#include "ui/drawing/theme/few_colors.h"

#include <QBuffer>

#include <algorithm>

namespace zab {

QByteArray smallPng(const QImage& picture) {
    constexpr int kLongestSide = 1280;
    if (picture.isNull()) return {};
    const bool large = std::max(picture.width(), picture.height()) > kLongestSide;
    const QImage fitted =
        large ? picture.scaled(kLongestSide, kLongestSide, Qt::KeepAspectRatio, Qt::SmoothTransformation) : picture;
    QBuffer png;
    inFewColors(fitted.convertToFormat(QImage::Format_RGB32), 256).save(&png, "PNG");
    return png.data();
}

}  // namespace zab
