// SPDX-License-Identifier: GPL-3.0-or-later
// zab assignment: lists, starts, grades, and copies programming assignments.
#pragma once

#include "app/testing/sweep/sweep.h"

namespace zab {

class Language;

struct AssignmentOptions {
    QString action;
    QStringList operands;
    QString assignment, csvFile, python, language;
    bool startsInJava = false, usesSandbox = true;
    SweepOptions sweep;
    QStringList sweepWords;   ///< These options were given, and "zab test" has them too.
    QStringList repeatWords;  ///< The command that repeats a single run needs these options too.
};

AssignmentOptions parseAssignmentOptions(const QStringList& words, QString& problem);
QString assignmentHelp();
int runAssignmentCommand(const QStringList& words, Language& texts);
int gradeAssignment(const AssignmentOptions& options);
int sweepForSandbox(const AssignmentOptions& options);

}  // namespace zab
