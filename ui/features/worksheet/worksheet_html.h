// SPDX-License-Identifier: GPL-3.0-or-later
// A worksheet as one page of HTML in the language of the moment, which a browser and QTextDocument both lay out.
#pragma once

#include "engine/teaching/worksheet/worksheet.h"

#include <QString>

namespace zab {

enum class SheetSide : std::uint8_t {
    Blanks,  ///< holds no answer, seen or unseen. Where a later table needs one, it stands there as the letter of its
             ///< blank
    Key,
};

/// A whole document that refers to nothing outside itself. Texts of the file are escaped. What should not be split by
/// the end of a page is a table.
QString worksheetHtml(const Worksheet& sheet, SheetSide side);
/// "Worksheet: …" or "Key: …", as plain text.
QString worksheetTitle(const Worksheet& sheet, SheetSide side);

}  // namespace zab
