// SPDX-License-Identifier: GPL-3.0-or-later
// The caption's text. It is plain text, in which a term of the glossary can be underlined and asked about.
#pragma once

#include "ui/words/glossary/glossary.h"

#include <QLabel>
#include <QTextLayout>

namespace zab {

class CaptionLabel : public QLabel {
    Q_OBJECT
public:
    CaptionLabel();

    struct Fit {
        QFont font;  ///< The text gets this font's size if it fits.
        int leastPixels = 1;
        bool marksTerms = false;
        bool operator==(const Fit&) const = default;
    };
    /// Shows the text as large as fits. What does not fit at the least size is cut, and is in the tooltip.
    void setCaption(const QString& caption, const Fit& fit);
    /// Returns the height that a caption needs in this font and width.
    static int heightOf(const QString& caption, const QFont& font, int width);
    const std::vector<TermUse>& terms() const { return m_terms; }
    /// Returns the rectangle of the term, or of its first line if it wraps.
    QRectF placeOf(const TermUse& use) const;

signals:
    /// The user points at a term, has tapped it, or has reached it with the keyboard. nullptr: no longer.
    void termChosen(const zab::Term* term);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    void fitText();
    void showText(const QString& shown);
    /// Returns the point at which to draw it.
    QPointF layOut(QTextLayout& layout) const;
    const TermUse* termAt(QPointF point) const;
    void choose(const TermUse* use);

    QString m_whole;
    Fit m_fit;
    int m_pixels = 0;
    std::vector<TermUse> m_terms;
    const TermUse* m_chosen = nullptr;
    bool m_isPinned = false;  ///< A click or a tap keeps the meaning when the pointer moves on.
};

}  // namespace zab
