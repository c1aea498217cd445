// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/option_tile.h"

#include "ui/course/poll.h"
#include "ui/widgets/controls/appearance.h"

#include <QPainter>
#include <QSpinBox>
#include <QToolButton>

namespace zab {
namespace {

QString choiceWords(const OptionTile::Face& face) { return face.chosen == 1 ? OptionTile::tr("your first choice") : OptionTile::tr("your second choice"); }

int tilePadding(const OptionTile::Measures& m) { return m.letters / 3; }
int tileKeySize(const OptionTile::Measures& m) { return m.letters * 7 / 5; }
int tileIndent(const OptionTile::Measures& m) { return tileKeySize(m) + tilePadding(m) * 5 / 2; }
int tileFootHeight(const OptionTile::Measures& m) { return m.smallLetters * 5 / 4 + 6; }

}  // namespace

OptionTile::OptionTile(const Appearance& appearance, int number) : hands(new QSpinBox(this)), tryIt(new QToolButton(this)), m_appearance(appearance), m_number(number) {
    setObjectName(QStringLiteral("option%1").arg(number));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setAttribute(Qt::WA_Hover);
    hands->setRange(0, Poll::kMostHands);
    hands->setButtonSymbols(QAbstractSpinBox::NoButtons);
    hands->setAlignment(Qt::AlignCenter);
    hands->hide();
    tryIt->setProperty("plain", true);
    tryIt->hide();
}

void OptionTile::setFace(const Face& face) {
    using enum Face::Verdict;
    m_face = face;
    QStringList state;
    if (face.verdict != None) state << (face.verdict == Right ? tr("right") : tr("wrong")) << face.belief;
    if (face.total > 0) state << (face.verdict == None ? tr("Votes: %1").arg(face.votes) : tr("%1 of %2").arg(face.votes).arg(face.total));
    if (face.chosen) state << choiceWords(face);
    state.removeAll(QString());
    setAccessibleName(tr("%1. %2").arg(m_number).arg(face.text));
    setAccessibleDescription(state.join(QStringLiteral("; ")));
    hands->setAccessibleName(tr("Hands for %1").arg(accessibleName()));
    tryIt->setText(tr("Try it"));
    tryIt->setToolTip(tr("Opens a future in which this answer is right"));
    tryIt->setVisible(face.canBeTried);
    placeParts();
    update();
}

QFont OptionTile::letters(int pixels, bool strong) const {
    QFont font = m_appearance.theme().font(strong ? FontRole::Strong : FontRole::Body);
    font.setPixelSize(pixels);
    return font;
}

void OptionTile::makeRoom(Measures& m, const QString& text, const QString& belief, int width) const {
    constexpr int kMostLines = 6;  // what ships needs at most four, in the narrowest tile
    const auto heightOf = [](const QFont& font, const QString& words, int room) {
        const QFontMetrics metrics(font);
        return std::min(kMostLines * metrics.lineSpacing(), metrics.boundingRect(QRect(0, 0, std::max(room, 40), 10000), Qt::TextWordWrap, words).height());
    };
    m.textHeight = std::max({m.textHeight, tileKeySize(m), heightOf(letters(m.letters, true), text, width - tileIndent(m) - tilePadding(m))});
    if (!belief.isEmpty()) m.beliefHeight = std::max(m.beliefHeight, heightOf(letters(m.smallLetters, false), belief, width - 3 * tilePadding(m)));
}

void OptionTile::setMeasures(const Measures& m) {
    if (m == m_measures) return;
    m_measures = m;
    setFixedHeight(2 * tilePadding(m) + m.textHeight + m.beliefHeight + tileFootHeight(m) + 2);
    const QString sheet = QStringLiteral("font-size: %1px; padding: 0 %2px;").arg(m.smallLetters).arg(tilePadding(m));
    hands->setStyleSheet(sheet);
    tryIt->setStyleSheet(sheet);
    placeParts();
    update();
}

QRect OptionTile::textBox() const { return {tileIndent(m_measures), tilePadding(m_measures), width() - tileIndent(m_measures) - tilePadding(m_measures), m_measures.textHeight}; }

QRect OptionTile::footBox() const {
    const int pad = tilePadding(m_measures), high = tileFootHeight(m_measures);
    return {pad * 3 / 2, height() - pad - high, width() - pad * 5 / 2, high};
}

void OptionTile::placeParts() {
    const QRect foot = footBox();
    hands->setGeometry(textBox().left(), foot.top(), m_measures.smallLetters * 4, foot.height());
    const int wide = QFontMetrics(letters(m_measures.smallLetters, false)).horizontalAdvance(tryIt->text()) + m_measures.smallLetters * 3 / 2;
    tryIt->setGeometry(foot.right() - wide, foot.top(), wide, foot.height());
}

void OptionTile::resizeEvent(QResizeEvent*) { placeParts(); }

void OptionTile::paintEvent(QPaintEvent*) {
    const Theme& theme = m_appearance.theme();
    const bool right = m_face.verdict == Face::Verdict::Right;
    const int pad = tilePadding(m_measures);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Ink edge = m_face.chosen || (underMouse() && m_face.verdict == Face::Verdict::None) ? Ink::Text : Ink::LineStrong;  // the accent is the focus's
    const double stroke = right || m_face.chosen ? std::max(2.0, m_measures.letters / 8.0) : 1;
    painter.setPen(QPen(theme.color(right ? Ink::Leading : edge), stroke));
    painter.setBrush(theme.color(right ? Ink::Surface : Ink::Raised));
    painter.drawRoundedRect(QRectF(rect()).adjusted(stroke / 2, stroke / 2, -stroke / 2, -stroke / 2), pad + 2, pad + 2);
    paintKey(painter);
    painter.setPen(theme.color(m_face.verdict == Face::Verdict::Wrong ? Ink::TextSoft : Ink::Text));
    painter.setFont(letters(m_measures.letters, true));
    painter.drawText(textBox(), Qt::TextWordWrap | Qt::AlignVCenter, m_face.text);
    painter.setFont(letters(m_measures.smallLetters, false));
    painter.setPen(theme.color(right ? Ink::LeadingText : Ink::DownText));
    painter.drawText(QRect(pad * 3 / 2, textBox().bottom() + 2, width() - 3 * pad, m_measures.beliefHeight), Qt::TextWordWrap, right ? tr("This is right.") : m_face.belief);
    paintVotes(painter);
}

/// The right one has a tick for its number.
void OptionTile::paintKey(QPainter& painter) const {
    const Theme& theme = m_appearance.theme();
    const bool right = m_face.verdict == Face::Verdict::Right;
    const double size = tileKeySize(m_measures);
    const QRectF key(tilePadding(m_measures) * 1.5, textBox().top() + (textBox().height() - size) / 2, size, size);
    painter.setPen(theme.color(right ? Ink::Leading : Ink::LineStrong));
    painter.setBrush(theme.color(right ? Ink::Leading : Ink::Surface));
    painter.drawRoundedRect(key, size / 6, size / 6);
    painter.setPen(QPen(theme.color(right ? Ink::OnLeading : Ink::Text), size / 10, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setFont(letters(m_measures.letters, true));
    if (right) painter.drawPolyline(QPolygonF({key.topLeft() + QPointF(0.27, 0.53) * size, key.topLeft() + QPointF(0.44, 0.7) * size, key.topLeft() + QPointF(0.74, 0.32) * size}));
    else painter.drawText(key, Qt::AlignCenter, QString::number(m_number));
}

void OptionTile::paintVotes(QPainter& painter) const {
    const Theme& theme = m_appearance.theme();
    QRect foot = footBox();
    painter.setPen(theme.color(m_face.chosen ? Ink::Accent : Ink::Text));
    painter.setFont(letters(m_measures.smallLetters, true));
    if (m_face.chosen && m_face.verdict == Face::Verdict::Wrong) painter.setPen(theme.color(Ink::DownText));
    if (m_face.chosen) return painter.drawText(foot, Qt::AlignVCenter, (m_face.verdict == Face::Verdict::Wrong ? QStringLiteral("✕ ") : QString()) + choiceWords(m_face));
    if (m_face.verdict == Face::Verdict::None) {  // nobody shall follow the crowd
        foot.setLeft(hands->isHidden() ? textBox().left() : hands->geometry().right() + m_measures.smallLetters / 2);
        if (!hands->isHidden()) painter.drawText(foot, Qt::AlignVCenter, tr("hands"));
        else if (m_face.total > 0) painter.drawText(foot, Qt::AlignVCenter, tr("Votes: %1").arg(m_face.votes));
        return;
    }
    if (m_face.total == 0) return;
    foot.setRight(tryIt->x() - m_measures.smallLetters / 2);  // also where it is hidden: all bars have one scale
    const int number = painter.fontMetrics().horizontalAdvance(tr("%1 of %2").arg(m_face.total).arg(m_face.total)) + m_measures.smallLetters / 2;
    if (number > foot.width()) return painter.drawText(foot, Qt::AlignVCenter | Qt::TextDontClip, QString::number(m_face.votes));
    painter.drawText(foot, Qt::AlignVCenter | Qt::AlignRight, tr("%1 of %2").arg(m_face.votes).arg(m_face.total));
    const double high = m_measures.smallLetters * 0.6;
    QRectF bar(foot.left(), foot.center().y() - high / 2 + 1, foot.width() - number, high);
    if (bar.width() < 2 * high) return;
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.color(Ink::Track));
    painter.drawRoundedRect(bar, high / 4, high / 4);
    bar.setWidth(bar.width() * m_face.votes / m_face.total);
    painter.setBrush(theme.color(m_face.verdict == Face::Verdict::Right ? Ink::Leading : Ink::TextSoft));
    painter.drawRoundedRect(bar, high / 4, high / 4);
}

}  // namespace zab
