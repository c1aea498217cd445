// SPDX-License-Identifier: GPL-3.0-or-later
// In ZooKeeper's own layout, the text between timestamp and message repeats, so a lookup is faster than parsing.
#pragma once

#include "engine/real_ensemble/observed/evidence.h"

#include <string>
#include <string_view>
#include <vector>

namespace zab::real {

struct LogLine;

/// In both functions, `text` follows the stamp, and begins with " [myid:".
class HeadingCache {
public:
    /// Completes the line if its heading is known.
    bool read(std::string_view text, LogLine& line);
    /// Takes the line that was parsed after read() had failed.
    void remember(std::string_view text, const LogLine& line);

private:
    struct Entry {
        std::string heading;
        std::size_t threadAt = 0, threadSize = 0, loggerSize = 0;
        MyId id = kNoServer;
        std::uint8_t writer = 0;  ///< a LogLine::Writer
        bool isWarning = false, isError = false;
    };

    std::vector<Entry> m_entries;  ///< by the hash of the heading
    Entry* m_missed = nullptr;     ///< where the heading of the last read() belongs
};

}  // namespace zab::real
