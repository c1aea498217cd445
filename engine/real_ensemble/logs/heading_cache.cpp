// SPDX-License-Identifier: GPL-3.0-or-later
// A heading looks like " [myid:1] - INFO  [thread:Logger@123] - ".
#include "engine/real_ensemble/logs/heading_cache.h"

#include "engine/real_ensemble/logs/log_line.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

namespace zab::real {

namespace {

/// "Client environment:" is the one message that decides who wrote a line.
bool mayShowWriter(std::string_view message) { return scan::begins(message, "Client "); }

}  // namespace

bool HeadingCache::read(std::string_view text, LogLine& line) {
    constexpr std::size_t kLongestHeading = 300, kShortestEnd = 6;  // "@1] - "
    constexpr int kSlotBits = 11;
    m_missed = nullptr;
    const std::size_t at = text.substr(0, kLongestHeading).find('@');
    if (at == scan::kNowhere || at + kShortestEnd > text.size()) return false;
    m_entries.resize(std::size_t{1} << kSlotBits);
    Entry& entry = m_entries[scan::cacheSlotOf(text.substr(0, at + kShortestEnd), kSlotBits)];
    if (entry.heading.empty() || !scan::begins(text, entry.heading)) {
        m_missed = &entry;
        return false;
    }
    const std::string_view message = scan::trimmed(text.substr(entry.heading.size()));
    if (mayShowWriter(message)) return false;
    line.type = LogLine::Type::Record;
    line.writer = static_cast<LogLine::Writer>(entry.writer);
    line.isWarning = entry.isWarning;
    line.isError = entry.isError;
    line.id = entry.id;
    line.thread = text.substr(entry.threadAt, entry.threadSize);
    line.logger = text.substr(entry.threadAt + entry.threadSize + 1, entry.loggerSize);
    line.message = message;
    return true;
}

void HeadingCache::remember(std::string_view text, const LogLine& line) {
    if (m_missed == nullptr || !line.hasLevel || mayShowWriter(line.message)) return;
    if (line.thread.empty() || line.thread.data() + line.thread.size() + 1 != line.logger.data()) return;
    const std::string_view heading(text.data(), line.message.data());
    if (!heading.ends_with("] - ") || heading.data() + heading.size() < line.logger.data()) return;
    m_missed->heading = heading;
    m_missed->threadAt = static_cast<std::size_t>(line.thread.data() - text.data());
    m_missed->threadSize = line.thread.size();
    m_missed->loggerSize = line.logger.size();
    m_missed->writer = static_cast<std::uint8_t>(line.writer);
    m_missed->id = line.id;
    m_missed->isWarning = line.isWarning;
    m_missed->isError = line.isError;
}

}  // namespace zab::real
