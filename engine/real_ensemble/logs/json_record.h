// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of a log record in JSON: ECS, logstash, Log4j 2, journald and Docker's json-file.
#pragma once

#include <string>
#include <string_view>

namespace zab::real {

/// Strings keep their escapes. A line that was cut gives the fields before the cut.
struct JsonLogRecord {
    std::string_view time, nanoseconds, level, thread, logger, message, trace, host, id;
};

JsonLogRecord splitJsonLogRecord(std::string_view text);
/// Returns `text` itself if it has no escapes, or else `buffer`.
std::string_view withoutJsonEscapes(std::string_view text, std::string& buffer);

}  // namespace zab::real
