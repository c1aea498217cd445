// SPDX-License-Identifier: GPL-3.0-or-later
// zab check plays lessons unattended and reports every problem in them.
#pragma once

#include <QStringList>

namespace zab {

QString checkHelp();
/// Takes the arguments after "check" and returns the exit code. Findings and counts go to standard output, and errors
/// about bad input go to standard error.
int checkFiles(const QStringList& words);

}  // namespace zab
