// SPDX-License-Identifier: GPL-3.0-or-later
// The grades of a class as a CSV file.
#pragma once

#include "app/testing/assignments/grading.h"

namespace zab {

/// Prefixes an apostrophe if a spreadsheet would read the text as a formula, a date, or a different number.
QString guardedForSpreadsheet(const QString& cell);

/// "passed", "failed", and so on, in the current language.
QString verdictWord(Grade::Status verdict);

/// Returns the table with a header, in the current language. For the sake of spreadsheets, it is UTF-8 with a byte
/// order mark, and no cell looks like a formula. Every text from a submission goes through `printable`.
QByteArray gradeTable(const std::vector<Grade>& grades, QString (*printable)(const QString&));

}  // namespace zab
