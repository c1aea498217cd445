// SPDX-License-Identifier: GPL-3.0-or-later
// Chaos testing or model checking as the work of a Job: first the search, then the shrinking of each finding.
#pragma once

#include "engine/bug_search/chaos.h"
#include "engine/bug_search/explore.h"
#include "engine/bug_search/small_runs.h"
#include "engine/runtime/host/job.h"

#include <mutex>
#include <string>
#include <variant>
#include <vector>

namespace zab {

struct Exploration {
    Script script;
    ExploreOptions options;
};
using Hunt = std::variant<ChaosOptions, Exploration>;

/// The progress and the results of a search.
struct HuntReport {
    /// Done: every seed was played, every state was seen, or something was found. Bounded: the model checker reached
    /// its limit on depth or states.
    enum class End : std::uint8_t { Running, Done, Bounded, Memory, Cancelled, Failed } end = End::Running;
    Phrase problem;            ///< why it failed
    bool shrinking = false;    ///< the findings are being shortened
    int replays = 0;           ///< runs played to shorten them
    std::uint64_t seed = 0;    ///< chaos testing: the last seed played
    ChaosCounts counts;        ///< chaos testing
    ExploreProgress explored;  ///< model checking
    std::vector<Finding> findings;
    std::vector<RuleId> rulesHit;  ///< set when the search ends
};

class HuntWork {
public:
    explicit HuntWork(Hunt hunt) : m_hunt(std::move(hunt)) {}

    /// Does one seed, one batch of states or one slice of shrinking. False at the end. A stopped search keeps its
    /// findings.
    bool advance(const Job::Control& control);
    /// Any thread may call this.
    HuntReport report() const;

private:
    void search(const ChaosOptions& options, const Job::Control& control);
    void search(const Exploration& exploration, const Job::Control& control);
    Slices<ShortRun> beginShrinking(const Finding& finding, const Job::Control& control);
    void shrinkFinding(Finding& finding, const Job::Control& control);

    Hunt m_hunt;
    HuntReport::End m_searchEnd = HuntReport::End::Running;
    Coverage m_coverage;
    Slices<ExploreResult> m_explore;
    std::optional<ShortRuns> m_shortRuns;
    Slices<ShortRun> m_shrinking;  ///< This shrinks the finding at index m_shrunk.
    std::uint64_t m_seedsPlayed = 0;
    std::size_t m_shrunk = 0;
    mutable std::mutex m_mutex;
    HuntReport m_report;  ///< only advance() writes it, and holds the mutex while it does
};

}  // namespace zab
