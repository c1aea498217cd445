// SPDX-License-Identifier: GPL-3.0-or-later
// Deals lines out to the pieces of the servers. Since 3.8 most lines do not name their server, so a line without an id
// goes where the line before it went, unless something suggests that another log has begun.
#include "engine/real_ensemble/logs/log_collector.h"

#include "engine/real_ensemble/logs/text_scan.h"

#include <algorithm>
#include <utility>

namespace zab::real {

namespace {

// These bound the memory, whatever the input is.
constexpr std::size_t kMostOrigins = 256, kMostPieces = 10'000, kMostWriters = 64, kLongestOrigin = 200;
constexpr int kMostProseBreaks = 64;
/// Threads stamp a line before they write it, so stamps go back a little.
constexpr WallTime kUsualDisorder = 1000;
/// So many quick returns to an earlier server show that the lines of several are mixed.
constexpr int kTurnsOfInterleaving = 3;
constexpr WallTime kLongestTurn = 60'000;

bool goesBack(const LogPiece& piece, WallTime stamp) {
    return stamp < piece.lastStamp - kUsualDisorder || stamp < piece.firstStamp;
}

/// Other programs start, stop and fail in the same words.
bool isDistinctive(const LogMatch& match) {
    using enum FactKind;
    const FactKind kind = match.fact.kind;
    if (kind == Started) return match.pattern->use == LogPattern::Use::LateStart;
    return kind != Stopping && kind != Trouble && kind != LeaderShutdown && kind != JvmPause && kind != SeekingLeader;
}

bool isLeadersBusiness(const LogLine& line, const LogMatch* match) {
    using enum FactKind;
    if (line.thread.starts_with("LearnerHandler-") || line.thread == "SessionTracker") return true;
    if (match == nullptr) return false;
    const FactKind kind = match->fact.kind;
    return kind == LearnerJoined || kind == SyncCompared || kind == SyncSent || kind == SessionExpiring;
}

}  // namespace

void LogCollector::beginFile(const std::string& name) {
    m_file = name;
    m_fileCounts = {};
    m_firstNotUnderstood = {};
    m_hasZeros = false;
}

void LogCollector::endFile(std::int64_t bytes, bool countsAnyway) {
    closeSources();
    if (m_fileCounts.zooKeeper == 0 && !countsAnyway) return;
    LineCounts& counts = m_facts.counts;
    counts.bytes += bytes;
    counts.lines += m_fileCounts.lines;
    counts.zooKeeper += m_fileCounts.zooKeeper;
    counts.notUnderstood += m_fileCounts.notUnderstood;
    counts.unattributed += m_fileCounts.unattributed;
    if (!m_facts.firstNotUnderstood) m_facts.firstNotUnderstood = m_firstNotUnderstood;
    m_facts.files.push_back(m_file);
}

LogFacts LogCollector::finish() {
    m_facts.counts.droppedFacts = m_budget.dropped();
    m_facts.unexplained = m_errors.finish();
    std::erase_if(m_pieces, [](const LogPiece& piece) { return piece.isGivenUp; });
    for (LogPiece& piece : m_pieces) piece.facts = piece.drafts.finish(piece.file);
    turnNewestFirstPieces(m_pieces);
    identifyLogPieces(m_pieces);
    m_facts.servers = joinLogPieces(m_pieces);
    return std::move(m_facts);
}

void LogCollector::closeSources() {
    for (auto& [origin, source] : m_sources) {
        if (source.suspect.isOpen()) m_errors.close(source.suspect, m_file);
        m_fileCounts.notUnderstood += source.orphans;
        if (source.orphans > 0 && (!m_firstNotUnderstood || source.firstOrphan->number < m_firstNotUnderstood->number))
            m_firstNotUnderstood = source.firstOrphan;
    }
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

void LogCollector::addLine(std::string_view text) {
    using Type = LogLine::Type;
    ++m_fileCounts.lines;
    // In a tar archive, a header and its zeros come before each file's first line.
    if (const std::size_t zero = text.find('\0'); zero != scan::kNowhere) {
        m_hasZeros = true;
        if (scan::contains(text, "ustar") && m_pieces.size() < kMostPieces / 2) closeSources();
        if (!text.ends_with('\0')) text.remove_prefix(text.rfind('\0') + 1);
    }
    const LogLine line = m_parser.parse(text);
    if (line.type == Type::Unknown || line.type == Type::Blank)
        m_errors.addBareLine(line.text, m_fileCounts.lines, m_file);
    if (line.type == Type::Record) {
        addRecord(sourceOf(line.origin), line);
    } else if (line.type == Type::Exception || line.type == Type::Frame) {
        addTraceLine(sourceOf(line.origin), line);
    } else if (line.type == Type::Unknown) {
        addNotUnderstood(line.text);
        if (const auto found = m_sources.find(line.origin); found != m_sources.end()) found->second.followsProse = true;
    } else if (line.type == Type::Divider && m_pieces.size() < kMostPieces / 2) {
        closeSources();
    }
    if (m_budget.isExceeded()) keepWithinBudget();
}

void LogCollector::addNotUnderstood(std::string_view text) {
    ++m_fileCounts.notUnderstood;
    if (!m_firstNotUnderstood) m_firstNotUnderstood = quoteLogLine(m_file, m_fileCounts.lines, text);
}

void LogCollector::addTraceLine(Source& source, const LogLine& line) {
    if (!source.hasRecords) {
        if (source.orphans++ == 0) source.firstOrphan = quoteLogLine(m_file, m_fileCounts.lines, line.text);
        return;
    }
    if (!source.isInRecord) return addNotUnderstood(line.text);
    ++m_fileCounts.zooKeeper;
    source.followsProse = false;
    if (line.type == LogLine::Type::Exception) addException(source, line.message, line.text);
}

void LogCollector::addException(Source& source, std::string_view exception, std::string_view wholeLine) const {
    source.suspect.addException(exception, wholeLine, m_fileCounts.lines, source.isAttributed);
    if (source.isAttributed) source.current->addException(exception, wholeLine, m_fileCounts.lines);
}

void LogCollector::addRecord(Source& source, const LogLine& line) {
    using Writer = LogLine::Writer;
    source.hasRecords = true;
    if (source.suspect.isOpen()) m_errors.close(source.suspect, m_file);
    bool isKnown = line.writer != Writer::Other && matchLogMessage(line.message, m_match);
    source.isInRecord = line.writer == Writer::Server;
    if (line.writer == Writer::Untold)
        source.isInRecord = source.current != nullptr || line.id != kNoServer || (isKnown && isDistinctive(m_match));
    if (!source.isInRecord) return addNotUnderstood(line.text);
    m_fileCounts.zooKeeper += 1 + std::exchange(source.orphans, 0);
    if (!isKnown && line.isWarning) isKnown = matchLogTrouble(line.message, m_match);
    LogMatch* const match = isKnown ? &m_match : nullptr;

    const MyId id = line.id == kNoServer && isKnown ? m_match.me : line.id;
    PieceWriter* const writer = writerFor(source, line, match, id);
    source.isAttributed = writer != nullptr;
    if (SuspectRecord::isWorthALook(line)) source.suspect.begin(line, m_fileCounts.lines, match, source.isAttributed);
    if (writer == nullptr) {
        ++m_fileCounts.unattributed;
    } else {
        source.current = writer;
        if (LogPiece& piece = writer->piece(); piece.id == kNoServer && id != kNoServer) {
            piece.id = id;
            piece.identity = {Certainty::Logged, {quoteLogLine(m_file, m_fileCounts.lines, line.text)}};
        }
        writer->addRecord(line, m_fileCounts.lines, match);
    }
    for (std::string_view trace = line.trace; !trace.empty();) {
        const std::size_t end = std::min(trace.find('\n'), trace.size());
        if (end > 0 && !scan::isBlank(trace.front()))
            addException(source, scan::trimmed(trace.substr(0, end)), line.text);
        trace.remove_prefix(std::min(end + 1, trace.size()));
    }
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

/// What was attributed by the line before it turns out to have been a guess.
void LogCollector::beginInterleaving(Source& source) {
    source.isInterleaved = true;
    LogLineParser parser;
    LogMatch match;
    for (PieceWriter& writer : source.writers) {
        LogPiece& piece = writer.piece();
        const auto isGuessed = [&](const FactDraft& draft) {
            // The next line with an id follows a start within milliseconds.
            if (draft.fact.kind == FactKind::Started) return false;
            const LogLine line = parser.parse(piece.drafts.lineOf(draft));
            return line.id == kNoServer && !(matchLogMessage(line.message, match) && match.me != kNoServer);
        };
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
    piece.file = m_file;
    piece.origin = quotableText(source.origin);
    piece.source = source.number;
    if (source.writers.size() >= kMostWriters) source.writers.pop_front();
    return &source.writers.emplace_back(piece, m_budget);
}

void LogCollector::keepWithinBudget() {
    m_budget.makeRoom(m_pieces);
    for (auto& [origin, source] : m_sources)
        for (PieceWriter& writer : source.writers) writer.forgetPlaces();
}

}  // namespace zab::real
