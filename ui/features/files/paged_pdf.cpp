// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/files/paged_pdf.h"

#include "ui/drawing/paint/picture.h"
#include "ui/drawing/theme/fonts.h"
#include "ui/drawing/theme/markdown_style.h"
#include "ui/drawing/theme/theme.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QFontMetrics>
#include <QPainter>
#include <QPdfWriter>
#include <QTextBlock>
#include <QTextDocument>
#include <QTextFrame>

#include <cmath>
#include <functional>

namespace zab {
namespace {

using FillDocument = std::function<void(QTextDocument&)>;

/// QTextDocument does not know "break-inside: avoid". A table of more than half a page may be split, or much paper
/// would stay empty.
void keepTablesWhole(QTextDocument& document) {
    const qreal page = document.pageSize().height();
    for (QTextFrame* table : document.rootFrame()->childFrames()) {
        const QRectF box = document.documentLayout()->frameBoundingRect(table);
        if (std::floor(box.top() / page) == std::floor(box.bottom() / page) || box.height() > page / 2) continue;
        QTextFrameFormat format = table->frameFormat();
        format.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
        table->setFrameFormat(format);
    }
}

/// Returns how much of the last page is used, from 0 to 1. A single page counts as full.
qreal layOutPages(QTextDocument& document, const FillDocument& fill, QSizeF page) {
    fill(document);
    document.setPageSize(page);
    keepTablesWhole(document);
    const int pages = document.pageCount();
    const qreal bottom = document.documentLayout()->blockBoundingRect(document.lastBlock()).bottom();
    return pages == 1 ? 1 : bottom / page.height() - (pages - 1);
}

/// Lays the text out a little smaller or larger if its last page would be nearly empty. Returns that scale.
qreal fitToPages(QTextDocument& document, const FillDocument& fill, QSizeF page) {
    constexpr qreal kEnough = 1.0 / 3;
    qreal best = 1, fullest = 0;
    for (const qreal scale : {1.0, 0.95, 0.9, 0.85, 1.05, 1.1, 1.15, 1.2}) {
        const qreal used = layOutPages(document, fill, page / scale);
        if (used >= kEnough) return scale;
        if (used > fullest) best = scale, fullest = used;
    }
    layOutPages(document, fill, page / best);
    return best;
}

QByteArray pagedPdf(const FillDocument& fill, const QString& title) {
    constexpr int kDotsPerInch = 300, kFooter = kDotsPerInch / 3;
    QBuffer bytes;
    bytes.open(QIODevice::WriteOnly);
    QPdfWriter pdf(&bytes);
    const QPageSize paper(usualPaper());
    // Letter is shorter than A4, and the corrections must still fit on one page.
    const qreal topMm = paper.id() == QPageSize::Letter ? 10 : 15;
    pdf.setPageLayout(QPageLayout(paper, QPageLayout::Portrait, QMarginsF(18, topMm, 18, 10), QPageLayout::Millimeter));
    pdf.setResolution(kDotsPerInch);
    pdf.setTitle(title);
    pdf.setCreator(QStringLiteral("ZabLab"));

    const QRectF page(0, 0, pdf.width(), pdf.height() - kFooter), footer(0, page.height(), page.width(), kFooter);
    QTextDocument document;
    document.documentLayout()->setPaintDevice(&pdf);
    QFont base = fontWith(Typeface::Sans);
    base.setPointSize(8);  // Qt sizes h1 and h2 as 2 and 1.5 times this, whatever the style sheet says
    base.setStyleStrategy(QFont::PreferNoShaping);  // Shaped signs cannot be copied from a PDF.
    document.setDefaultFont(base);
    document.setDocumentMargin(0);
    const qreal scale = fitToPages(document, fill, page.size());

    QPainter painter(&pdf);
    painter.setFont(base);
    for (int i = 0; i < document.pageCount(); ++i) {
        if (i > 0) pdf.newPage();
        QAbstractTextDocumentLayout::PaintContext context;
        context.clip = {QPointF(0, i * document.pageSize().height()), document.pageSize()};
        context.palette.setColor(QPalette::Text, Qt::black);  // not that of a dark theme
        painter.save();
        painter.scale(scale, scale);
        painter.translate(0, -context.clip.top());
        painter.setClipRect(context.clip.adjusted(-4, 0, 4, 0));
        document.documentLayout()->draw(&painter, context);
        painter.restore();
        painter.drawText(footer, Qt::AlignLeft | Qt::AlignBottom,
                         painter.fontMetrics().elidedText(title.simplified(), Qt::ElideRight, pdf.width() * 9 / 10));
        painter.drawText(footer, Qt::AlignRight | Qt::AlignBottom,
                         QStringLiteral("%1 / %2").arg(i + 1).arg(document.pageCount()));
    }
    painter.end();
    return bytes.data();
}

/// A link without an address leads nowhere from a PDF, so it becomes text that can be copied.
void unlinkFragments(QTextDocument& document) {
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        for (QTextLayout::FormatRange range : block.textFormats()) {
            if (!range.format.anchorHref().startsWith(u'#')) continue;
            for (const auto property :
                 {QTextFormat::IsAnchor, QTextFormat::AnchorHref, QTextFormat::TextUnderlineStyle})
                range.format.clearProperty(property);
            QTextCursor link(block);
            link.setPosition(block.position() + range.start);
            link.setPosition(link.position() + range.length, QTextCursor::KeepAnchor);
            link.setCharFormat(range.format);
        }
    }
}

}  // namespace

QByteArray pagedPdfOfHtml(const QString& html, const QString& title) {
    return pagedPdf([&html](QTextDocument& document) { document.setHtml(html); }, title);
}

QByteArray pagedPdfOfMarkdown(const QString& markdown, const QString& title) {
    const auto fill = [&markdown](QTextDocument& document) {
        constexpr int kBodyPoints = 9;
        QFont font = document.defaultFont();
        font.setPointSize(kBodyPoints);
        document.setDefaultFont(font);
        document.setMarkdown(markdown);
        styleMarkdown(document, Theme::light());
        QTextBlockFormat compact;  // Paper needs less leading than a screen.
        compact.setLineHeight(100, QTextBlockFormat::ProportionalHeight);
        compact.setBottomMargin(2);
        QTextCursor all(&document);
        all.select(QTextCursor::Document);
        all.mergeBlockFormat(compact);
        document.setIndentWidth(18);
        QTextBlockFormat heading;
        heading.setTopMargin(10);
        for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
            if (block.blockFormat().headingLevel() > 1) QTextCursor(block).mergeBlockFormat(heading);
        unlinkFragments(document);
    };
    return pagedPdf(fill, title);
}

}  // namespace zab
