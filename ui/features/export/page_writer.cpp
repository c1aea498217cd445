// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/page_writer.h"

#include "ui/drawing/scene/shape_builder.h"
#include "ui/drawing/scene/text_fit.h"

#include <climits>
#include <cmath>

namespace zab {

PageWriter::PageWriter(const Look& look, const QPageSize& paper)
    : m_look{.kind = look.kind, .showsEverything = look.showsEverything},
      m_page(paper.size(QPageSize::Point).scaled(kWidth + 2 * kMargin, 0, Qt::KeepAspectRatioByExpanding)) {}

// Texts of all sizes begin at the left edge of the pictures.
Picture PageWriter::lineOf(const QString& words, FontRole role, Ink ink, int pixels) const {
    Picture line{{kWidth + 1, std::round(pixels * 1.35)}, m_look.theme.color(Ink::Surface)};
    ShapeBuilder(m_look.theme, 1)
        .labelAt(line.groups.emplace_back(), QRectF(QPointF(), line.size), words,
                 {role, m_look.theme.color(ink), line.ground}, pixels);
    return line;
}

void PageWriter::addText(const QString& words, FontRole role, Ink ink, int pixels) {
    constexpr int kLinesKeptTogether = 12;
    if (words.isEmpty()) return;
    const QStringList lines = wrapText(role, pixels, words.simplified(), kWidth, INT_MAX).lines;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (i >= kLinesKeptTogether) endBlock();
        m_block.addBelow(lineOf(lines[i], role, ink, pixels));
    }
    m_block.size.rheight() += pixels / 2.0;
}

void PageWriter::addOptions(const std::vector<std::string>& options, std::optional<std::size_t> right) {
    for (std::size_t i = 0; i < options.size(); ++i)
        addText((i == right ? QStringLiteral("☒ ") : QStringLiteral("☐ ")) + QString::fromStdString(options[i]),
                i == right ? FontRole::Strong : FontRole::Body, Ink::Text, kBodyPixels);
}

void PageWriter::endBlock() {
    if (m_pages.empty() || (m_block.size.height() > 0 && m_top + m_block.size.height() > m_page.height() - kMargin)) {
        m_pages.push_back({m_page, m_look.theme.color(Ink::Surface)});
        m_top = kMargin;
    }
    if (m_block.size.height() > 0) m_pages.back().add(m_block, {kMargin, m_top});
    m_top += std::exchange(m_block, {{0, 0}, {}}).size.height();
}

void PageWriter::addPicture(const Batch& still, int height) {
    m_look.size = {kWidth, height};
    Picture view = stagePicture(still, m_look);
    ShapeBuilder(m_look.theme, 1)
        .rect(view.groups.emplace_back(), QRectF(QPointF(), view.size), 8, {}, m_look.theme.color(Ink::Line));
    m_block.addBelow(view);
    m_block.size.rheight() += kGap / 2.0;
}

std::vector<Picture> PageWriter::takePages(const QString& title) {
    endBlock();
    for (std::size_t i = 0; i < m_pages.size(); ++i) {
        const QString place = QStringLiteral("%1 / %2").arg(i + 1).arg(m_pages.size());
        m_pages[i].add(lineOf(place, FontRole::Body, Ink::TextSoft, kSmallPixels),
                       {kMargin, m_page.height() - kMargin});
    }
    m_pages.front().title = title;
    return std::exchange(m_pages, {});
}

}  // namespace zab
