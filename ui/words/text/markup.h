// SPDX-License-Identifier: GPL-3.0-or-later
// A user's text inside HTML, SVG or XML.
#pragma once

#include <QString>

namespace zab {

/// Escapes markup, and replaces control characters other than tab and line ends with U+FFFD.
QString asXmlText(const QString& text);

}  // namespace zab
