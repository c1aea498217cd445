// SPDX-License-Identifier: GPL-3.0-or-later
// The pieces of the details drawer's page. `style` is a class of its style sheet.
#pragma once

#include <QString>

namespace zab {

inline QString paragraphHtml(const QString& html, const char* style = "") {
    return QStringLiteral("<p class='%1'>%2</p>").arg(QLatin1String(style), html);
}

inline QString linkHtml(const QString& target, const QString& text, const char* style = "") {
    return QStringLiteral("<a class='%1' href='%2'>%3</a>").arg(QLatin1String(style), target, text.toHtmlEscaped());
}

}  // namespace zab
