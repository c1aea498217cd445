// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the lines of one file after another, counts them, and deals them out to the pieces of the servers.
#pragma once

#include "engine/real_ensemble/logs/error_tally.h"
#include "engine/real_ensemble/logs/piece_writer.h"

namespace zab::real {

class LogCollector {
public:
    explicit LogCollector(std::size_t factBytes = FactBudget::kUsualBytes) : m_budget(factBytes) {}

    void beginFile(const std::string& name);
    void addLine(std::string_view text);
    /// Whether the file has had zero bytes, and no record so far.
    bool looksBinary() const { return m_hasZeros && m_fileCounts.zooKeeper == 0; }
    /// A file without a record counts only if `countsAnyway`.
    void endFile(std::int64_t bytes, bool countsAnyway);
    LogFacts finish();

private:
    /// The lines of the current file that have the same origin.
    struct Source {
        std::string origin;
        std::size_t number = 0;
        std::deque<PieceWriter> writers;  ///< the latest piece of each server
        PieceWriter* current = nullptr;   ///< it got the last record that could be attributed
        bool isInterleaved = false;       ///< servers take turns, so the line before says nothing about a line
        bool isInRecord = false;          ///< the last record was a server's
        bool isAttributed = false;        ///< and went to `current`
        bool hasRecords = false, followsProse = false;
        int proseBreaks = 0, turns = 0;
        std::int64_t orphans = 0;  ///< lines of a stack trace whose record was cut off
        LineRef firstOrphan;
        SuspectRecord suspect;
    };

    Source& sourceOf(std::string_view origin);
    void closeSources();
    void addRecord(Source& source, const LogLine& line);
    void addTraceLine(Source& source, const LogLine& line);
    void addException(Source& source, std::string_view exception, std::string_view wholeLine) const;
    void addNotUnderstood(std::string_view text);
    PieceWriter* writerFor(Source& source, const LogLine& line, const LogMatch* match, MyId id);
    void beginInterleaving(Source& source);
    PieceWriter* interleavedWriter(Source& source, const LogLine& line, const LogMatch* match);
    PieceWriter* beginPiece(Source& source);
    void keepWithinBudget();

    LogLineParser m_parser;
    LogMatch m_match;
    FactBudget m_budget;
    ErrorTally m_errors;
    LogPieces m_pieces;
    LogFacts m_facts;
    std::size_t m_sourcesSoFar = 0;

    std::string m_file;
    LineCounts m_fileCounts;
    LineRef m_firstNotUnderstood;
    bool m_hasZeros = false;
    std::map<std::string, Source, std::less<>> m_sources;
    Source* m_lastSource = nullptr;
};

}  // namespace zab::real
