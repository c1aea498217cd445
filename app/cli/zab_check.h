// SPDX-License-Identifier: GPL-3.0-or-later
// zab check: lessons are played without a class, and all that is wrong in them is told.
#pragma once

#include <QStringList>

namespace zab {

QString checkHelp();
/// Of the words after "check"; returns the exit code. Findings and counts go to standard output, bad input to standard
/// error.
int checkFiles(const QStringList& words);

}  // namespace zab
