// SPDX-License-Identifier: GPL-3.0-or-later
// zab worksheet turns a lesson or a saved run into a worksheet or its answer key.
#pragma once

#include <QStringList>

namespace zab {

class Language;

QString worksheetHelp();
/// Takes the arguments after "worksheet" and returns the exit code. --lang switches `texts` to another language. A
/// QGuiApplication must exist.
int writeWorksheetOfFile(const QStringList& words, Language& texts);

}  // namespace zab
