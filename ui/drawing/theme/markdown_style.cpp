// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/drawing/theme/markdown_style.h"

#include "ui/drawing/theme/fonts.h"
#include "ui/drawing/theme/theme.h"

#include <QTextBlock>
#include <QTextDocument>
#include <QTextList>
#include <QTextTable>

namespace zab {
namespace {

bool isCodeBlock(const QTextBlock& block) { return block.blockFormat().hasProperty(QTextFormat::BlockCodeLanguage); }

QTextBlockFormat spacingOfBlock(const QTextBlock& block, const Theme& theme) {
    QTextBlockFormat format;
    const int level = block.blockFormat().headingLevel();
    if (level > 1) format.setTopMargin(level == 2 ? 28 : 18);
    format.setBottomMargin(block.textList() && block.next().textList() ? 4 : 9);
    if (isCodeBlock(block)) {
        QColor ground = theme.color(Ink::Text);
        ground.setAlpha(16);
        format.setBackground(ground);
        if (isCodeBlock(block.next())) format.setBottomMargin(0);
    }
    const bool isImage = block.text().startsWith(QChar::ObjectReplacementCharacter);
    if (isCodeBlock(block) || isImage) format.setLineHeight(100, QTextBlockFormat::ProportionalHeight);
    format.setNonBreakableLines(false);
    return format;
}

void styleLinksAndCode(QTextDocument& document, const QTextBlock& block, const Theme& theme) {
    QTextCharFormat link, code;
    link.setForeground(theme.color(Ink::Accent));
    link.setFontUnderline(false);
    code.setFontFamilies(fontWith(Typeface::Mono).families());
    for (auto it = block.begin(); !it.atEnd(); ++it) {
        const QTextFragment part = it.fragment();
        const bool isCode = part.charFormat().fontFixedPitch() || isCodeBlock(block);
        if (!part.charFormat().isAnchor() && !isCode) continue;
        QTextCursor cursor(&document);
        cursor.setPosition(part.position());
        cursor.setPosition(part.position() + part.length(), QTextCursor::KeepAnchor);
        if (part.charFormat().isAnchor()) cursor.mergeCharFormat(link);
        if (isCode) cursor.mergeCharFormat(code);
    }
}

void styleMarkdownTable(QTextTable& table, const Theme& theme) {
    QTextTableFormat format = table.format();
    format.setBorderBrush(theme.color(Ink::Border));
    format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
    format.setBorder(1);
    format.setBorderCollapse(true);
    format.setCellPadding(5);
    format.setCellSpacing(0);
    format.setTopMargin(6);
    format.setBottomMargin(10);
    format.setRightMargin(2);  // for the lines
    table.setFormat(format);
}

}  // namespace

void styleMarkdown(QTextDocument& document, const Theme& theme) {
    QTextBlockFormat airy;
    airy.setLineHeight(125, QTextBlockFormat::ProportionalHeight);
    QTextCursor all(&document);
    all.select(QTextCursor::Document);
    all.mergeBlockFormat(airy);
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        if (QTextCursor cursor(block); !cursor.currentTable()) cursor.mergeBlockFormat(spacingOfBlock(block, theme));
        styleLinksAndCode(document, block, theme);
    }
    for (QTextFrame* frame : document.rootFrame()->childFrames())
        if (auto* table = qobject_cast<QTextTable*>(frame)) styleMarkdownTable(*table, theme);
}

}  // namespace zab
