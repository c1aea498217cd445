// SPDX-License-Identifier: GPL-3.0-or-later
// A run as lines for a terminal: every event of a short run, and the key moments of a long one with repeats folded.
#pragma once

#include "ui/words/narration/interest_filter.h"
#include "ui/words/narration/key_moments.h"
#include "ui/words/narration/run_summary.h"

#include <functional>

namespace zab {

struct TranscriptEntry {
    SimTime time;
    QStringList lines;  ///< more than one only for a text of a lesson
    bool isOfLesson = false;
};

/// The event in the voice Log. `below`: lines that belong under a text of a lesson.
TranscriptEntry entryOf(const Event& e, const Trace& trace, const QStringList& below = {});
/// The time in one column and the lines in another, with a newline at the end.
QString inColumns(const TranscriptEntry& entry, const Trace& trace);

/// It holds back a bounded number of lines, so its memory does not grow with the run.
class Transcript {
public:
    enum class Length : std::uint8_t {
        Automatic,  ///< Everything up to kMostLines, and KeyMoments for a longer run
        Everything,
        KeyMoments,
        Nothing,  ///< only the summary is wanted
    };
    static constexpr std::size_t kMostLines = 5000;
    using Print = std::function<void(const TranscriptEntry&)>;

    Transcript(const Trace& trace, const Interest& interest, Length length, Print print);
    Transcript(const Transcript&) = delete;
    Transcript& operator=(const Transcript&) = delete;

    /// Every event of the run, in order.
    void take(const Event& e, const QStringList& below = {});
    /// Prints what was held back.
    void finish();

    bool isLong() const { return m_matches > kMostLines; }
    bool isShortened() const { return m_length == Length::KeyMoments; }
    /// How many events have passed the filter, without pings and timers.
    std::size_t matches() const { return m_matches; }
    const RunSummary& summary() const { return m_summary; }

private:
    /// Events are alike if they differ only in their data: kind, rule, actor, and what else tells two sentences apart.
    using Likeness = std::tuple<EventKind, RuleId, ActorId, std::int64_t, std::int64_t>;
    struct Fold {
        TranscriptEntry first;
        std::int64_t repeats = 0;
        SimTime last = {};
    };
    Likeness likenessOf(const Event& e) const;
    void takeKeyMoment(const Event& e, std::optional<KeyMoment::Weight> weight, const QStringList& below);
    void endFolds();
    void tellKeyMoment(TranscriptEntry entry);
    void settle(Length length);

    const Trace& m_trace;
    Length m_length;
    Print m_print;
    InterestFilter m_filter;
    RunSummary m_summary;
    OpenCalls m_calls;
    KeyMomentFinder m_finder;
    std::size_t m_matches = 0;
    std::vector<TranscriptEntry> m_heldEvents, m_heldMoments;  ///< while the length is not known
    std::vector<Fold> m_folds;                                 ///< since the last fault, outcome or text of a lesson
    std::map<Likeness, std::size_t> m_foldOf;
};

}  // namespace zab
