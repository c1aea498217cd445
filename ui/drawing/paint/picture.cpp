// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/paint/picture.h"

#include "ui/drawing/paint/stage_painter.h"

#include <QBuffer>
#include <QPdfWriter>

namespace zab {

void Picture::add(const Picture& part, QPointF at) {
    for (ShapeGroup group : part.groups) {
        group.translate(at);
        groups.push_back(std::move(group));
    }
    size = size.expandedTo(part.size + QSizeF(at.x(), at.y()));
}

Picture pictureOf(StageScene scene, const Theme& theme) {
    return {scene.size, theme.color(Ink::Surface), std::move(scene.things)};
}

QImage imageOf(const Picture& picture, double scale, StagePainter& painter) {
    QImage image((picture.size * scale).toSize(), QImage::Format_RGB32);
    image.setDevicePixelRatio(scale);
    image.fill(picture.ground);
    QPainter on(&image);
    on.setRenderHint(QPainter::Antialiasing);
    for (const ShapeGroup& group : picture.groups) {
        on.setOpacity(group.opacity);
        painter.paint(on, group);
    }
    on.end();
    return image;
}

QByteArray pdfOf(const Picture& picture) {
    constexpr int kPixelsPerInch = 96;
    QBuffer bytes;
    bytes.open(QIODevice::WriteOnly);
    QPdfWriter pdf(&bytes);
    pdf.setPageLayout(QPageLayout(QPageSize(picture.size / kPixelsPerInch, QPageSize::Inch, {}, QPageSize::ExactMatch),
                                  QPageLayout::Portrait, {}));
    pdf.setResolution(kPixelsPerInch);
    pdf.setTitle(picture.title);
    pdf.setCreator(QStringLiteral("ZabLab"));
    QPainter on(&pdf);
    on.fillRect(QRectF(QPointF(), picture.size + QSizeF(2, 2)), picture.ground);
    StagePainter painter;
    for (const ShapeGroup& group : picture.groups)
        for (const Shape& shape : group.shapes) painter.paintAsVectors(on, shape);
    on.end();
    return bytes.data();
}

}  // namespace zab
