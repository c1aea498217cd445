// SPDX-License-Identifier: GPL-3.0-or-later
// Text as a part of a picture.
#pragma once

#include "ui/drawing/scene/shape_builder.h"
#include "ui/drawing/scene/text_fit.h"
#include "ui/features/export/still_pictures.h"

#include <cmath>

namespace zab {

/// Lines of text on a strip of that width.
class WordBand {
public:
    WordBand(const Look& look, double width) : WordBand(look, width, std::max(qRound(width / 48), 13)) {}
    WordBand(const Look& look, double width, int pixels)
        : m_theme(look.theme),
          m_pixels(pixels),
          m_picture{{width, m_pixels / 2.0}, look.theme.color(Ink::Surface), {ShapeGroup()}} {}

    void write(const QString& text, FontRole role, Ink ink, int mostLines) {
        const double room = m_picture.size.width() - 2 * m_pixels;
        for (const QString& line :
             text.isEmpty() ? QStringList() : wrapText(role, m_pixels, text.simplified(), room, mostLines).lines) {
            const QRectF box(m_pixels, m_picture.size.height(), room + 1, pitch());
            ShapeBuilder(m_theme, 1)
                .labelAt(m_picture.groups.front(), box, line, {role, m_theme.color(ink), m_picture.ground}, m_pixels);
            m_picture.size.rheight() += pitch();
        }
    }

    Picture take(int leastLines) {
        m_picture.size.setHeight(
            std::ceil(std::max(m_picture.size.height(), m_pixels / 2.0 + leastLines * pitch()) + m_pixels / 2.0));
        return std::move(m_picture);
    }

private:
    double pitch() const { return std::round(m_pixels * 1.35); }

    const Theme& m_theme;
    int m_pixels;
    Picture m_picture;
};

}  // namespace zab
