// SPDX-License-Identifier: GPL-3.0-or-later
// A worksheet as a file: HTML, or a PDF of A4 pages whose text is text.
#pragma once

#include "ui/features/worksheet/worksheet_html.h"

namespace zab {

/// It ends in .pdf, .html or .htm.
bool isWorksheetName(const QString& path);
/// In the language of the moment, as its name says. Empty = written; else the system's reason, and a file that was
/// there is as it was. A PDF needs a QGuiApplication.
QString writeWorksheet(const Worksheet& sheet, SheetSide side, const QString& path);

}  // namespace zab
