// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a user's text fit to be shown: short enough, and safe inside HTML, SVG or XML.
#pragma once

#include <QString>

namespace zab {

/// Escapes markup, and replaces control characters other than tab and line ends with U+FFFD.
QString asXmlText(const QString& text);
/// A text that is longer than `most` ends in an ellipsis, which counts. No character is cut in half.
QString cutShort(const QString& text, qsizetype most);

}  // namespace zab
