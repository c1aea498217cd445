// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the lines of one file after another, counts them, and deals them out to the pieces of the servers.
#pragma once

#include "engine/real_ensemble/logs/error_tally.h"
#include "engine/real_ensemble/logs/piece_writer.h"
#include "engine/real_ensemble/logs/problem_tally.h"

namespace zab::real {

class LogCollector {
public:
    explicit LogCollector(std::size_t factBytes = FactBudget::kUsualBytes) : m_budget(factBytes) {}

    /// In a file that is not `meantAsLog`, such as notes beside the logs, a bare line shows no problem.
    void beginFile(const std::string& name, bool meantAsLog = true);
    /// For `isClean`, see LineStream::isLineClean().
    void addLine(std::string_view text, std::int64_t number, bool isClean = false);
    /// Whether the file has had zero bytes, and no record so far.
    bool looksBinary() const { return m_hasZeros && m_fileCounts.zooKeeper == 0; }
    /// A file with nothing of ZooKeeper counts only if `countsAnyway`. Returns whether it counts.
    bool endFile(std::int64_t bytes, bool countsAnyway);
    LogFacts finish();

private:
    /// The lines of the current file that have the same origin.
    struct Source {
        std::string origin;
        std::size_t number = 0;
        std::deque<PieceWriter> writers;  ///< the latest piece of each server
        PieceWriter* current = nullptr;   ///< the writer of the last record that could be attributed
        bool isInterleaved = false;       ///< servers take turns, so the line before says nothing about a line
        bool isInRecord = false;          ///< the last record was a server's
        bool isAttributed = false;        ///< the last record went to `current`
        bool hasRecords = false, followsProse = false;
        int proseBreaks = 0, turns = 0;
        WallTime movedBy = 0;  ///< This is added to the stamps of an interleaved log, whose clocks have gone back.
        OpenRecord record;
        std::int64_t foreignLines = 0;  ///< of that record, unless it is in a server's log
    };

    Source& sourceOf(std::string_view origin);
    void closeSources();
    void addParsed(const LogLine& line);
    void addMergedRecord(Source& source, LogLine line);
    void addRecord(Source& source, const LogLine& line);
    void addTraceLine(Source& source, const LogLine& line);
    void addJsonTrace(Source& source, const LogLine& line);
    void addOtherLine(const LogLine& line);
    void beginForeignRecord(Source& source, const LogLine& line, OpenRecord::Source writer);
    void closeRecord(Source& source);
    RecordSigns::Reading tally(OpenRecord& record, PieceWriter* writer);
    void addNotUnderstood(std::int64_t lines, std::int64_t number, std::string_view text);
    PieceWriter* writerFor(Source& source, const LogLine& line, const LogMatch* match, MyId id);
    void beginInterleaving(Source& source);
    PieceWriter* interleavedWriter(Source& source, const LogLine& line, const LogMatch* match);
    PieceWriter* beginPiece(Source& source);
    void keepWithinBudget();

    LogLineParser m_parser;
    LogMatch m_match;
    FactBudget m_budget;
    ErrorTally m_errors;
    ProblemTally m_problems;
    OpenRecord m_bareLine;
    LogPieces m_pieces;
    LogFacts m_facts;
    std::size_t m_sourcesSoFar = 0;

    std::string m_path, m_file;  ///< m_file is the name used in citations
    std::int64_t m_lineNumber = 0;
    LineCounts m_fileCounts;
    LineRef m_firstNotUnderstood;
    bool m_hasZeros = false, m_isMeantAsLog = true;
    std::map<std::string, Source, std::less<>> m_sources;
    Source* m_lastSource = nullptr;
};

}  // namespace zab::real
