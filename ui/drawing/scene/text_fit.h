// SPDX-License-Identifier: GPL-3.0-or-later
// How wide a text is, and what of it fits. Measures with the theme's fonts; GUI thread only.
#pragma once

#include "ui/drawing/theme/theme.h"

#include <QString>
#include <QStringList>

namespace zab {

/// Width in pixels; remembered, so asking again costs a look-up.
double textWidth(FontRole role, int pixels, const QString& text);
/// After a font has been added.
void forgetTextWidths();
/// In a font whose signs are equally wide they can stand side by side as they are: no ligature, nothing from another font.
bool isPlain(FontRole role, int pixels, const QString& text);

struct FittedText {
    QString text;
    int pixels = 0;
    bool elided = false;
};
/// Makes the text smaller, down to `minPixels`, and then shorter until it fits into `width`.
FittedText fitText(FontRole role, int pixels, int minPixels, const QString& text, double width);

/// The text, or as much as fits. Paths lose their parents first ("create …/w3"), and then the front of a sequential
/// name ("…0007"). After that the end is cut. No word loses its middle.
QString shortenedToFit(FontRole role, int pixels, const QString& text, double width);

/// Breaks at spaces (and between Chinese characters) into at most `maxLines` lines; the last one is elided if there is more.
struct WrappedText {
    QStringList lines;
    bool elided = false;
    double width = 0;   ///< of the widest line
};
WrappedText wrapText(FontRole role, int pixels, const QString& text, double width, int maxLines);

}  // namespace zab
