// SPDX-License-Identifier: GPL-3.0-or-later
// A class's share codes: a CSV file from a spreadsheet or a course site, or a text with a line for each student.
#pragma once

#include <QStringList>

#include <vector>

namespace zab {

struct HandedInCodes {
    int line = 0;  ///< where the record begins
    QString student;
    QStringList codes;  ///< each with the rest of its cell, in which a wrapped code may go on
};

/// Without comments, empty records, and a header with what stands above it. Lines end in "\n".
std::vector<HandedInCodes> readCodeList(const QString& text);

}  // namespace zab
