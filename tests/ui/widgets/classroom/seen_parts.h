// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the parts of a window by where they stand and what they paint, so that two outputs can be compared.
#pragma once

#include "tests/ui/widgets/classroom/painted_text.h"
#include "ui/widgets/questions/option_tile.h"

#include <algorithm>

namespace zab::tests {

/// Returns the visible parts row by row, from left to right. Without a name, it returns all of that type.
template <class Part>
std::vector<Part*> inReadingOrder(const QWidget& window, const QString& name = {}) {
    std::vector<Part*> parts;
    for (Part* part : window.findChildren<Part*>(name))
        if (part->isVisible()) parts.push_back(part);
    std::ranges::sort(parts, {}, [&window](const Part* part) {
        const QPoint corner = part->mapTo(&window, QPoint());
        return std::pair(corner.y(), corner.x());
    });
    return parts;
}

/// Returns the number, the words and the votes that each option paints, without spaces.
inline QStringList optionsOn(const QWidget& window) {
    QStringList options;
    for (OptionTile* tile : inReadingOrder<OptionTile>(window)) options << PaintedText(*tile).joined();
    return options;
}

}  // namespace zab::tests
