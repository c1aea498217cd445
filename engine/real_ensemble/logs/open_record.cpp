// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/logs/open_record.h"

#include "engine/real_ensemble/logs/log_piece.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

namespace zab::real {

namespace {

bool isExitReason(std::string_view message, const LogMatch* match) {
    if (match == nullptr) return scan::contains(message, "exiting abnormally");
    return match->fact.kind == FactKind::Stopping && !message.ends_with("with code 0") &&
           !message.ends_with("thread exited");
}

/// Finds the server's id after "[myid" in a line whose layout is unknown.
MyId idNamedIn(std::string_view text) {
    const std::size_t at = text.find("[myid");
    MyId id = kNoServer;
    if (at == scan::kNowhere || text.size() < at + 6) return id;
    text.remove_prefix(at + 6);
    scan::takeNumber(text, id);
    return id;
}

/// A paste may begin in the middle of a stack trace, and that frame tells nothing.
std::span<const OpenRecord::Part> withoutLeadingFrame(std::span<const OpenRecord::Part> parts) {
    return parts.subspan(parts.size() > 1 && scan::begins(parts.front().text, "at ") ? 1 : 0);
}

}  // namespace

void OpenRecord::begin(const LogLine& line, std::int64_t number, Source writer, const LogMatch* match) {
    using Severity = QuotedError::Severity;
    m_signs.clear();
    m_size = 0;
    m_frames = m_scannedFrames = 0;
    m_isOpen = true;
    source = writer;
    isOnlyException = line.type == LogLine::Type::Exception;
    isWarning = line.isWarning || isOnlyException;
    bool isError = line.isError;
    m_hasLevel = line.type == LogLine::Type::Record && line.hasLevel;
    if (line.type == LogLine::Type::Unknown && source == Source::OtherLog) {
        isError = scan::contains(line.text, "ERROR");
        isWarning = isError || scan::contains(line.text, "WARN");
        m_hasLevel = scan::contains(line.text, "INFO") || scan::contains(line.text, "DEBUG");
    }
    isFact = match != nullptr;
    severity = isError || isOnlyException ? Severity::Error : Severity::Warning;
    if (isExitReason(line.message, match)) severity = Severity::Exit;
    id = source == Source::Server ? line.id : idNamedIn(line.text);
    if (line.type == LogLine::Type::Record) {
        m_signs.scan(line.thread);
        m_signs.scan(line.logger);
    } else if (source != Source::Server) {
        m_signs.scan(line.text);
    }
    addPart(line.message.empty() && line.type != LogLine::Type::Record ? line.text : line.message, line.text, number);
}

bool OpenRecord::isEndedBy(std::string_view exception) const {
    return m_frames > 0 && !scan::begins(exception, "Caused by");
}

void OpenRecord::addException(std::string_view exception, std::string_view wholeLine, std::int64_t number) {
    if (!isWarning) severity = QuotedError::Severity::Error;
    isWarning = true;
    m_scannedFrames = 0;
    addPart(exception, wholeLine, number);
}

/// A server's top frames tell what it was doing. Another program's tell whether ZooKeeper is involved at all.
void OpenRecord::addFrame(std::string_view frame) {
    constexpr int kMostOfAServer = 5, kMostOfOthers = 40;
    ++m_frames;
    const bool isPlaceOfOddError = m_scannedFrames == 0 && !m_signs.isTelling();
    if (source == Source::Server && !isPlaceOfOddError &&
        !(m_signs.isTelling() && scan::take(frame, "at org.apache.zookeeper.server")))
        return;
    if (++m_scannedFrames > (source == Source::Server ? kMostOfAServer : kMostOfOthers)) return;
    m_signs.scan(frame.substr(0, frame.find('(')));
}

/// In a long chain of causes, each replaces the one before it.
void OpenRecord::addPart(std::string_view text, std::string_view line, std::int64_t number) {
    constexpr std::size_t kKeptBytes = kLongestQuote + 4;  // a character at the limit may have four bytes
    m_size = std::min(m_size + 1, m_parts.size());
    Part& part = m_parts[m_size - 1];
    part.text.clear();
    appendQuotable(part.text, scan::trimmed(text));
    part.line = line.substr(0, kKeptBytes);
    part.number = number;
    m_signs.scan(text.size() > kLongestQuote ? text : part.text);  // the quote is UTF-8, even if the log is not
}

RecordSigns::Reading OpenRecord::close() {
    m_isOpen = false;
    return m_signs.read(source, m_hasLevel && !isWarning);
}

std::vector<std::string> OpenRecord::quotes() const {
    std::vector<std::string> texts;
    for (const Part& part : withoutLeadingFrame(parts())) texts.push_back(part.text);
    return texts;
}

Evidence OpenRecord::evidence(const std::string& file) const {
    Evidence lines{Certainty::Logged};
    for (const Part& part : withoutLeadingFrame(parts()))
        lines.lines.push_back(quoteLogLine(file, part.number, part.line));
    return lines;
}

}  // namespace zab::real
