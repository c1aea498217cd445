// SPDX-License-Identifier: GPL-3.0-or-later
// A side drawer with a name, a close button, and a page of text with links.
#pragma once

#include "ui/widgets/controls/card.h"

class QHBoxLayout;
class QLabel;
class QPushButton;
class QTextBrowser;

namespace zab {

class TextDrawer : public Card {
    Q_OBJECT
public:
    TextDrawer();

signals:
    void closeWanted();
    void linkClicked(const QUrl& link);

protected:
    /// How far a button reaches beyond its paragraph. The page leaves room for that.
    static constexpr QMargins kButtonPadding{12, 7, 12, 7};

    /// Inserts the widget between the drawer's name and its close button.
    void addToHead(QWidget* widget, int stretch = 0);
    void setName(const QString& name);
    /// Pass `keepsPlace` to keep the scroll position when the page is about the same subject as before.
    void setPage(const QString& html, int textPixels, bool keepsPlace);
    /// Lays real buttons over the page's paragraphs with the anchors "button0", "button1" and so on. A click on one is
    /// reported as the link "button:0".
    void setButtons(const QStringList& labels);
    /// Scrolls as little as it must to show the paragraphs from one anchor to the other, or as many as fit.
    void reveal(const QString& firstAnchor, const QString& lastAnchor);
    [[nodiscard]] QTextBrowser& page() const { return *m_page; }

private:
    void placeButtons();

    QHBoxLayout* m_head;
    QLabel* m_name;
    QTextBrowser* m_page;
    QList<QPushButton*> m_buttons;
    QString m_html;
};

}  // namespace zab
