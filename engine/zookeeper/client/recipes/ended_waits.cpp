// SPDX-License-Identifier: GPL-3.0-or-later
// A library carries a wait into the session that follows an expiry. After close() or AUTH_FAILED, the waiting call
// throws instead, and the program's next handle knows nothing about it.
#include "engine/core/base/check.h"
#include "engine/zookeeper/client/recipes/recipes.h"

#include <algorithm>

namespace zab {

void Contender::endWait(RecipeContext& c) {
    if (m_step != Step::Over) {  // The EventThread has not reported the end of the handle yet.
        const bool hasHadTurn = m_step == Step::Deleting || (m_step == Step::Holding && !latch());
        // A holder stops holding at once. Its event comes with the next session, where saved runs expect it.
        if (m_step == Step::Holding) be(c, RecipeState::Lost);
        if (m_leaving || (hasHadTurn && m_turnsLeft <= 1)) return;
        sessionIsOver(c);
    }
    m_wants = false;
}

void Recipes::endWaits(SimTime now, ClientId client, Effects& out) {
    std::vector<Request> calls, unsentDeletes;
    RecipeContext context{now, client, {}, m_random, out, calls, unsentDeletes};
    for (std::size_t i = 0; i < size(); ++i) {
        if (auto* contender = std::get_if<Contender>(&m_recipes[i])) contender->endWait(context);
        if (part(i).state == RecipeState::Done) continue;
        if (auto* barrier = std::get_if<Barrier>(&m_recipes[i])) barrier->leave(context);
        if (auto* taker = std::get_if<QueueTake>(&m_recipes[i])) taker->leave(context);
    }
    ZAB_CHECK(calls.empty());
}

bool Recipes::hasGivenUp(const std::string& path) const {
    const auto isLostForGood = [&path](const auto& recipe) {
        return recipe.part().path == path && recipe.part().state == RecipeState::Lost && recipe.over();
    };
    return std::ranges::any_of(m_recipes, [&](const Recipe& recipe) { return std::visit(isLostForGood, recipe); });
}

}  // namespace zab
