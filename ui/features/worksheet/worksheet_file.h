// SPDX-License-Identifier: GPL-3.0-or-later
// A worksheet as a file: HTML, or a PDF with selectable text.
#pragma once

#include "ui/features/worksheet/worksheet_html.h"

namespace zab {

/// Whether the path ends in .pdf, .html or .htm.
bool isWorksheetName(const QString& path);
/// Writes the sheet in the current language, in the format that the path's extension names. Returns an empty string on
/// success. Otherwise it returns the system's reason, and an existing file is unchanged. A PDF needs a QGuiApplication.
QString writeWorksheet(const Worksheet& sheet, SheetSide side, const QString& path);

}  // namespace zab
