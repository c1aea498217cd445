// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/home/home_card.h"

#include "ui/drawing/theme/icons.h"
#include "ui/widgets/controls/appearance.h"

#include <QPainter>

namespace zab {

HomeCard::HomeCard(const Appearance& appearance) : m_appearance(appearance) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
}

void HomeCard::setTexts(const QString& title, const QString& line) {
    setText(title);
    setAccessibleDescription(line);
    update();
}

void HomeCard::setPicture(const QString& icon, Ink ink) {
    m_icon = icon;
    m_ink = ink;
}

QSize HomeCard::minimumSizeHint() const {
    return fontInfo().pixelSize() * (m_icon.isEmpty() ? QSize(16, m_isPrimary ? 6 : 4) : QSize(8, 10));
}

void HomeCard::paintEvent(QPaintEvent*) {
    const Theme& theme = m_appearance.theme();
    const int em = fontInfo().pixelSize();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(theme.color(underMouse() ? Ink::Text : Ink::Border));
    painter.setBrush(theme.color(m_isPrimary ? Ink::Text : Ink::Surface));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 12, 12);

    QRect words = rect().adjusted(em * 8 / 5, 0, -em, 0);
    if (!m_icon.isEmpty()) {
        words = QRect(em * 9 / 10, height() - em * 21 / 4, width() - em * 3 / 2, em * 21 / 4);
        const QRectF picture(em * 0.6, em * 0.6, width() - em * 1.2, words.top() - em * 0.6);
        QColor tint = theme.color(m_ink);
        tint.setAlpha(42);
        painter.setPen(Qt::NoPen);
        painter.setBrush(tint);
        painter.drawRoundedRect(picture, 8, 8);
        const double side = std::min(picture.width(), picture.height()) / 2;
        painter.drawPixmap(picture.center() - QPointF(side, side) / 2,
                           iconPixmap(m_icon, theme.color(m_ink), side, devicePixelRatioF()));
    }
    const auto write = [&](const QString& line, FontRole role, int pixels, Ink ink, const QRect& box,
                           Qt::Alignment edge) {
        QFont font = theme.font(role);
        font.setPixelSize(pixels);
        painter.setFont(font);
        painter.setPen(theme.color(m_isPrimary ? Ink::Surface : ink));
        painter.drawText(box, static_cast<int>(edge) | Qt::TextWordWrap, line);
    };
    const int split = m_icon.isEmpty() ? words.center().y() : words.bottom() - em * 7 / 3;
    const int ofPlainTitle = m_isPrimary ? em * 8 / 5 : em * 6 / 5;
    write(text(), FontRole::Title, m_icon.isEmpty() ? ofPlainTitle : em * 11 / 10, Ink::Text,
          QRect(words.topLeft(), QPoint(words.right(), split)), Qt::AlignBottom);
    write(accessibleDescription(), FontRole::Body, em, Ink::TextSoft,
          QRect(QPoint(words.left(), split + em / 4), words.bottomRight()), Qt::AlignTop);
}

}  // namespace zab
