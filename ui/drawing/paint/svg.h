// SPDX-License-Identifier: GPL-3.0-or-later
// Shapes as SVG. Qt's generator knows only a painter: it would write a bitmap for each icon, no width for a text, and
// one theme.
#pragma once

#include "ui/drawing/paint/picture.h"

namespace zab {

/// One element, with its look apart: a file has that in attributes, which slide programs read; a web page in classes,
/// which have two themes.
struct SvgElement {
    const char* tag = "";
    QString geometry;  ///< attributes, each with a blank before it
    QString content{};
    QColor fill{}, stroke{}, color{};  ///< invalid: none; `color` is what an icon calls currentColor
    std::vector<std::pair<const char*, QString>> style{};

    QString written(const QString& look) const;
};

/// One, or for a hatched shape several. A text says how wide it is, so it keeps its place where its font is missing.
std::vector<SvgElement> svgElementsOf(const Shape& shape);

/// A file of its own: the same picture gives the same bytes.
QByteArray svgOf(const Picture& picture);

}  // namespace zab
