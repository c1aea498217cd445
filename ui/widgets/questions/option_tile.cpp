// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/option_tile.h"

#include "ui/drawing/scene/quantities.h"
#include "ui/features/course/poll.h"
#include "ui/widgets/controls/appearance.h"

#include <QPainter>
#include <QPainterPath>
#include <QSpinBox>

namespace zab {

OptionTile::OptionTile(const Appearance& appearance, int number)
    : m_appearance(appearance), m_number(number), m_hands(new QSpinBox(this)) {
    setObjectName(QStringLiteral("option%1").arg(number));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setAttribute(Qt::WA_Hover);
    m_hands->setRange(0, Poll::kMostHands);
    m_hands->setButtonSymbols(QAbstractSpinBox::NoButtons);
    m_hands->setAlignment(Qt::AlignCenter);
    m_hands->hide();
    connect(&appearance, &Appearance::languageChanged, this, [this] { setFace(m_face); });
}

void OptionTile::setFace(const Face& face) {
    using enum Face::Mark;
    // A finger never leaves the tile that it has tapped, so the next question's option would look chosen.
    if (face.text != m_face.text) setAttribute(Qt::WA_UnderMouse, false);
    m_face = face;
    QStringList state;
    if (face.verdict != None) state << (face.verdict == Right ? tr("correct") : tr("wrong")) << face.belief;
    if (face.total > 0)
        state << (face.verdict == None ? tr("Votes: %1").arg(face.votes)
                                       : tr("%1 of %2").arg(face.votes).arg(face.total));
    if (face.chosen) state << (face.chosen == 1 ? tr("your first choice") : tr("your second choice"));
    state.removeAll(QString());
    setAccessibleName(tr("%1. %2").arg(m_number).arg(face.text));
    setAccessibleDescription(state.join(QStringLiteral("; ")));
    if (m_hasToolTip) setToolTip((QStringList(face.text) + state).join(QLatin1Char('\n')));
    m_hands->setAccessibleName(tr("Hands raised for %1").arg(accessibleName()));
    update();
}

QFont OptionTile::textFont(int pixels) const {
    QFont font = m_appearance.theme().font(FontRole::Strong);
    font.setPixelSize(std::max(1, pixels));
    return font;
}

QRect OptionTile::keyBox() const {
    const int side = height() * 11 / 20;
    return {height() / 6, (height() - side) / 2, side, side};
}

QRect OptionTile::votesBox() const {
    const int wide = m_face.total > 0 || !m_hands->isHidden() ? height() : height() / 8;
    return {width() - wide - 4, height() / 6, wide, height() * 2 / 3};
}

QRect OptionTile::textBox() const {
    return {QPoint(keyBox().right() + height() / 5, 1), QPoint(votesBox().left(), height() - 2)};
}

bool OptionTile::overflows(int pixels) const {
    const QRect room(0, 0, std::max(textBox().width(), 20), 10000);
    const QRect needed =
        QFontMetrics(textFont(pixels)).boundingRect(room, Qt::TextWordWrap, withUnbrokenQuantities(m_face.text));
    return needed.height() > textBox().height() || needed.width() > room.width();
}

int OptionTile::fittingPixels() const {
    constexpr int kLeastPixels = 12;
    int pixels = height() * 2 / 5;
    while (pixels > std::max(kLeastPixels, height() / 4) && overflows(pixels)) --pixels;
    return pixels;
}

void OptionTile::fitTexts(std::span<OptionTile* const> tiles) {
    int pixels = tiles.front()->height();
    for (const OptionTile* tile : tiles)
        if (!tile->isHidden()) pixels = std::min(pixels, tile->fittingPixels());
    for (OptionTile* tile : tiles) {
        tile->m_pixels = pixels;
        tile->m_hands->setGeometry(tile->votesBox());
        tile->update();
    }
}

void OptionTile::resizeEvent(QResizeEvent*) { m_hands->setGeometry(votesBox()); }

void OptionTile::paintEvent(QPaintEvent*) {
    const Theme& theme = m_appearance.theme();
    const bool isRight = m_face.verdict == Face::Mark::Right, isMarked = m_face.chosen || m_face.isDiscussed;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double stroke = isRight || isMarked ? std::max(2.0, height() / 22.0) : 1;
    QPainterPath outline;
    outline.addRoundedRect(QRectF(rect()).adjusted(stroke / 2, stroke / 2, -stroke / 2, -stroke / 2), height() / 5.0,
                           height() / 5.0);
    painter.fillPath(outline, theme.color(Ink::Raised));
    if (m_face.verdict != Face::Mark::None && m_face.total > 0) {  // no bars before, so that nobody follows the crowd
        QColor bar = theme.color(isRight ? Ink::Leading : Ink::TextSoft);
        bar.setAlpha(50);
        painter.setClipRect(QRect(0, 0, width() * m_face.votes / m_face.total, height()));
        painter.fillPath(outline, bar);
        painter.setClipping(false);
    }
    const Ink atRest = m_face.isClosed ? Ink::Border : Ink::LineStrong;
    const Ink edge = isMarked || (underMouse() && !m_face.isClosed) ? Ink::Text : atRest;
    painter.strokePath(outline, QPen(theme.color(isRight ? Ink::Leading : edge), stroke));
    paintKey(painter);
    const bool isSoft = m_face.verdict == Face::Mark::Wrong || (m_face.isClosed && !isRight);
    painter.setPen(theme.color(isSoft && !isMarked ? Ink::TextSoft : Ink::Text));
    painter.setFont(textFont(m_pixels));
    painter.drawText(textBox(), Qt::TextWordWrap | Qt::AlignVCenter, withUnbrokenQuantities(m_face.text));
    if (m_face.total == 0 || !m_hands->isHidden()) return;
    painter.setFont(textFont(height() * 2 / 5));
    painter.drawText(votesBox(), Qt::AlignCenter, QString::number(m_face.votes));
}

// After the answer, the right option has a check mark for its number, and a student's wrong choice has a cross.
void OptionTile::paintKey(QPainter& painter) const {
    const Theme& theme = m_appearance.theme();
    const bool isRight = m_face.verdict == Face::Mark::Right,
               isMistake = m_face.verdict == Face::Mark::Wrong && m_face.chosen;
    const QRectF key = keyBox();
    const auto at = [&key](double x, double y) { return key.topLeft() + QPointF(x, y) * key.width(); };
    const Ink fill = isRight ? Ink::Leading : (isMistake ? Ink::Down : Ink::Surface);
    const Ink ink = isRight ? Ink::OnLeading : (isMistake ? Ink::OnDown : Ink::Text);
    painter.setPen(theme.color(fill == Ink::Surface ? Ink::Border : fill));
    painter.setBrush(theme.color(fill));
    painter.drawRoundedRect(key, key.width() / 5, key.width() / 5);
    painter.setPen(QPen(theme.color(ink), key.width() / 10, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setFont(textFont(keyBox().height() * 3 / 5));
    if (isRight) painter.drawPolyline(QPolygonF({at(0.27, 0.53), at(0.44, 0.7), at(0.74, 0.32)}));
    else if (isMistake) painter.drawLines({QLineF(at(0.3, 0.3), at(0.7, 0.7)), QLineF(at(0.3, 0.7), at(0.7, 0.3))});
    else painter.drawText(key, Qt::AlignCenter, QString::number(m_number));
}

}  // namespace zab
