// SPDX-License-Identifier: GPL-3.0-or-later
// Deals lines out to the pieces of the servers. Since 3.8 most lines do not name their server, so a line without an id
// goes where the line before it went, unless something suggests that another log has begun.
#include "engine/real_ensemble/logs/log_collector.h"

#include "engine/real_ensemble/logs/prose.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <QString>

#include <algorithm>
#include <set>
#include <utility>

namespace zab::real {

namespace {

// These bound the memory, whatever the input is.
constexpr std::size_t kMostOrigins = 256, kMostPieces = 10'000, kMostWriters = 64, kLongestOrigin = 200;
constexpr int kMostProseBreaks = 64;
/// Threads stamp a line before they write it, so stamps go back a little.
constexpr WallTime kUsualDisorder = 1000;
/// This many quick switches back to an earlier server show that several servers' lines are interleaved.
constexpr int kTurnsOfInterleaving = 3;
constexpr WallTime kLongestTurn = 60'000;

bool goesBack(const LogPiece& piece, WallTime stamp) {
    return stamp < piece.lastStamp - kUsualDisorder || stamp < piece.firstStamp;
}

/// Not every match identifies ZooKeeper, because other programs start, stop and fail with the same messages.
bool isDistinctive(const LogMatch& match) {
    using enum FactKind;
    const FactKind kind = match.fact.kind;
    if (kind == Started) return match.pattern->use == LogPattern::Use::LateStart;
    return kind != Stopping && kind != LeaderShutdown && kind != JvmPause && kind != SeekingLeader;
}

bool isLeadersBusiness(const LogLine& line, const LogMatch* match) {
    using enum FactKind;
    if (line.thread.starts_with("LearnerHandler-") || line.thread == "SessionTracker") return true;
    if (match == nullptr) return false;
    const FactKind kind = match->fact.kind;
    return kind == LearnerJoined || kind == SyncCompared || kind == SyncSent || kind == SessionExpiring;
}

/// A line of a log whose layout is not known, as opposed to prose or the rest of a wrapped line.
bool looksLikeRecord(std::string_view text) {
    text = text.substr(0, 160);
    for (std::size_t at = text.find(':', 2); at != scan::kNowhere; at = text.find(':', at + 1))
        if (scan::hasShape(text.substr(at - 2), "00:00:00")) return true;
    return std::ranges::any_of(std::array{"INFO", "WARN", "ERROR", "FATAL", "DEBUG", "SEVERE", "] - "},
                               [text](std::string_view word) { return scan::contains(text, word); });
}

}  // namespace

void LogCollector::beginFile(const std::string& name, bool meantAsLog) {
    m_isMeantAsLog = meantAsLog;
    m_path = name;
    m_file = QString::fromStdString(name).toStdString();  // A name need not be UTF-8.
    m_fileCounts = {};
    m_firstNotUnderstood = {};
    m_hasZeros = false;
}

bool LogCollector::endFile(std::int64_t bytes, bool countsAnyway) {
    closeSources();
    if (!m_fileCounts.hasContent() && !countsAnyway) return false;
    // A line with several records has been counted for each.
    m_fileCounts.zooKeeper = std::min(m_fileCounts.zooKeeper, m_fileCounts.lines);
    m_fileCounts.notUnderstood = std::min(m_fileCounts.notUnderstood, m_fileCounts.lines - m_fileCounts.zooKeeper);
    LineCounts& counts = m_facts.counts;
    counts.bytes += bytes;
    counts.lines += m_fileCounts.lines;
    counts.zooKeeper += m_fileCounts.zooKeeper;
    counts.client += m_fileCounts.client;
    counts.loose += m_fileCounts.loose;
    counts.records += m_fileCounts.records;
    counts.notUnderstood += m_fileCounts.notUnderstood;
    counts.foreign += m_fileCounts.foreign;
    counts.unattributed += m_fileCounts.unattributed;
    if (!m_facts.firstNotUnderstood) m_facts.firstNotUnderstood = m_firstNotUnderstood;
    m_facts.files.push_back(m_path);
    return true;
}

LogFacts LogCollector::finish() {
    m_facts.counts.droppedFacts = m_budget.dropped();
    m_facts.unexplained = m_errors.finish();
    std::erase_if(m_pieces, [](const LogPiece& piece) { return piece.isGivenUp; });
    for (LogPiece& piece : m_pieces) piece.facts = piece.drafts.finish(piece.file);
    undoClockJumps(m_pieces);
    m_facts.doubtsAboutTime = doubtsAboutTime(m_pieces);
    identifyLogPieces(m_pieces);
    moveFilesBehindClockJumps(m_pieces);
    m_facts.problems = m_problems.finish(m_pieces, m_facts.counts.client > 0);
    m_facts.servers = joinLogPieces(m_pieces);
    return std::move(m_facts);
}

void LogCollector::closeSources() {
    for (auto& [origin, source] : m_sources) closeRecord(source);
    m_sources.clear();
    m_lastSource = nullptr;
}

LogCollector::Source& LogCollector::sourceOf(std::string_view origin) {
    origin = origin.substr(0, kLongestOrigin);
    if (m_lastSource != nullptr && m_lastSource->origin == origin) return *m_lastSource;
    auto found = m_sources.find(origin);
    if (found == m_sources.end()) {
        if (m_sources.size() >= kMostOrigins && !origin.empty()) return sourceOf({});
        found = m_sources.try_emplace(std::string(origin)).first;
        found->second.origin = origin;
        found->second.number = ++m_sourcesSoFar;
    }
    m_lastSource = &found->second;
    return found->second;
}

void LogCollector::addLine(std::string_view text, std::int64_t number, bool isClean) {
    ++m_fileCounts.lines;
    m_lineNumber = number;
    if (!isClean && text.find('\0') != scan::kNowhere) {
        m_hasZeros = true;
        if (!text.ends_with('\0')) text.remove_prefix(text.rfind('\0') + 1);  // a hole that a crash has left
    }
    for (std::size_t end = 0; (end = m_parser.findSecondRecord(text)) != scan::kNowhere; text.remove_prefix(end))
        addParsed(m_parser.parse(text.substr(0, end), !isClean));
    addParsed(m_parser.parse(text, !isClean));
}

void LogCollector::addParsed(const LogLine& line) {
    using Type = LogLine::Type;
    if (line.type == Type::Record && sourceOf(line.origin).isInterleaved) {
        addMergedRecord(sourceOf(line.origin), line);
    } else if (line.type == Type::Record) {
        addRecord(sourceOf(line.origin), line);
    } else if (line.type == Type::Exception || line.type == Type::Frame) {
        // Some collectors put their prefix only before the first line of a record.
        addTraceLine(line.origin.empty() && m_lastSource != nullptr ? *m_lastSource : sourceOf(line.origin), line);
    } else if (line.type != Type::Divider) {
        addOtherLine(line);
    } else if (m_pieces.size() < kMostPieces / 2) {
        closeSources();
    }
    if (m_budget.isExceeded()) keepWithinBudget();
}

void LogCollector::addNotUnderstood(std::int64_t lines, std::int64_t number, std::string_view text) {
    m_fileCounts.notUnderstood += lines;
    if (!m_firstNotUnderstood || number < m_firstNotUnderstood->number)
        m_firstNotUnderstood = quoteLogLine(m_file, number, text);
}

/// Handles a record in an unknown layout, a script's output, or prose.
void LogCollector::addOtherLine(const LogLine& line) {
    const bool isUnknown = line.type == LogLine::Type::Unknown;
    if (!isUnknown && line.message.empty()) return;
    const auto found = m_sources.find(line.origin);
    if (isUnknown && found != m_sources.end()) found->second.followsProse = true;
    if (found != m_sources.end() && found->second.foreignLines > 0 &&
        found->second.record.source == OpenRecord::Source::Bare && !found->second.record.isOnlyException)
        closeRecord(found->second);
    const bool isExit = ErrorTally::isBareExitReason(line.text);
    if (isUnknown && !isExit && looksLikeRecord(line.text))
        return beginForeignRecord(sourceOf(line.origin), line, OpenRecord::Source::OtherLog);
    // Other languages print an exception's causes in their own ways.
    const bool followsRecord = found != m_sources.end() && found->second.foreignLines > 0 &&
                               found->second.record.source == OpenRecord::Source::OtherLog;
    const bool isCause = scan::contains(line.message, "Exception") && !isDigit(line.message.front());  // not a frame
    if (isUnknown && followsRecord && isCause && !isProse(line.message)) {
        ++found->second.foreignLines;
        return found->second.record.addException(line.message, line.text, m_lineNumber);
    }
    if (!isExit && !m_isMeantAsLog && m_fileCounts.records == 0) {
        if (isUnknown) addNotUnderstood(1, m_lineNumber, line.text);
        return;
    }
    m_bareLine.begin(line, m_lineNumber, OpenRecord::Source::Bare);
    if (!isExit && isUnknown && m_bareLine.isTelling() && isProse(line.message))
        return addNotUnderstood(1, m_lineNumber, line.text);
    // A message that was copied without its time may still have its exception below it.
    if (!isExit && isUnknown && m_bareLine.isTelling() && m_fileCounts.records == 0)
        return beginForeignRecord(sourceOf(line.origin), line, OpenRecord::Source::Bare);
    if (isExit) m_bareLine.severity = QuotedError::Severity::Exit;
    const RecordSigns::Reading reading = tally(m_bareLine, nullptr);
    if (reading.problem != nullptr) ++(reading.isClients ? m_fileCounts.client : m_fileCounts.loose);
    else if (isUnknown) addNotUnderstood(1, m_lineNumber, line.text);
}

void LogCollector::beginForeignRecord(Source& source, const LogLine& line, OpenRecord::Source writer) {
    closeRecord(source);
    source.isInRecord = source.isAttributed = false;
    source.record.begin(line, m_lineNumber, writer);
    source.foreignLines = 1;
}

void LogCollector::closeRecord(Source& source) {
    if (!source.record.isOpen()) return;
    const RecordSigns::Reading reading = tally(source.record, source.isAttributed ? source.current : nullptr);
    const std::int64_t lines = std::exchange(source.foreignLines, 0);
    if (lines == 0) return;
    const OpenRecord::Part& head = source.record.parts().front();
    const bool needsClient = reading.problem != nullptr && reading.problem->needsClientLog;
    if (reading.isClients || (needsClient && m_fileCounts.client > 0)) {
        m_fileCounts.client += lines;
    } else if (reading.problem != nullptr ? !needsClient : reading.isServers && !source.hasRecords) {
        m_fileCounts.loose += lines;
    } else {
        addNotUnderstood(lines, head.number, head.line);
        if (!reading.isServers && source.record.source == OpenRecord::Source::OtherLog) m_fileCounts.foreign += lines;
    }
}

RecordSigns::Reading LogCollector::tally(OpenRecord& record, PieceWriter* writer) {
    const RecordSigns::Reading reading = record.close();
    // The summary may omit a server's vague or minor problem, so such a record stays eligible for quoting.
    const KnownProblem* known = reading.problem;
    const bool isExplained =
        known != nullptr && (!reading.isServers || (known->harm <= Harm::Refuses && !known->isVague));
    if (reading.isServers || reading.isClients || record.severity == QuotedError::Severity::Exit)
        m_errors.add(record, isExplained, m_file);
    if (reading.problem == nullptr) return reading;
    m_problems.add(reading, record, m_file, writer != nullptr ? &writer->piece() : nullptr);
    const bool isOwnFact = record.isFact && record.parts().size() == 1 && reading.problem->harm == Harm::Refuses;
    const bool isEvent = reading.problem->harm <= Harm::Refuses && !isOwnFact;
    if (writer != nullptr && isEvent) writer->addTrouble(*reading.problem, record);
    return reading;
}

void LogCollector::addTraceLine(Source& source, const LogLine& line) {
    OpenRecord& record = source.record;
    const bool isException = line.type == LogLine::Type::Exception;
    const bool beginsRecord = !record.isOpen() || (isException && record.isEndedBy(line.message));
    if (source.isInRecord) {
        ++m_fileCounts.zooKeeper;
        source.followsProse = false;
        if (isException && source.isAttributed) source.current->addException(line.message, line.text, m_lineNumber);
        if (beginsRecord && !isException) return;
        if (beginsRecord) {  // the JVM prints an uncaught exception below any record
            closeRecord(source);
            return record.begin(line, m_lineNumber, OpenRecord::Source::Server);
        }
    } else if (beginsRecord) {
        return beginForeignRecord(source, line, OpenRecord::Source::Bare);
    } else {
        ++source.foreignLines;
    }
    if (isException) record.addException(line.message, line.text, m_lineNumber);
    else record.addFrame(line.message);
}

void LogCollector::addJsonTrace(Source& source, const LogLine& line) {
    for (const std::string_view text : splitAt('\n', line.trace)) {
        if (text.empty()) continue;
        if (!source.record.isOpen()) {
            source.record.begin(line, m_lineNumber, OpenRecord::Source::Server);
            source.record.isFact = true;  // its message is no warning, so only the exception counts
        }
        if (scan::isBlank(text.front())) {
            source.record.addFrame(scan::trimmed(text));
            continue;
        }
        source.record.addException(text, line.text, m_lineNumber);
        if (source.isAttributed) source.current->addException(scan::trimmed(text), line.text, m_lineNumber);
    }
}

/// In a merged log, daylight saving time ends at one line for all servers, even for those that are down.
void LogCollector::addMergedRecord(Source& source, LogLine line) {
    const LogPiece& before = source.current->piece();
    if (!line.stamp.hasZone &&
        fitsDaylightSaving(line.stamp.time, before.lastStamp - source.movedBy - line.stamp.time)) {
        source.movedBy += kRepeatedHour;
        const Evidence step{Certainty::Inferred, {before.lastLine(), quoteLogLine(m_file, m_lineNumber, line.text)}};
        for (PieceWriter& writer : source.writers) writer.piece().jump = {kRepeatedHour, step};
    }
    line.stamp.time += source.movedBy;
    addRecord(source, line);
}

void LogCollector::addRecord(Source& source, const LogLine& line) {
    using Writer = LogLine::Writer;
    const bool isFirst = !std::exchange(source.hasRecords, true);
    const bool isKnown = line.writer != Writer::Other && matchLogMessage(line.message, m_match);
    bool isServers = line.writer == Writer::Server;
    if (line.writer == Writer::Untold)
        isServers = source.current != nullptr || line.id != kNoServer || (isKnown && isDistinctive(m_match));
    if (!isServers) {
        beginForeignRecord(source, line, OpenRecord::Source::OtherLog);
        return addJsonTrace(source, line);
    }
    if (isFirst && source.record.source == OpenRecord::Source::Bare)  // the end of a record that was cut off
        m_fileCounts.zooKeeper += std::exchange(source.foreignLines, 0);
    closeRecord(source);
    source.isInRecord = true;
    ++m_fileCounts.zooKeeper, ++m_fileCounts.records;
    LogMatch* const match = isKnown ? &m_match : nullptr;

    const MyId id = line.id == kNoServer && isKnown ? m_match.me : line.id;
    PieceWriter* const writer = writerFor(source, line, match, id);
    source.isAttributed = writer != nullptr;
    if (OpenRecord::isWorthALook(line)) source.record.begin(line, m_lineNumber, OpenRecord::Source::Server, match);
    if (writer == nullptr) {
        ++m_fileCounts.unattributed;
    } else {
        source.current = writer;
        if (LogPiece& piece = writer->piece(); piece.id == kNoServer && id != kNoServer) {
            piece.id = id;
            piece.identity = {Certainty::Logged, {quoteLogLine(m_file, m_lineNumber, line.text)}};
        }
        writer->addRecord(line, m_lineNumber, match);
    }
    if (!line.trace.empty()) addJsonTrace(source, line);
}

PieceWriter* LogCollector::writerFor(Source& source, const LogLine& line, const LogMatch* match, MyId id) {
    PieceWriter* const current = source.current;
    if (current == nullptr) return beginPiece(source);
    const bool followsProse = std::exchange(source.followsProse, false);
    const WallTime stamp = line.stamp.time;
    const MyId currentId = current->piece().id;
    const bool maySplit = m_pieces.size() < kMostPieces / 2;
    if (id == kNoServer && source.isInterleaved) return interleavedWriter(source, line, match);
    if (!source.isInterleaved && maySplit) {
        const bool mayBeAnother = id == kNoServer || currentId == kNoServer;
        if (goesBack(current->piece(), stamp) || (mayBeAnother && current->isStart(match))) return beginPiece(source);
        if (followsProse && mayBeAnother && source.proseBreaks++ < kMostProseBreaks) return beginPiece(source);
    }
    if (id == kNoServer || id == currentId || currentId == kNoServer) return current;
    for (auto writer = source.writers.rbegin(); writer != source.writers.rend(); ++writer) {
        if (writer->piece().id != id) continue;
        if (maySplit && goesBack(writer->piece(), stamp)) break;
        const bool isTurn = !followsProse && stamp - writer->piece().lastStamp < kLongestTurn;
        if (isTurn && !source.isInterleaved && ++source.turns >= kTurnsOfInterleaving) beginInterleaving(source);
        return &*writer;
    }
    return beginPiece(source);
}

/// Drops the facts whose server was taken from the preceding line, which is unreliable in interleaved logs.
void LogCollector::beginInterleaving(Source& source) {
    source.isInterleaved = true;
    LogLineParser parser;
    LogMatch match;
    std::set<MyId> seen;
    for (PieceWriter& writer : source.writers) {
        LogPiece& piece = writer.piece();
        const bool isFirstOfServer = seen.insert(piece.id).second;
        const auto isGuessed = [&](const FactDraft& draft) {
            // A start names no server. Before a server's first line it does no harm, but later it would be a restart.
            if (draft.fact.kind == FactKind::Started && isFirstOfServer && !draft.beforeNumber) return false;
            const LogLine line = parser.parse(piece.drafts.lineOf(draft));
            return line.id == kNoServer && !(matchLogMessage(line.message, match) && match.me != kNoServer);
        };
        piece.isMerged = true;
        piece.isGivenUp = piece.id == kNoServer;
        m_fileCounts.unattributed +=
            piece.isGivenUp ? piece.records : static_cast<std::int64_t>(piece.drafts.dropIf(isGuessed));
        writer.forgetPlaces();
    }
}

/// Only what a leader alone logs can be attributed, and only while there is one leader.
PieceWriter* LogCollector::interleavedWriter(Source& source, const LogLine& line, const LogMatch* match) {
    if (!isLeadersBusiness(line, match)) return nullptr;
    PieceWriter* leader = nullptr;
    for (PieceWriter& writer : source.writers) {
        if (!writer.isLeading()) continue;
        if (leader != nullptr) return nullptr;
        leader = &writer;
    }
    return leader;
}

PieceWriter* LogCollector::beginPiece(Source& source) {
    // Each file may have its first piece, however many files there are.
    if (m_pieces.size() >= kMostPieces + m_facts.files.size()) return nullptr;
    LogPiece& piece = m_pieces.emplace_back();
    piece.serial = m_pieces.size();
    piece.file = m_file;
    piece.origin = quotableText(source.origin);
    piece.source = source.number;
    piece.isMerged = source.isInterleaved;
    if (source.writers.size() >= kMostWriters) source.writers.pop_front();
    return &source.writers.emplace_back(piece, m_budget);
}

void LogCollector::keepWithinBudget() {
    m_budget.makeRoom(m_pieces);
    for (auto& [origin, source] : m_sources)
        for (PieceWriter& writer : source.writers) writer.forgetPlaces();
}

}  // namespace zab::real
