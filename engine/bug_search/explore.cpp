// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/bug_search/explore.h"

#include "engine/bug_search/breadth_search.h"
#include "engine/bug_search/depth_search.h"
#include "engine/bug_search/stage.h"
#include "engine/bug_search/symmetry.h"
#include "engine/core/base/phrases.h"

namespace zab {
namespace {

Phrase cannotFit(const Stage& stage, const ExploreOptions& options) {
    const World& world = stage.lab().world();
    const bool connected = std::any_of(world.clients().begin(), world.clients().end(), [](const auto& c) { return c->client.isAlive(); });
    if (options.budgets.writes > 0 && !connected) return say::writesNeedClient;
    const bool hasSaidWho = std::any_of(world.clients().begin(), world.clients().end(), [](const auto& c) { return c->client.isAlive() && !c->client.auth().empty(); });
    if (options.budgets.reconfigs > 0 && (!world.config().reconfigEnabled || !hasSaidWho)) return say::reconfigsNeedSuperUser;
    if (options.budgets.heals > 0 && options.budgets.cuts == 0) {
        for (int a = 1; a <= world.config().serverCount(); ++a)
            for (int b = 1; b <= world.config().serverCount(); ++b)
                if (world.line(ServerId{a}, ServerId{b}).cut) return {};
        return say::nothingToHeal;
    }
    return {};
}

class SlicedExploration {
public:
    SlicedExploration(Script script, const ExploreOptions& options, DepthSearch::Progress progress)
        : m_script(std::move(script)), m_options(options), m_progress(std::move(progress)), m_stage(m_script) {
        m_result.problem = m_stage.problem();
        if (m_result.problem.empty()) m_result.problem = cannotFit(m_stage, options);
        if (!m_result.problem.empty()) m_result.end = ExploreResult::End::BadInput;
        else begin(options.symmetry ? renamings(m_stage.lab().world(), m_stage.checker(), Purse(options.budgets)) : std::vector<Renaming>());
    }

    std::optional<ExploreResult> next() {
        if (!m_shared) return m_result;
        if (m_depth ? m_depth->advance() : m_breadth->advance()) return {};
        std::vector<Move> path;
        const std::optional<Property> property = m_depth ? m_depth->finish(path) : m_breadth->finish(path);
        const bool again = m_shared->asymmetric;
        m_depth.reset(), m_breadth.reset(), m_shared.reset();
        if (again) {
            begin({});
        } else if (property) {
            const auto finding = m_stage.finding(path, *property, m_options.budgets);
            ZAB_CHECK(finding.has_value());   // the run that is played again comes to the same end
            m_result.findings.push_back(*finding);
            m_result.end = ExploreResult::End::Found;
        }
        return {};
    }

private:
    void begin(const std::vector<Renaming>& names) {
        m_shared = std::make_unique<Shared>();
        m_shared->renamings = names;
        m_result = {};
        m_result.renamings = names.size() + 1;
        if (m_options.order == ExploreOptions::Order::Depth) m_depth.emplace(m_stage, m_options, *m_shared, m_result, m_progress);
        else m_breadth.emplace(m_stage, m_options, *m_shared, m_result, m_progress);
    }

    const Script m_script;
    const ExploreOptions m_options;
    const DepthSearch::Progress m_progress;
    const Stage m_stage;
    ExploreResult m_result;
    std::unique_ptr<Shared> m_shared;   ///< null once the result is complete
    std::optional<DepthSearch> m_depth;
    std::optional<BreadthSearch> m_breadth;
};

}  // namespace

Slices<ExploreResult> exploreInSlices(Script script, const ExploreOptions& options, std::function<bool(const ExploreProgress&)> progress) {
    return [search = std::make_shared<SlicedExploration>(std::move(script), options, std::move(progress))] { return search->next(); };
}

ExploreResult explore(const Script& script, const ExploreOptions& options, const std::function<bool(const ExploreProgress&)>& progress) {
    return finishSlices(exploreInSlices(script, options, progress));
}

}  // namespace zab
