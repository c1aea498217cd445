// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/class_picture.h"

#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/stage/stage_view.h"

#include <QApplication>
#include <QMouseEvent>
#include <QPainter>

namespace zab {

ClassPicture::ClassPicture(StageView& stage, const Appearance& appearance, QWidget& parent)
    : QWidget(&parent), m_stage(stage) {
    setAttribute(Qt::WA_OpaquePaintEvent);
    setMouseTracking(true);
    stage.installEventFilter(this);
    connect(&stage, &StageView::frameChanged, this, qOverload<>(&QWidget::update));
    for (const auto signal : {&Appearance::themeChanged, &Appearance::languageChanged})
        connect(&appearance, signal, this, [this] { m_frames.clear(); });
}

void ClassPicture::place(const QRect& rect) {
    setGeometry(rect);
    setVisible(!rect.isEmpty());
    if (rect.isEmpty()) m_stage.setProjection({}, 0);
    else m_stage.setProjection(rect.size(), window()->height());
}

void ClassPicture::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    m_stage.paintScene(painter, m_frames);
    m_ring.paint(painter);
}

bool ClassPicture::eventFilter(QObject*, QEvent* event) {
    if (PointerRing::isOfPointer(*event)) m_ring.follow(*event, m_stage.sceneTransform().inverted());
    return false;
}

bool ClassPicture::event(QEvent* event) {
    if (event->type() == QEvent::Leave) return QCoreApplication::sendEvent(&m_stage, event);
    if (!PointerRing::isOfPointer(*event) && event->type() != QEvent::Wheel) return QWidget::event(event);
    passOn(static_cast<const QSinglePointEvent&>(*event));
    return true;
}

void ClassPicture::passOn(const QSinglePointEvent& event) {
    if (QApplication::activeModalWidget()) return;  // A dialog blocks clicks on the laptop too.
    const QPointF at = m_stage.sceneTransform().map(event.position()), global = m_stage.mapToGlobal(at);
    if (event.type() == QEvent::Wheel) {
        const auto& turn = static_cast<const QWheelEvent&>(event);
        QWheelEvent wheel(at, global, turn.pixelDelta(), turn.angleDelta(), turn.buttons(), turn.modifiers(),
                          turn.phase(), turn.inverted());
        QCoreApplication::sendEvent(&m_stage, &wheel);
        return;
    }
    QMouseEvent mouse(event.type(), at, global, event.button(), event.buttons(), event.modifiers());
    QCoreApplication::sendEvent(&m_stage, &mouse);
}

}  // namespace zab
