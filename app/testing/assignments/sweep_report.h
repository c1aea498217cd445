// SPDX-License-Identifier: GPL-3.0-or-later
// How the result of a sweep leaves the sandbox. The student's code may have written it, so nothing in it is trusted.
#pragma once

#include "app/testing/sweep/sweep.h"

namespace zab {

/// Has what a row of the table needs.
QByteArray reportOf(const SweepResult& sweep);
/// Also copies the failures' files from the folder `inside` to `recordFolder`.
SweepResult sweepFromReport(const QByteArray& report, const QString& inside, const QString& recordFolder);

}  // namespace zab
