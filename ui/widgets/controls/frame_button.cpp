// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/frame_button.h"

#include <QAction>
#include <QEvent>
#include <QStyle>

namespace zab {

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

QSize FrameButton::sizeHint() const {
    ensurePolished();
    const int em = fontInfo().pixelSize(), height = em * 12 / 5;
    if (m_closes) return {height, height};
    const int text = fontMetrics().size(Qt::TextShowMnemonic, this->text()).width();
    return {std::max(text + 2 * em, qRound(m_ems * em)), height};
}

QSize FrameButton::minimumSizeHint() const {
    return m_closes || m_ems > 0 ? sizeHint() : sizeHint() - QSize(fontInfo().pixelSize(), 0);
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
