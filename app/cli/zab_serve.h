// SPDX-License-Identifier: GPL-3.0-or-later
// zab serve: an ensemble for real clients.
#pragma once

#include "engine/runtime/serve/serving.h"

#include <QStringList>

namespace zab {

struct ServeOptions {
    ServingOptions serving;
    std::optional<int> controlPort;  ///< 0 picks any free port.
    bool exitsWithParent = false;
};

/// Parses the arguments after "serve". On an error, `problem` says why in one sentence.
ServeOptions parseServeOptions(const QStringList& words, QString& problem);
QString serveHelp();

/// Serves until `quit`, SIGINT, SIGTERM, or, with --exit-with-parent, the parent's exit. Returns the exit code.
int serve(const QStringList& words);

}  // namespace zab
