// SPDX-License-Identifier: GPL-3.0-or-later
// A worksheet as one HTML page in the current language, which both a browser and QTextDocument can lay out.
#pragma once

#include "engine/teaching/worksheet/worksheet.h"

#include <QString>

namespace zab {

enum class SheetSide : std::uint8_t {
    /// This side has no answers, not even hidden ones. A later table refers to an answer by the letter of its blank.
    Blanks,
    Key,
};

/// Returns a self-contained document, in which the script's texts are escaped. Anything that a page break should not
/// split is a table.
QString worksheetHtml(const Worksheet& sheet, SheetSide side);
/// "Worksheet: …" or "Key: …", as plain text.
QString worksheetTitle(const Worksheet& sheet, SheetSide side);

}  // namespace zab
