// SPDX-License-Identifier: GPL-3.0-or-later
// Paints neutral shapes. Knows nothing of servers and packets.
#pragma once

#include "ui/drawing/scene/shapes.h"

#include <QCache>
#include <QGlyphRun>
#include <QHash>
#include <QPainter>
#include <QPixmap>
#include <QRawFont>
#include <QStaticText>

#include <array>
#include <vector>

namespace zab {

class StagePainter {
public:
    void paint(QPainter& painter, const std::vector<ShapeGroup>& groups);
    void paint(QPainter& painter, const ShapeGroup& group);
    void paint(QPainter& painter, const Shape& shape);
    /// The same without any copied picture, for paper.
    void paintAsVectors(QPainter& painter, const Shape& shape);
    /// It is painted once, and from then on copied.
    static bool copies(const Shape& shape);
    /// Forget fonts, texts and icons (the theme, the font or the screen changed).
    void clear();

private:
    void paintRect(QPainter& painter, const Shape& shape);
    bool paintSmall(QPainter& painter, const Shape& shape);
    void paintLabel(QPainter& painter, const Shape& shape);
    void paintIcon(QPainter& painter, const Shape& shape);
    const QFont& font(FontRole role, int pixels);

    struct Prepared {
        QStaticText text;
        QGlyphRun letters;   ///< instead of the text, where they need no shaping
        QSizeF size;
    };
    struct TextKey {
        QString text;
        int font;   ///< role and pixels
        bool operator==(const TextKey&) const = default;
        friend std::size_t qHash(const TextKey& k, std::size_t seed) { return qHashMulti(seed, k.text, k.font); }
    };
    /// A font whose signs are equally wide.
    struct Letters {
        QRawFont font;
        double width = 0, height = 0, ascent = 0;
    };
    /// The look of a small rectangle, in eighths of a pixel, and where between the pixels it begins, in quarters.
    struct Stamp {
        int width, height, radius, pen, x, y;
        QRgb fill, stroke, hatch;
        int hatchStep, dash, gap;
        bool operator==(const Stamp&) const = default;
        friend std::size_t qHash(const Stamp& s, std::size_t seed) {
            return qHashMulti(seed, s.width, s.height, s.radius, s.pen, s.x, s.y, s.fill, s.stroke, s.hatch, s.hatchStep, s.dash, s.gap);
        }
    };
    Prepared prepare(const Shape& shape, int pixels);
    QHash<int, QFont> m_fonts;
    QCache<TextKey, Prepared> m_texts{2000};      ///< labels with running numbers push one another out
    QHash<int, Letters> m_letters;
    QCache<Stamp, QPixmap> m_stamps{8'000'000};   ///< so many bytes
    QHash<QString, QPixmap> m_icons;
};

}  // namespace zab
