// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the facts of one piece from its records, and remembers what a later line needs of an earlier one.
#pragma once

#include "engine/real_ensemble/logs/fact_budget.h"
#include "engine/real_ensemble/logs/log_line.h"
#include "engine/real_ensemble/logs/log_patterns.h"
#include "engine/real_ensemble/logs/open_record.h"

#include <map>

namespace zab::real {

class PieceWriter {
public:
    PieceWriter(LogPiece& piece, FactBudget& budget) : m_piece(&piece), m_budget(&budget) {}

    LogPiece& piece() const { return *m_piece; }
    bool isLeading() const { return m_isLeading; }
    /// Whether this record is the first of a new process.
    bool isStart(const LogMatch* match) const;
    /// `match` is null for a record that fits no pattern. Its fact gets its stamp, and may change.
    void addRecord(const LogLine& line, std::int64_t number, LogMatch* match);
    /// Adds the first line or a "Caused by" line of the stack trace below the last record.
    void addException(std::string_view exception, std::string_view wholeLine, std::int64_t number);
    /// Adds the problem that the last record shows, once its stack trace is complete.
    void addTrouble(const KnownProblem& problem, const OpenRecord& record);
    /// Call this after facts were dropped, because the stored positions of drafts are then stale.
    void forgetPlaces();

private:
    struct Run {
        std::size_t place = 0;
        int length = 0;
    };
    struct Reason {
        std::string text, line;
        std::int64_t number = 0;  ///< of the line
        WallTime stamp = 0;
    };

    void useMatch(const LogLine& line, std::int64_t number, LogMatch& match);
    void addMatchedFact(const LogLine& line, std::int64_t number, LogMatch& match);
    void addDroppedSession(std::string_view exception, std::string_view wholeLine, std::int64_t number);
    bool wasRenewed(const FactValues& fact) const;
    void nameLostLearner(MyId peer, const std::string& thread);
    void addLoss(FactValues& fact, FactTexts& texts);
    void takeUp(FactValues& fact, std::string_view text);
    bool folds(const FactValues& fact);
    void add(const FactValues& fact, const FactTexts& texts);
    NumberedLine lastRecord() const { return {m_piece->lastNumber, m_piece->lastText}; }

    LogPiece* m_piece;
    FactBudget* m_budget;
    bool m_isLeading = false, m_awaitsPeer = false, m_rereadsConfiguration = false;
    bool m_awaitsException = false;                        ///< the last draft is waiting for its exception
    std::string m_text;                                    ///< the text of the current fact
    std::optional<std::string> m_awaitingReason;           ///< a key of m_reasons
    WallTime m_stamp = 0;                                  ///< the time of the last record
    WallTime m_lastChange = 0;                             ///< the time of the last state change
    std::map<std::string, Reason, std::less<>> m_reasons;  ///< by thread
    std::vector<MyId> m_droppedLearners;                   ///< learners whose "GOODBYE" lines are still to come
    std::map<std::uint64_t, Run> m_runs;                   ///< by what the repeated facts are about
};

}  // namespace zab::real
