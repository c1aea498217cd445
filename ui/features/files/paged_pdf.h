// SPDX-License-Identifier: GPL-3.0-or-later
// Rich text as a PDF of A4 pages, with the title and the page number at the foot of each. It needs a QGuiApplication.
#pragma once

#include <QString>

namespace zab {

QByteArray pagedPdfOfHtml(const QString& html, const QString& title);
QByteArray pagedPdfOfMarkdown(const QString& markdown, const QString& title);

}  // namespace zab
