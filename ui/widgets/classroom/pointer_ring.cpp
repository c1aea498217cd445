// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/pointer_ring.h"

#include <QMouseEvent>
#include <QPainter>
#include <QWidget>

#include <algorithm>

namespace zab {
namespace {

constexpr int kRingRestMs = 2500, kRingFadeMs = 500, kRingFrameMs = 30;

}  // namespace

PointerRing::PointerRing(QWidget& canvas) : m_canvas(canvas) {
    m_fade.setSingleShot(true);
    QObject::connect(&m_fade, &QTimer::timeout, &canvas, [this] {
        if (center()) m_fade.start(kRingFrameMs);
        repaint();
    });
}

bool PointerRing::isOfPointer(const QEvent& event) {
    const QEvent::Type type = event.type();
    return type == QEvent::MouseMove || type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick ||
           type == QEvent::MouseButtonRelease || type == QEvent::Leave;
}

void PointerRing::follow(const QEvent& event, const QTransform& toCanvas) {
    hide();
    if (event.type() == QEvent::Leave) return;
    const auto& mouse = static_cast<const QMouseEvent&>(event);
    m_pointer = toCanvas.map(mouse.position());
    m_isPressed = mouse.buttons().testFlag(Qt::LeftButton);
    m_sincePointed.start();
    m_fade.start(kRingRestMs);
    repaint();
}

void PointerRing::hide() {
    repaint();
    m_pointer.reset();
}

double PointerRing::opacity() const {
    if (!m_pointer) return 0;
    return std::clamp(1 - static_cast<double>(m_sincePointed.elapsed() - kRingRestMs) / kRingFadeMs, 0.0, 1.0);
}

std::optional<QPointF> PointerRing::center() const { return opacity() > 0 ? m_pointer : std::nullopt; }

double PointerRing::radius() const { return m_canvas.window()->height() / 36.0; }

void PointerRing::repaint() const {
    if (!m_pointer) return;
    const QPointF reach = QPointF(1.5, 1.5) * radius();
    m_canvas.update(QRectF(*m_pointer - reach, *m_pointer + reach).toAlignedRect());
}

// The rim in the background's color sets the ring off from every card.
void PointerRing::paint(QPainter& painter) const {
    const std::optional<QPointF> at = center();
    if (!at) return;
    const QColor pink(0xe9, 0x1e, 0x63);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setOpacity(opacity());
    painter.setBrush(QColor(pink.red(), pink.green(), pink.blue(), m_isPressed ? 110 : 0));
    painter.setPen(QPen(m_canvas.palette().base(), radius() / 2.6));
    painter.drawEllipse(*at, radius(), radius());
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(pink, radius() / 4.5));
    painter.drawEllipse(*at, radius(), radius());
}

}  // namespace zab
