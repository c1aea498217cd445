// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/classroom/phone_cover.h"

#include "ui/features/phones/qr_code.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace zab {
namespace {

/// Draws `text` as large as `place` allows.
void writeOnPhoneCover(QPainter& painter, const QRect& place, const QString& text, QFont::Weight weight) {
    QFont font = painter.font();
    font.setWeight(weight);
    font.setPixelSize(std::max(1, place.height() * 7 / 10));
    const int wide = QFontMetrics(font).horizontalAdvance(text), room = place.width() * 19 / 20;
    if (wide > room) font.setPixelSize(std::max(1, font.pixelSize() * room / wide));
    painter.setFont(font);
    painter.drawText(place, Qt::AlignCenter, text);
}

}  // namespace

PhoneCover::PhoneCover(QWidget& window, QString url, bool loopback)
    : QWidget(&window), m_url(std::move(url)), m_code(qrCodeOf(m_url)), m_loopback(loopback) {
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAttribute(Qt::WA_NoMousePropagation);
    hide();
    retranslate();
}

void PhoneCover::setCovering(bool on) {
    if (on == !isHidden()) return;
    if (!on) {
        qApp->removeEventFilter(this);
        if (m_focusBefore) m_focusBefore->setFocus();
        hide();
        emit changed();
        return;
    }
    m_focusBefore = window()->focusWidget();
    setGeometry(parentWidget()->rect());
    show();
    raise();
    setFocus();
    // Qt asks the newest filter first, so this one gets a clicker's keys before Keyboard does.
    qApp->installEventFilter(this);
    emit changed();
}

void PhoneCover::setPhones(int phones) {
    m_phones = phones;
    retranslate();
}

QString PhoneCover::heading() const {
    return m_loopback ? tr("This computer only: phones cannot open this address") : tr("Scan to follow along and vote");
}
QString PhoneCover::count() const { return tr("Phones: %1").arg(m_phones); }

void PhoneCover::retranslate() {
    setAccessibleName(tr("QR code for %1").arg(m_url));
    setAccessibleDescription(heading() + '\n' + count());
    update();
    emit changed();
}

bool PhoneCover::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && watched == parentWidget()) setGeometry(parentWidget()->rect());
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress) return false;
    const QWidget* from = watched->isWidgetType() ? static_cast<QWidget*>(watched)->window() : nullptr;
    if (from != window()) return false;
    const auto& key = *static_cast<QKeyEvent*>(event);
    const bool modifier = (key.key() >= Qt::Key_Shift && key.key() <= Qt::Key_ScrollLock);
    if (modifier || (key.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier))) return false;
    if (event->type() == QEvent::KeyPress && !key.isAutoRepeat()) setCovering(false);
    event->accept();
    return true;
}

void PhoneCover::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    QWidget::changeEvent(event);
}

void PhoneCover::paintCode(QPainter& painter, QSize size) const {
    painter.fillRect(QRect({}, size), Qt::white);
    painter.setPen(Qt::black);
    const int line = size.height() / 14, top = line * 5 / 4, bottom = size.height() - line * 5 / 2;
    // Whole pixels for each module, or some would be wider than others.
    const int modules = std::max(1, m_code.width());
    const int side = std::max(1, std::min(size.width(), bottom - top) / modules) * modules;
    painter.drawImage(QRect((size.width() - side) / 2, (top + bottom - side) / 2, side, side), m_code);
    writeOnPhoneCover(painter, QRect(0, top - line, size.width(), line), heading(), QFont::Normal);
    writeOnPhoneCover(painter, QRect(0, bottom, size.width(), line * 5 / 4), m_url, QFont::DemiBold);
    writeOnPhoneCover(painter, QRect(0, bottom + line * 5 / 4, size.width(), line), count(), QFont::Normal);
}

void PhoneCover::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    paintCode(painter, size());
    const int line = height() / 14;
    writeOnPhoneCover(painter, QRect(width() * 2 / 3, height() - line * 3 / 4, width() / 3, line / 2),
                      tr("Press Q to show or hide the QR code"), QFont::Normal);
}

void PhoneCover::mousePressEvent(QMouseEvent*) { setCovering(false); }

}  // namespace zab
