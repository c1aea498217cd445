// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/widget_mirror.h"

#include "ui/widgets/controls/frame_button.h"

#include <QApplication>
#include <QFocusFrame>
#include <QPaintEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyle>

namespace zab {

WidgetMirror::WidgetMirror(Qt::Alignment alignment, QWidget& parent) : QWidget(&parent), m_alignment(alignment) {
    setAttribute(Qt::WA_OpaquePaintEvent);
    hide();
}

void WidgetMirror::setSource(QWidget* source) {
    setVisible(source != nullptr);
    if (m_source == source) return;
    m_source = source;
    // Only the application sees the paint events of all of the source's children, also of later ones.
    if (source) qApp->installEventFilter(this);
    else qApp->removeEventFilter(this);
    update();
}

QTransform WidgetMirror::sourceTransform() const {
    if (!m_source || m_source->size().isEmpty()) return {};
    const QSize shown = m_source->size().scaled(contentsRect().size(), Qt::KeepAspectRatio);
    const QRect place = QStyle::alignedRect(Qt::LeftToRight, m_alignment, shown, contentsRect());
    const double scale = static_cast<double>(shown.width()) / m_source->width();
    return QTransform::fromTranslate(place.x(), place.y()).scale(scale, scale);
}

bool WidgetMirror::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (!m_source || !watched->isWidgetType()) return false;
    const auto* widget = static_cast<QWidget*>(watched);
    if (type == QEvent::Resize && widget == m_source) emit sourceResized();
    // A minimized window gets no paint events, but it still asks for them.
    if (type == QEvent::UpdateRequest && widget == m_source->window() && widget->isMinimized()) update();
    const bool isOfPointer = PointerRing::isOfPointer(*event);
    if ((type != QEvent::Paint && !isOfPointer) || (widget != m_source && !m_source->isAncestorOf(widget)))
        return false;
    const QPoint origin = widget->mapTo(m_source, QPoint());
    if (isOfPointer) {
        m_ring.follow(*event, sourceTransform().translate(origin.x(), origin.y()));
        return false;
    }
    if (m_isRendering) return qobject_cast<const FrameButton*>(widget) || qobject_cast<const QFocusFrame*>(widget);
    const QRect painted = static_cast<QPaintEvent*>(event)->rect().translated(origin);
    update(painted == m_source->rect() ? rect() : sourceTransform().mapRect(painted).adjusted(-2, -2, 2, 2));
    return false;
}

void WidgetMirror::paintEvent(QPaintEvent* event) {
    QPainter painter(this);
    painter.fillRect(event->rect(), palette().base());
    if (!m_source) return;
    const QTransform transform = sourceTransform();
    const QRect wanted = transform.inverted().mapRect(event->rect()).adjusted(-2, -2, 2, 2) & m_source->rect();
    painter.setTransform(transform);
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    const QScopedValueRollback rendering(m_isRendering, true);
    if (!wanted.isEmpty()) m_source->render(&painter, wanted.topLeft(), wanted, QWidget::DrawChildren);
    painter.resetTransform();
    m_ring.paint(painter);
}

}  // namespace zab
