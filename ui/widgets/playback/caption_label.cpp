// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/playback/caption_label.h"

#include "ui/drawing/scene/quantities.h"
#include "ui/words/text/markup.h"

#include <QMouseEvent>
#include <QPainter>

namespace zab {
namespace {

QString typesetCaption(const QString& caption) {
    constexpr qsizetype kLongestShown = 600;
    constexpr QChar kWordJoiner(0x2060);  // keeps a path with its slash
    QString shown = withUnbrokenQuantities(caption.left(kLongestShown));
    return shown.replace(QLatin1String(" /"), QStringLiteral(" /") + kWordJoiner);
}

int wrappedHeight(const QString& text, const QFont& font, int width) {
    return QFontMetrics(font).boundingRect(QRect(0, 0, std::max(200, width), 10000), Qt::TextWordWrap, text).height();
}

}  // namespace

CaptionLabel::CaptionLabel() {
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    setMouseTracking(true);
}

int CaptionLabel::heightOf(const QString& caption, const QFont& font, int width) {
    return caption.isEmpty() ? 0 : wrappedHeight(typesetCaption(caption), font, width);
}

void CaptionLabel::setCaption(const QString& caption, const Fit& fit) {
    if (caption == m_whole && fit == m_fit) return;
    m_whole = caption;
    m_fit = fit;
    fitText();
}

void CaptionLabel::fitText() {
    QString shown = typesetCaption(m_whole);
    QFont fitted = m_fit.font;
    const auto overflows = [&] {
        return wrappedHeight(shown, fitted, contentsRect().width()) > contentsRect().height();
    };
    while (fitted.pixelSize() > m_fit.leastPixels && overflows()) fitted.setPixelSize(fitted.pixelSize() - 1);
    setToolTip(overflows() ? m_whole : QString());
    while (shown.size() > 10 && overflows()) shown = cutShort(shown, shown.size() * 19 / 20);
    m_pixels = fitted.pixelSize();
    setFont(fitted);
    showText(shown);
}

void CaptionLabel::resizeEvent(QResizeEvent*) { fitText(); }

void CaptionLabel::changeEvent(QEvent* event) {
    QLabel::changeEvent(event);
    // When Qt applies the style sheet again, it puts back the font that the label had the time before.
    if (event->type() == QEvent::FontChange && m_pixels > 0 && font().pixelSize() != m_pixels) fitText();
}

void CaptionLabel::showText(const QString& shown) {
    std::vector<TermUse> terms = m_fit.marksTerms ? termsToMarkIn(shown) : std::vector<TermUse>();
    if (shown == text() && terms.size() == m_terms.size()) return;
    choose(nullptr);
    m_terms = std::move(terms);
    setText(shown);
    setFocusPolicy(m_terms.empty() ? Qt::NoFocus : Qt::TabFocus);
    update();
}

QPointF CaptionLabel::layOut(QTextLayout& layout) const {
    layout.setText(QString(text()).replace(u'\n', QChar::LineSeparator));
    layout.setFont(font());
    double height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(contentsRect().width());
        // Unicode allows a break after a slash, but /job should stay in one piece.
        const int end = line.textStart() + line.textLength();
        if (line.textLength() > 1 && end < text().size() && text().at(end - 1) == u'/')
            line.setNumColumns(line.textLength() - 1, contentsRect().width());
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    return {static_cast<double>(contentsRect().left()), std::round(QRectF(contentsRect()).center().y() - height / 2)};
}

QRectF CaptionLabel::placeOf(const TermUse& use) const {
    QTextLayout layout;
    const QPointF origin = layOut(layout);
    const QTextLine line = layout.lineForTextPosition(static_cast<int>(use.start));
    const double left = line.cursorToX(static_cast<int>(use.start));
    const double right = line.cursorToX(static_cast<int>(use.start + use.length));
    return QRectF(left, line.y(), right - left, line.height()).translated(origin);
}

const TermUse* CaptionLabel::termAt(QPointF point) const {
    constexpr double kForFinger = 5;
    for (const TermUse& use : m_terms)
        if (placeOf(use).adjusted(-kForFinger, -kForFinger, kForFinger, kForFinger).contains(point)) return &use;
    return nullptr;
}

void CaptionLabel::choose(const TermUse* use) {
    m_isPinned = false;
    if (std::exchange(m_chosen, use) == use) return;
    update();
    emit termChosen(use ? use->term : nullptr);
}

void CaptionLabel::paintEvent(QPaintEvent* event) {
    if (m_terms.empty() && !text().contains(u'/')) return QLabel::paintEvent(event);
    QTextLayout layout;
    const QPointF origin = layOut(layout);
    QList<QTextLayout::FormatRange> marks;
    for (const TermUse& use : m_terms) {
        QTextCharFormat format;
        format.setForeground(palette().link());
        format.setUnderlineStyle(&use == m_chosen ? QTextCharFormat::SingleUnderline : QTextCharFormat::DotLine);
        marks.append({static_cast<int>(use.start), static_cast<int>(use.length), format});
    }
    QPainter painter(this);
    painter.setPen(palette().color(foregroundRole()));
    layout.draw(&painter, origin, marks);
}

void CaptionLabel::mouseMoveEvent(QMouseEvent* event) {
    const TermUse* use = termAt(event->position());
    setCursor(use ? Qt::WhatsThisCursor : Qt::ArrowCursor);
    if (use ? use != m_chosen : !m_isPinned) choose(use);
}

void CaptionLabel::mousePressEvent(QMouseEvent* event) {
    choose(nullptr);  // so that a meaning which the user has closed comes again
    choose(termAt(event->position()));
    m_isPinned = m_chosen != nullptr;
}

void CaptionLabel::leaveEvent(QEvent*) {
    if (!m_isPinned && !hasFocus()) choose(nullptr);
}

void CaptionLabel::focusInEvent(QFocusEvent* event) {
    if (!m_terms.empty()) choose(event->reason() == Qt::BacktabFocusReason ? &m_terms.back() : &m_terms.front());
}

void CaptionLabel::focusOutEvent(QFocusEvent*) { choose(nullptr); }

bool CaptionLabel::focusNextPrevChild(bool next) {
    if (!m_chosen || m_chosen == (next ? &m_terms.back() : &m_terms.front())) return QLabel::focusNextPrevChild(next);
    choose(next ? std::next(m_chosen) : std::prev(m_chosen));
    return true;
}

}  // namespace zab
