// SPDX-License-Identifier: GPL-3.0-or-later
// zab test: tries every fault on a client program.
#pragma once

#include "app/testing/sweep/sweep.h"

namespace zab {

class Language;

struct TestOptions {
    SweepOptions sweep;
    QString junitFile;
    QStringList repeatWords;  ///< The command that repeats a single run needs these options too.
};

TestOptions parseTestOptions(const QStringList& words, QString& problem);
QString testHelp();
int testProgram(const QStringList& words, Language& texts);

}  // namespace zab
