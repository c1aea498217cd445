// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/worksheet/worksheet_file.h"

#include "ui/features/files/paged_pdf.h"
#include "ui/features/files/whole_file.h"

#include <QFileInfo>

namespace zab {

bool isWorksheetName(const QString& path) {
    return QStringList{"pdf", "html", "htm"}.contains(QFileInfo(path).suffix(), Qt::CaseInsensitive);
}

QString writeWorksheet(const Worksheet& sheet, SheetSide side, const QString& path) {
    const QString html = worksheetHtml(sheet, side);
    const QByteArray bytes = path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive)
                                 ? pagedPdfOfHtml(html, worksheetTitle(sheet, side))
                                 : html.toUtf8();
    return writeWholeFile(path, bytes);
}

}  // namespace zab
