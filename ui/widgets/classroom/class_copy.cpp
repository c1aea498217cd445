// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/class_copy.h"

#include <QEvent>
#include <QPainter>

namespace zab {

ClassCopy::ClassCopy(QWidget& original) : m_original(original) {
    constexpr int kEveryMs = 200;  // Each screenshot costs the main window a frame.
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    m_soon.setSingleShot(true);
    m_soon.setInterval(kEveryMs);
    connect(&m_soon, &QTimer::timeout, this, &ClassCopy::take);
    original.installEventFilter(this);
}

void ClassCopy::setBlank(bool blank) {
    m_blank = blank;
    update();
}

bool ClassCopy::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::UpdateRequest || event->type() == QEvent::Resize) takeSoon();
    return false;
}

void ClassCopy::takeSoon() {
    if (isVisible() && !m_soon.isActive()) m_soon.start();
}

void ClassCopy::take() {
    m_picture = m_original.grab().scaled(size() * devicePixelRatioF(), Qt::KeepAspectRatio, Qt::SmoothTransformation);
    m_picture.setDevicePixelRatio(devicePixelRatioF());
    update();
}

void ClassCopy::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    QRectF place({}, m_picture.deviceIndependentSize());
    place.moveCenter(QRectF(rect()).center());
    painter.drawPixmap(place.topLeft().toPoint(), m_picture);
    painter.drawRect(place.toRect().adjusted(0, 0, -1, -1));
    if (!m_blank) return;
    painter.setPen(Qt::white);
    painter.drawText(place, Qt::AlignCenter, tr("The class sees a blank screen."));
}

}  // namespace zab
