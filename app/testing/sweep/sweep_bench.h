// SPDX-License-Identifier: GPL-3.0-or-later
// Measures what a sweep adds to each run of a program.
#pragma once

#include <QJsonObject>

namespace zab {

/// Starts `zab --version` at least `runs` times within sweeps, each time with a fresh ensemble, a record, and a control
/// port, and equally often on its own. Sets `problem` if a run fails.
QJsonObject benchSweep(int runs, QString& problem);

}  // namespace zab
