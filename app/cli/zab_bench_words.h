// SPDX-License-Identifier: GPL-3.0-or-later
// zab bench: its options and its output. The measurements are in app/bench.
#pragma once

#include <QStringList>

namespace zab {

QString benchHelp();
/// Takes the words after "bench" and returns the exit code.
int runBench(const QStringList& words);

}  // namespace zab
