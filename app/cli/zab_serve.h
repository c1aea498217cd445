// SPDX-License-Identifier: GPL-3.0-or-later
// zab serve: an ensemble for real clients.
#pragma once

#include "engine/serve/serving.h"

#include <QStringList>

namespace zab {

/// From the words behind "serve". On a mistake `problem` becomes one sentence.
ServingOptions parseServeOptions(const QStringList& words, QString& problem);
QString serveHelp();

/// Until `quit`, SIGINT or SIGTERM; the exit code.
int serve(const QStringList& words);

}  // namespace zab
