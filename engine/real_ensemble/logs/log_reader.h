// SPDX-License-Identifier: GPL-3.0-or-later
// Streams logs from files, folders, archives, gzip files or standard input, and keeps only their facts.
#pragma once

#include "engine/core/base/slices.h"
#include "engine/real_ensemble/logs/log_facts.h"

#include <QString>

#include <functional>
#include <string_view>

namespace zab::real {

/// Called a few times a second with the bytes read and the bytes in all (0 if unknown). Returns false to cancel.
using ReadProgress = std::function<bool(std::int64_t done, std::int64_t total)>;

struct ReadProblem {
    enum class Kind : std::uint8_t { Missing, Unreadable, DamagedGzip, Undecoded, Canceled } kind = Kind::Missing;
    std::string path, reason;  ///< reason: the system's words, or the number of the first line that is Undecoded
};

struct LogReading {
    LogFacts facts;
    std::optional<ReadProblem> problem;  ///< the problem that stopped the reading
    std::vector<ReadProblem> warnings;   ///< files that were skipped or only partly read
};

/// "-" is standard input. `encoding` is as for files::TextDecoder.
LogReading readLogs(const std::vector<std::string>& paths, const ReadProgress& progress = {});
Slices<LogReading> readLogsInSlices(const std::vector<std::string>& paths, const ReadProgress& progress,
                                    QString encoding = {});
/// For pasted text. `name` stands for the file in citations.
LogFacts readLogText(std::string_view text, const std::string& name);
Slices<LogFacts> readLogTextInSlices(std::string_view text, const std::string& name);

}  // namespace zab::real
