// SPDX-License-Identifier: GPL-3.0-or-later
// zab worksheet: a page for students from a lesson or a saved run, or its key.
#pragma once

#include <QStringList>

namespace zab {

class Language;

QString worksheetHelp();
/// Of the words after "worksheet"; returns the exit code. `texts` is the language in use, which --lang changes. Needs a
/// QGuiApplication.
int writeWorksheetOfFile(const QStringList& words, Language& texts);

}  // namespace zab
