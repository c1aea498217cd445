// SPDX-License-Identifier: GPL-3.0-or-later
// Rich text as a PDF on the region's paper, with the title and the page number at the foot of each page.
// It needs a QGuiApplication.
#pragma once

#include <QString>

namespace zab {

QByteArray pagedPdfOfHtml(const QString& html, const QString& title);
QByteArray pagedPdfOfMarkdown(const QString& markdown, const QString& title);

}  // namespace zab
