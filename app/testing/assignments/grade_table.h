// SPDX-License-Identifier: GPL-3.0-or-later
// The grades of a class as a CSV file.
#pragma once

#include "app/testing/assignments/grading.h"

namespace zab {

/// With ' in front if a spreadsheet would take the text for a formula, a date or another number.
QString guardedForSpreadsheet(const QString& cell);

/// "passed", "failed", and so on, in the current language.
QString verdictWord(Grade::Status verdict);

/// With a header, in the current language. It is made for spreadsheets: UTF-8 with a byte order mark, and no cell
/// that could be taken for a formula. Every text from a submission goes through `printable`.
QByteArray gradeTable(const std::vector<Grade>& grades, QString (*printable)(const QString&));

}  // namespace zab
