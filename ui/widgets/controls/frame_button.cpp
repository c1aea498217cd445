// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/frame_button.h"

#include <QAction>
#include <QEvent>
#include <QStyle>
#include <QStyleOptionToolButton>
#include <QStylePainter>

#include <algorithm>

namespace zab {

namespace {

constexpr double kSwitchEms = 2.3;

}  // namespace

FrameButton::FrameButton() {
    setToolButtonStyle(Qt::ToolButtonTextOnly);
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setPopupMode(QToolButton::InstantPopup);
}

FrameButton::FrameButton(QAction& action) : FrameButton() {
    setDefaultAction(&action);
    setObjectName(action.objectName());
}

FrameButton* FrameButton::closer() {
    auto* button = new FrameButton;
    button->m_closes = true;
    button->setObjectName(QStringLiteral("close"));
    button->setText(QString(QChar(0x00d7)));
    button->setAccessibleName(tr("Close"));
    return button;
}

FrameButton* FrameButton::asPrimary() {
    setProperty("primary", true);
    return this;
}

FrameButton* FrameButton::withWidth(double ems) {
    m_ems = ems;
    return this;
}

FrameButton* FrameButton::withLook(Look look) {
    m_look = look;
    return this;
}

int FrameButton::contentWidth() const {
    constexpr double kChoiceEms = 8;
    const int em = fontInfo().pixelSize();
    if (m_look == Look::Choice) return qRound(kChoiceEms * em);
    return fontMetrics().size(Qt::TextShowMnemonic, text()).width() +
           (m_look == Look::Switch ? qRound(kSwitchEms * em) : 0);
}

QSize FrameButton::sizeHint() const {
    ensurePolished();
    const int em = fontInfo().pixelSize(), height = em * 12 / 5;
    if (m_closes) return {height, height};
    return {std::max(contentWidth() + 2 * em, qRound(m_ems * em)), height};
}

QSize FrameButton::minimumSizeHint() const {
    if (m_closes) return sizeHint();
    return {contentWidth() + fontInfo().pixelSize(), sizeHint().height()};
}

void FrameButton::paintEvent(QPaintEvent* event) {
    if (m_look == Look::Plain) return QToolButton::paintEvent(event);
    QStylePainter painter(this);
    QStyleOptionToolButton option;
    initStyleOption(&option);
    option.text.clear();
    painter.drawComplexControl(QStyle::CC_ToolButton, option);
    painter.setRenderHint(QPainter::Antialiasing);
    const double em = fontInfo().pixelSize(), middle = height() / 2.0;
    const QColor ink = palette().color(isChecked() ? QPalette::HighlightedText : QPalette::ButtonText);
    painter.setPen(QPen(ink, em / 10));
    QRectF label = QRectF(rect()).adjusted(0.6 * em, 0, 0, 0);
    if (m_look == Look::Switch) {
        const QRectF track(std::max(2.0, (width() - contentWidth()) / 2.0), middle - 0.5 * em, 1.8 * em, em);
        painter.drawRoundedRect(track, em / 2, em / 2);
        painter.setBrush(ink);
        painter.drawEllipse(track.center() + QPointF((isChecked() ? 0.4 : -0.4) * em, 0), em / 4, em / 4);
        label.setLeft(track.left() + kSwitchEms * em);
    } else {
        const QPointF tip(width() - 0.9 * em, middle + 0.2 * em);
        painter.drawPolyline(QPolygonF{tip + QPointF(-0.3, -0.3) * em, tip, tip + QPointF(0.3, -0.3) * em});
        label.setRight(tip.x() - 0.5 * em);
    }
    painter.drawText(label, Qt::AlignVCenter, fontMetrics().elidedText(text(), Qt::ElideRight, qRound(label.width())));
}

void FrameButton::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange && m_closes) setAccessibleName(tr("Close"));
    QToolButton::changeEvent(event);
}

void setStyleProperty(QWidget& widget, const char* name, const QVariant& value) {
    if (widget.property(name) == value) return;
    widget.setProperty(name, value);
    widget.style()->unpolish(&widget);
    widget.style()->polish(&widget);
    widget.update();
}

}  // namespace zab
