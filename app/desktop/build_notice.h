// SPDX-License-Identifier: GPL-3.0-or-later
// What `--version` and `zab bench` say about a slow build.
#pragma once

#include "engine/core/base/optimization.h"
#include "engine/core/platform/console.h"

#include <QCoreApplication>

namespace zab {

/// The notice goes to standard error, because programs read the version and the figures.
inline void warnIfNotOptimized() {
    if (isOptimizedBuild()) return;
    platform::ConsoleStream(stderr) << QCoreApplication::translate(
                                           "zab", "This build is not optimized, so it is slower than usual.")
                                    << '\n';
}

}  // namespace zab
