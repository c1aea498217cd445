// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the facts of one piece from its records, and remembers what a later line needs of an earlier one.
#pragma once

#include "engine/logs/fact_budget.h"
#include "engine/logs/log_line.h"
#include "engine/logs/log_patterns.h"

#include <map>

namespace zab::real {

class PieceWriter {
public:
    PieceWriter(LogPiece& piece, FactBudget& budget) : m_piece(&piece), m_budget(&budget) {}

    LogPiece& piece() const { return *m_piece; }
    bool isLeading() const { return m_isLeading; }
    /// Whether this record is the first of a new process.
    bool isStart(const LogMatch* match) const;
    /// `match` is null for a record that fits no pattern. Its fact is moved from.
    void addRecord(const LogLine& line, std::int64_t number, LogMatch* match);
    /// The head or a cause of the stack trace below the last record.
    void addException(std::string_view exception, std::string_view wholeLine, std::int64_t number);
    /// After facts were dropped.
    void forgetPlaces();

private:
    struct Run {
        std::size_t place = 0;
        int length = 0;
    };
    struct Reason {
        std::string text;
        LineRef line;
        WallTime stamp = 0;
    };

    void useMatch(const LogLine& line, std::int64_t number, LogMatch& match);
    void addDroppedSession(std::string_view exception, std::string_view wholeLine, std::int64_t number);
    bool wasRenewed(const Fact& fact) const;
    void nameLostLearner(MyId peer, const std::string& thread);
    void explainLoss(Fact& fact);
    bool folds(const Fact& fact);
    void add(Fact&& fact);

    LogPiece* m_piece;
    FactBudget* m_budget;
    bool m_isLeading = false, m_awaitsPeer = false, m_rereadsConfiguration = false;
    std::optional<std::size_t> m_awaitsException;          ///< a place in the facts
    std::optional<std::string> m_awaitingReason;           ///< a key of m_reasons
    std::optional<TroubleKind> m_lastTrouble;              ///< of the last record and its stack trace
    WallTime m_stamp = 0;                                  ///< of the last record
    WallTime m_lastChange = 0;                             ///< of the state
    std::map<std::string, Reason, std::less<>> m_reasons;  ///< by thread
    std::vector<MyId> m_droppedLearners;                   ///< whose goodbyes are still to come
    std::map<std::uint64_t, Run> m_runs;                   ///< by what the repeated facts are about
};

}  // namespace zab::real
