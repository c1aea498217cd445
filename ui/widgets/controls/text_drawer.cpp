// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/controls/text_drawer.h"

#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/frame_button.h"

#include <QAbstractTextDocumentLayout>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>

namespace zab {
namespace {

QRect paragraphWithAnchor(const QTextDocument& document, const QString& anchor) {
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
        for (const QTextLayout::FormatRange& range : block.textFormats())
            if (range.format.anchorNames().contains(anchor))
                return document.documentLayout()->blockBoundingRect(block).toAlignedRect();
    return {};
}

}  // namespace

TextDrawer::TextDrawer() : m_head(new QHBoxLayout), m_name(new ElidedLabel(Qt::ElideMiddle)), m_page(new QTextBrowser) {
    m_name->setObjectName(QStringLiteral("title"));
    FrameButton* close = FrameButton::closer();
    m_head->addWidget(m_name);
    m_head->addWidget(close);
    constexpr int kRoomForFocusRing = 6;  // The ring is drawn inside the page.
    m_head->setContentsMargins(kRoomForFocusRing, 0, kRoomForFocusRing, 0);
    column()->setContentsMargins(QMargins(16, 8 + kRoomForFocusRing, 8, 8) - kRoomForFocusRing);
    column()->addLayout(m_head);
    column()->addWidget(m_page, 1);
    m_page->setOpenLinks(false);
    m_page->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    m_page->setFrameShape(QFrame::NoFrame);
    m_page->setFocusPolicy(Qt::TabFocus);
    m_page->document()->setDocumentMargin(kRoomForFocusRing);
    connect(close, &QToolButton::clicked, this, &TextDrawer::closeWanted);
    connect(m_page, &QTextBrowser::anchorClicked, this, &TextDrawer::linkClicked);
    connect(m_page->verticalScrollBar(), &QScrollBar::valueChanged, this, &TextDrawer::placeButtons);
    connect(m_page->document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this,
            &TextDrawer::placeButtons, Qt::QueuedConnection);
}

void TextDrawer::addToHead(QWidget* widget, int stretch) { m_head->insertWidget(m_head->count() - 1, widget, stretch); }

void TextDrawer::setName(const QString& name) { m_name->setText(name); }

void TextDrawer::setPage(const QString& html, int textPixels, bool keepsPlace) {
    const QString sheet = QStringLiteral("* { font-size: %1px; } QLabel#title { font-size: %2px; }")
                              .arg(textPixels)
                              .arg(textPixels * 3 / 2);
    if (sheet != styleSheet()) setStyleSheet(sheet);
    if (std::exchange(m_html, html) == html) return;
    const int scrolled = keepsPlace ? m_page->verticalScrollBar()->value() : 0;
    m_page->setHtml(html);
    m_page->verticalScrollBar()->setValue(scrolled);
}

void TextDrawer::setButtons(const QStringList& labels) {
    while (m_buttons.size() < labels.size()) {
        const QUrl link(QStringLiteral("button:%1").arg(m_buttons.size()));
        m_buttons << new QPushButton(m_page->viewport());
        m_buttons.back()->setFocusPolicy(Qt::TabFocus);
        m_buttons.back()->setCursor(Qt::ArrowCursor);
        m_buttons.back()->setStyleSheet(QStringLiteral("font-weight: 600; padding: 0;"));
        connect(m_buttons.back(), &QPushButton::clicked, this, [this, link] { emit linkClicked(link); });
    }
    for (qsizetype i = 0; i < m_buttons.size(); ++i) m_buttons[i]->setText(labels.value(i));
    placeButtons();
}

void TextDrawer::placeButtons() {
    for (qsizetype i = 0; i < m_buttons.size(); ++i) {
        const QRect label = paragraphWithAnchor(*m_page->document(), QStringLiteral("button%1").arg(i));
        m_buttons[i]->setVisible(!label.isNull());
        m_buttons[i]->setGeometry(
            label.marginsAdded(kButtonPadding).translated(0, -m_page->verticalScrollBar()->value()));
    }
}

void TextDrawer::reveal(const QString& firstAnchor, const QString& lastAnchor) {
    const QRect first = paragraphWithAnchor(*m_page->document(), firstAnchor);
    const QRect all = first | paragraphWithAnchor(*m_page->document(), lastAnchor);
    if (first.isNull()) return;
    QScrollBar& bar = *m_page->verticalScrollBar();
    bar.setValue(std::min(all.top(), std::max(bar.value(), all.bottom() - m_page->viewport()->height())));
}

}  // namespace zab
