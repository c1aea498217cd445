// SPDX-License-Identifier: GPL-3.0-or-later
// zab run: plays a file and narrates it.
#pragma once

#include "ui/words/narration/interest_filter.h"

#include <QStringList>

#include <cstdint>
#include <optional>

namespace zab {

struct RunOptions {
    QString file;                      ///< "-": standard input
    std::optional<QString> traceFile;  ///< "-": standard output, then nothing else goes there
    std::optional<std::uint64_t> seed;
    std::optional<QString> branch;  ///< If this is set, no other branch is played.
    Interest interest;              ///< without the servers, whose names depend on the file
    QStringList servers;
    bool summary = false;
    bool all = false;
    bool digest = false;
    bool quiet = false;
};

/// Parses the arguments after "run". On an error, `problem` says why in one sentence.
RunOptions parseRunOptions(const QStringList& words, QString& problem);
QString runHelp();
int runFile(const RunOptions& options);

}  // namespace zab
