// SPDX-License-Identifier: GPL-3.0-or-later
// The result of a sweep in the XML format that CI servers read.
#pragma once

#include "app/testing/sweep/sweep.h"

namespace zab {

/// One test case for each run. A fault that was not tried or not placed is a skipped case, and the sweep's
/// `problem` is a case with an error.
QByteArray junitXml(const SweepResult& result, const QString& suiteName);

}  // namespace zab
