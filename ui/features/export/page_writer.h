// SPDX-License-Identifier: GPL-3.0-or-later
// Lays texts and pictures out on pages of paper, and keeps together what belongs together.
#pragma once

#include "ui/features/export/still_pictures.h"

namespace zab {

class PageWriter {
public:
    // Two pictures with their texts fit on a page of either paper, and the body is printed at about 10 points.
    static constexpr int kWidth = 1100, kPictureHeight = 520, kMargin = 75, kGap = 22;
    static constexpr int kTitlePixels = 32, kHeadingPixels = 24, kBodyPixels = 21, kSmallPixels = 17;

    /// Paper is white, so the look's theme and size are ignored.
    PageWriter(const Look& look, const QPageSize& paper);

    /// A long text may continue on the next page.
    void addText(const QString& words, FontRole role, Ink ink, int pixels);
    /// Each option gets a line and a box. The box of the right one is marked.
    void addOptions(const std::vector<std::string>& options, std::optional<std::size_t> right);
    void addPicture(const Batch& still, int height = kPictureHeight);
    void addRoomToWrite() { m_block.size.rheight() += 4 * kBodyPixels; }
    void addGap(double height) { m_top += height; }
    /// What has been added since the last call stays together on one page.
    void endBlock();
    double blockHeight() const { return m_block.size.height(); }
    double pageHeight() const { return m_page.height(); }
    bool hasPages() const { return !m_pages.empty(); }
    /// Returns the numbered pages, of which there is at least one.
    std::vector<Picture> takePages(const QString& title);

private:
    Picture lineOf(const QString& words, FontRole role, Ink ink, int pixels) const;

    Look m_look;
    QSizeF m_page;
    Picture m_block{{0, 0}, {}};
    double m_top = 0;
    std::vector<Picture> m_pages;
};

}  // namespace zab
