// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/phones/qr_code.h"

#include <qrencode.h>

#include <memory>

namespace zab {

QImage qrCodeOf(const QString& text) {
    constexpr int kQuiet = 4;
    // Level M: a head or a lamp may be in the way, and the modules are still large enough for the last row.
    const std::unique_ptr<QRcode, void (*)(QRcode*)> code(
        QRcode_encodeString8bit(text.toUtf8().constData(), 0, QR_ECLEVEL_M), &QRcode_free);
    if (!code) return {};
    QImage image(code->width + 2 * kQuiet, code->width + 2 * kQuiet, QImage::Format_RGB32);
    image.fill(Qt::white);
    for (int y = 0; y < code->width; ++y)
        for (int x = 0; x < code->width; ++x)
            if (code->data[y * code->width + x] & 1) image.setPixel(x + kQuiet, y + kQuiet, qRgb(0, 0, 0));
    return image;
}

}  // namespace zab
