// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/home/home_card.h"

#include "ui/drawing/theme/icons.h"
#include "ui/widgets/controls/appearance.h"

#include <QLayout>
#include <QPainter>
#include <QResizeEvent>

namespace zab {

HomeCard::HomeCard(const Appearance& appearance) : m_appearance(appearance) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
}

void HomeCard::setTexts(const QString& title, const QString& line) {
    if (title == text() && line == accessibleDescription()) return;
    setText(title);
    setAccessibleDescription(line);
    updateGeometry();
    update();
}

void HomeCard::setPicture(const QString& icon, Ink ink) {
    m_icon = icon;
    m_ink = ink;
}

HomeCard::Words HomeCard::words() const {
    const int em = fontInfo().pixelSize();
    const bool hasPicture = !m_icon.isEmpty();
    const int left = hasPicture ? em * 9 / 10 : em * 8 / 5, room = width() - left - (hasPicture ? em * 3 / 5 : em);
    const auto block = [&](const QString& text, FontRole role, int pixels) {
        QFont font = m_appearance.theme().font(role);
        font.setPixelSize(std::max(1, pixels));
        const int height = QFontMetrics(font).boundingRect(0, 0, room, 0, Qt::TextWordWrap, text).height();
        return TextBlock{font, QRect(left, 0, room, height)};
    };
    const int ofPlainTitle = m_isPrimary ? em * 8 / 5 : em * 6 / 5;
    Words all{block(text(), FontRole::Title, hasPicture ? em * 11 / 10 : ofPlainTitle),
              block(accessibleDescription(), FontRole::Body, em)};
    const int needed = all.title.box.height() + em / 4 + all.line.box.height();
    // A line that would reach the button in the corner begins below it.
    if (const auto* button = findChild<QAbstractButton*>(); button && !button->isHidden()) {
        const QMargins margins = layout()->contentsMargins();
        const QSize corner = button->sizeHint() + QSize(margins.right(), margins.top());
        const QRect line =
            QFontMetrics(all.line.font).boundingRect(all.line.box, Qt::TextWordWrap, accessibleDescription());
        if (line.right() >= width() - corner.width()) all.leastTop = corner.height() - all.title.box.height() - em / 4;
    }
    const int centered = std::max(all.leastTop, (height() - needed) / 2);
    all.title.box.moveTop(hasPicture ? height() - needed - em * 7 / 8 : centered);
    all.line.box.moveTop(all.title.box.bottom() + 1 + em / 4);
    return all;
}

// The height follows the current width, because Qt ignores heightForWidth() of a card that holds a button.
QSize HomeCard::minimumSizeHint() const {
    const int em = fontInfo().pixelSize();
    const Words all = words();
    const int margins = m_icon.isEmpty() ? std::max(em, all.leastTop + em / 2) : 5 * em;
    const int needed = (all.title.box | all.line.box).height() + margins;
    return (em * (m_icon.isEmpty() ? QSize(16, m_isPrimary ? 6 : 4) : QSize(8, 10))).expandedTo({0, needed});
}

void HomeCard::resizeEvent(QResizeEvent* event) {
    if (event->size().width() != event->oldSize().width()) updateGeometry();
}

void HomeCard::paintEvent(QPaintEvent*) {
    const Theme& theme = m_appearance.theme();
    const int em = fontInfo().pixelSize();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(theme.color(underMouse() ? Ink::Text : Ink::Border));
    painter.setBrush(theme.color(m_isPrimary ? Ink::Text : Ink::Surface));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 12, 12);

    const auto [title, line, leastTop] = words();
    if (!m_icon.isEmpty()) {
        const int wordsTop = std::min(height() - em * 21 / 4, title.box.top() - em / 5);
        const QRectF picture(em * 0.6, em * 0.6, width() - em * 1.2, wordsTop - em * 0.6);
        QColor tint = theme.color(m_ink);
        tint.setAlpha(42);
        painter.setPen(Qt::NoPen);
        painter.setBrush(tint);
        painter.drawRoundedRect(picture, 8, 8);
        const double side = std::min(picture.width(), picture.height()) / 2;
        painter.drawPixmap(picture.center() - QPointF(side, side) / 2,
                           iconPixmap(m_icon, theme.color(m_ink), side, devicePixelRatioF()));
    }
    const auto write = [&](const QString& text, const TextBlock& block, Ink ink) {
        painter.setFont(block.font);
        painter.setPen(theme.color(m_isPrimary ? Ink::Surface : ink));
        painter.drawText(block.box, Qt::TextWordWrap, text);
    };
    write(text(), title, Ink::Text);
    write(accessibleDescription(), line, Ink::TextSoft);
}

}  // namespace zab
