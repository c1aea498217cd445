// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of zab that share no options with other files. Each takes the words after its name, and returns the exit
// code.
#pragma once

#include <QStringList>

namespace zab {

class Language;

QString benchHelp();
int runBench(const QStringList& words);

QString checkHelp();
/// Findings and counts go to standard output, and errors about bad input go to standard error.
int checkFiles(const QStringList& words);

/// Prints a row for each code in `list`, and for each line without one. `challengeFiles` may be empty, for the shipped
/// challenges. Returns the exit code.
int checkCodes(const QString& list, const QStringList& challengeFiles);

QString explainHelp();
int explainFile(const QStringList& words, Language& texts);

QString incidentHelp();
int explainIncident(const QStringList& words, Language& texts);

QString worksheetHelp();
/// --lang switches `texts` to another language. A QGuiApplication must exist.
int writeWorksheetOfFile(const QStringList& words, Language& texts);

}  // namespace zab
