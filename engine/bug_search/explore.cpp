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

}  // namespace

ExploreResult explore(const Script& script, const ExploreOptions& options, const std::function<bool(const ExploreProgress&)>& progress) {
    ExploreResult result;
    const Stage stage(script);
    result.problem = stage.problem();
    if (result.problem.empty()) result.problem = cannotFit(stage, options);
    if (!result.problem.empty()) {
        result.end = ExploreResult::End::BadInput;
        return result;
    }
    std::vector<Move> path;
    std::optional<Property> property;
    auto names = options.symmetry ? renamings(stage.lab().world(), stage.checker(), Purse(options.budgets)) : std::vector<Renaming>();
    for (bool again = true; again; names.clear()) {
        Shared shared;
        shared.renamings = names;
        result = {};
        path.clear();
        result.renamings = names.size() + 1;
        if (options.order == ExploreOptions::Order::Depth) property = DepthSearch(stage, options, shared, result, progress).run(path);
        else property = BreadthSearch(stage, options, shared, result, progress).run(path);
        again = shared.asymmetric;
    }
    if (!property) return result;
    const auto finding = stage.finding(path, *property, options.budgets);
    ZAB_CHECK(finding.has_value());   // the run that is played again comes to the same end
    result.findings.push_back(*finding);
    result.end = ExploreResult::End::Found;
    return result;
}

}  // namespace zab
