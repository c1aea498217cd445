// SPDX-License-Identifier: GPL-3.0-or-later
// Measures what a sweep adds to each run of a program.
#pragma once

#include <QJsonObject>

namespace zab {

/// Starts `zab --version` so many times with a fresh ensemble, a record, a control port, and a fault, and as often
/// without them. Sets `problem` if a run fails.
QJsonObject benchSweep(int runs, QString& problem);

}  // namespace zab
