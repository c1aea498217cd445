// SPDX-License-Identifier: GPL-3.0-or-later
// Which fonts the program writes in, where a package keeps them, and what to say if one is missing.
#pragma once

#include <QFont>
#include <QString>

namespace zab {

enum class Typeface { Sans, Mono };

/// Every font starts here. It names all families to fall back on, because not every system looks for a missing glyph
/// by itself. The first call loads the fonts that the package brings.
QFont fontWith(Typeface typeface);

/// The same families as a value of CSS's font-family, in single quotes. It loads the package's fonts too.
QString cssFamilies(Typeface typeface);

/// Where the package of a program in `programFolder` keeps its fonts. Empty if it brings none.
QString packagedFontFolder(const QString& programFolder);

enum class MissingFont { None, All, Chinese, Symbols };

/// The worst gap that a reader of `language` ("en" or "zh_CN") would see. Needs a QGuiApplication.
MissingFont missingFont(const QString& language);

/// What is missing and what to install. Empty for None.
QString missingFontAdvice(MissingFont missing);

}  // namespace zab
