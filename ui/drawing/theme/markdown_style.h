// SPDX-License-Identifier: GPL-3.0-or-later
// Qt's Markdown has no colors and no spacing, so this adds them.
#pragma once

class QTextDocument;

namespace zab {

class Theme;

/// Call it after setMarkdown(). Tables get lines, paragraphs get spacing, and links get the theme's accent.
void styleMarkdown(QTextDocument& document, const Theme& theme);

}  // namespace zab
