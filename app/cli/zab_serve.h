// SPDX-License-Identifier: GPL-3.0-or-later
// zab serve: an ensemble for real clients.
#pragma once

#include "engine/runtime/serve/serving.h"

#include <QStringList>

namespace zab {

struct ServeOptions {
    ServingOptions serving;
    std::optional<int> controlPort;  ///< 0: any that is free
    bool exitsWithParent = false;
};

/// From the words behind "serve". On a mistake `problem` becomes one sentence.
ServeOptions parseServeOptions(const QStringList& words, QString& problem);
QString serveHelp();

/// Until `quit`, SIGINT, SIGTERM, or the end of the parent with --exit-with-parent; the exit code.
int serve(const QStringList& words);

}  // namespace zab
