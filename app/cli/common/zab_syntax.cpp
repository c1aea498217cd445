// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/common/zab_syntax.h"

#include "ui/words/text/language.h"

#include <QCoreApplication>

namespace zab {
namespace {

constexpr int kUsageColumn = 2, kFlagColumn = 6, kOptionHelpColumn = 28;

QString indentedLines(QString text, int column) {
    const QString margin(column, QLatin1Char(' '));
    return margin + text.replace(QLatin1Char('\n'), QLatin1Char('\n') + margin) + QLatin1Char('\n');
}

}  // namespace

void takeOnlyFile(QString& file, WordReader& reader) {
    if (!file.isEmpty()) {
        reader.fail(QCoreApplication::translate("zab", "Unexpected argument '%1': zab runs one file at a time.")
                        .arg(reader.word()));
    }
    file = reader.word();
}

void checkLanguage(const QString& name, WordReader& reader) {
    if (!Language::exists(name))
        reader.fail(QCoreApplication::translate("zab", "--lang takes en or zh_CN, not '%1'.").arg(name.left(40)));
}

QString usageHelp(const char* usage) { return indentedLines(QLatin1String(usage), kUsageColumn); }

QString paragraphHelp(const char* text) { return indentedLines(QCoreApplication::translate("zab", text), kFlagColumn); }

QString optionHelp(const char* flag, const char* value, const char* help) {
    const QString name = QStringLiteral("%1 %2").arg(QLatin1String(flag), QLatin1String(value)).trimmed();
    QString text = indentedLines(QCoreApplication::translate("zab", help), kOptionHelpColumn);
    const bool fitsBeside = kFlagColumn + name.size() + 2 <= kOptionHelpColumn;
    return fitsBeside ? text.replace(kFlagColumn, name.size(), name) : indentedLines(name, kFlagColumn) + text;
}

}  // namespace zab
