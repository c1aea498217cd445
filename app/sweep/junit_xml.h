// SPDX-License-Identifier: GPL-3.0-or-later
// The result of a sweep in the XML format that CI servers read.
#pragma once

#include "app/sweep/sweep.h"

namespace zab {

/// One test case for each run. A fault that could not be placed is a skipped case.
QByteArray junitXml(const SweepResult& result, const QString& suiteName);

}  // namespace zab
