// SPDX-License-Identifier: GPL-3.0-or-later
// One way to its end, then the next: finds deep states with little memory, and not the shortest way to them.
#pragma once

#include "engine/bug_search/explore.h"
#include "engine/bug_search/stage.h"
#include "engine/bug_search/state_space.h"
#include "engine/bug_search/visited.h"

#include <functional>
#include <optional>
#include <vector>

namespace zab {

class DepthSearch {
public:
    using Progress = std::function<bool(const ExploreProgress&)>;
    DepthSearch(const Stage& stage, const ExploreOptions& options, Shared& shared, ExploreResult& result, const Progress& progress)
        : m_options(options), m_result(result), m_progress(progress), m_shared(shared), m_space(shared, stage.lab().world(), options.property) {
        m_stack.push_back({m_space.first(stage.lab().world(), stage.checker(), Purse(options.budgets)), {}, 0});
        result.totals.distinct = result.totals.generated = 1;
        m_violated = m_space.violated(m_stack.back().state);
        m_visited.insert(m_space.digest(m_stack.back().state));
        m_space.moves(m_stack.back().state, m_stack.back().moves);
    }
    /// Searches until the next progress report. False when the search is over.
    bool advance();
    std::optional<Property> finish(std::vector<Move>& path);

private:
    struct Frame {
        State state;
        std::vector<Move> moves;
        std::size_t next;
    };
    bool mayGoOn();
    const ExploreOptions& m_options;
    ExploreResult& m_result;
    const Progress& m_progress;
    Shared& m_shared;
    StateSpace m_space;
    Visited m_visited;
    std::vector<Frame> m_stack;
    std::optional<Property> m_violated;
    std::uint64_t m_told = 0;
    bool m_cutShort = false;
};

}  // namespace zab
