// SPDX-License-Identifier: GPL-3.0-or-later
// A class's share codes: a CSV file from a spreadsheet or a course site, or a text with a line for each student.
#pragma once

#include <QStringList>

#include <vector>

namespace zab {

struct HandedInCodes {
    int line = 0;  ///< where the record begins
    QString student;
    QString identity;   ///< `student` without what a form adds to each answer, so that all of their rows agree
    QStringList codes;  ///< Each code includes the rest of its cell, because a wrapped code may continue there.
};

struct CodeList {
    std::vector<HandedInCodes> header;  ///< These rows were skipped as a header, but could be a student's.
    std::vector<HandedInCodes> rows;
};

/// Leaves out comments and empty records. Lines end in "\n".
CodeList readCodeList(const QString& text);

}  // namespace zab
