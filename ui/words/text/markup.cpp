// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/markup.h"

#include <QRegularExpression>

namespace zab {

QString asXmlText(const QString& text) {
    static const QRegularExpression control(QStringLiteral(R"((?![\t\n\r])[\p{Cc}\x{fffe}\x{ffff}])"));
    // The trip through UTF-8 removes half of a surrogate pair, which is left where a long text was cut.
    return QString::fromUtf8(text.toUtf8()).replace(control, QChar(QChar::ReplacementCharacter)).toHtmlEscaped();
}

QString cutShort(const QString& text, qsizetype most) {
    if (text.size() <= most) return text;
    return text.left(text[most - 1].isLowSurrogate() ? most - 2 : most - 1) + QChar(0x2026);
}

}  // namespace zab
