// SPDX-License-Identifier: GPL-3.0-or-later
// A picture with a palette, for files that have to be small.
#pragma once

#include <QImage>

namespace zab {

/// Of a picture in Format_RGB32, in the colours that it has most of, at most 256: surfaces keep theirs, edges get the
/// nearest. Qt's own conversion takes a fixed cube of colours, in which the meanings of the theme are lost. O(pixels).
QImage inFewColors(const QImage& full, int most);

}  // namespace zab
