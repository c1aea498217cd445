// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/class_picture.h"

#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/stage/stage_view.h"

#include <QApplication>
#include <QMouseEvent>
#include <QPainter>

namespace zab {
namespace {

constexpr int kRingRestMs = 2500, kRingFadeMs = 500, kRingFrameMs = 30;

}  // namespace

ClassPicture::ClassPicture(StageView& stage, const Appearance& appearance, QWidget& parent)
    : QWidget(&parent), m_stage(stage), m_appearance(appearance) {
    setAttribute(Qt::WA_OpaquePaintEvent);
    setMouseTracking(true);
    stage.installEventFilter(this);
    connect(&stage, &StageView::frameChanged, this, qOverload<>(&QWidget::update));
    for (const auto signal : {&Appearance::themeChanged, &Appearance::languageChanged})
        connect(&appearance, signal, this, [this] { m_frames.clear(); });
    m_fade.setSingleShot(true);
    connect(&m_fade, &QTimer::timeout, this, &ClassPicture::fadeRing);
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
    paintRing(painter);
}

// --- The ring --------------------------------------------------------------------------------------------------------

bool ClassPicture::eventFilter(QObject*, QEvent* event) {
    switch (event->type()) {
        case QEvent::MouseMove:
        case QEvent::MouseButtonPress:
        case QEvent::MouseButtonDblClick:
        case QEvent::MouseButtonRelease: {
            const auto& mouse = static_cast<const QMouseEvent&>(*event);
            pointAt(m_stage.toScene(mouse.position()), mouse.buttons().testFlag(Qt::LeftButton));
            break;
        }
        case QEvent::Leave:
            m_pointer.reset();
            update();
            break;
        default: break;
    }
    return false;
}

void ClassPicture::pointAt(QPointF point, bool isPressed) {
    m_pointer = point;
    m_isPressed = isPressed;
    m_sincePointed.start();
    m_fade.start(kRingRestMs);
    update();
}

double ClassPicture::ringOpacity() const {
    if (!m_pointer) return 0;
    return std::clamp(1 - static_cast<double>(m_sincePointed.elapsed() - kRingRestMs) / kRingFadeMs, 0.0, 1.0);
}

std::optional<QPointF> ClassPicture::ring() const { return ringOpacity() > 0 ? m_pointer : std::nullopt; }

void ClassPicture::fadeRing() {
    if (ring()) m_fade.start(kRingFrameMs);
    update();
}

// The ring has a color that no server or message has, and a rim that sets it off from every card.
void ClassPicture::paintRing(QPainter& painter) const {
    const std::optional<QPointF> center = ring();
    if (!center) return;
    const QColor pink(0xe9, 0x1e, 0x63);
    const double radius = window()->height() / 36.0;
    painter.setOpacity(ringOpacity());
    painter.setBrush(m_isPressed ? QColor(pink.red(), pink.green(), pink.blue(), 110) : Qt::transparent);
    painter.setPen(QPen(m_appearance.theme().color(Ink::Surface), radius / 2.6));
    painter.drawEllipse(*center, radius, radius);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(pink, radius / 4.5));
    painter.drawEllipse(*center, radius, radius);
}

// --- An interactive board --------------------------------------------------------------------------------------------

bool ClassPicture::event(QEvent* event) {
    switch (event->type()) {
        case QEvent::MouseMove:
        case QEvent::MouseButtonPress:
        case QEvent::MouseButtonDblClick:
        case QEvent::MouseButtonRelease:
        case QEvent::Wheel: passOn(static_cast<const QSinglePointEvent&>(*event)); return true;
        case QEvent::Leave: QCoreApplication::sendEvent(&m_stage, event); return true;
        default: return QWidget::event(event);
    }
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
