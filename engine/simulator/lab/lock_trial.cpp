// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/lock_trial.h"

#include "engine/simulator/lab/lab.h"

#include <algorithm>
#include <array>
#include <optional>

namespace zab {
namespace {

RecipeHandover playLockTrial(bool isNaive, int waiting) {
    Scenario scenario;
    scenario.ensemble.members = {{ServerId{1}}, {ServerId{2}}, {ServerId{3}}};
    Lab lab(scenario, false);
    const auto give = [&lab](const Command& command) {
        lab.execute(command);
        const SimTime end = lab.world().now() + sec(1);
        for (bool goesOn = true; goesOn;) goesOn = lab.stepInput(end);
    };
    RecipeOptions lock;
    lock.path = "/lock";
    lock.naive = isNaive;
    const ClientId holder{1}, last{waiting + 1};
    give(StartServers{{ServerId{1}, ServerId{2}, ServerId{3}}});
    give(ConnectClient{holder, {}, {}, last});
    give(StartRecipe{holder, lock, {}});
    give(StartRecipe{ClientId{2}, lock, waiting > 1 ? last : ClientId{}});
    give(LeaveRecipe{holder, RecipeEnd::Release, lock.path, {}});
    const RecipeObserver::Tally* tally = lab.recipes().find(lock.path);
    return tally ? tally->handover : RecipeHandover();
}

}  // namespace

RecipeHandover handoverInTrial(bool isNaive, int waiting) {
    thread_local std::array<std::array<std::optional<RecipeHandover>, kMostWaitingInTrial>, 2> played;
    static_assert(std::is_trivially_destructible_v<decltype(played)>);
    const int count = std::clamp(waiting, 1, kMostWaitingInTrial);
    std::optional<RecipeHandover>& known = played[isNaive ? 1 : 0][static_cast<std::size_t>(count - 1)];
    if (!known) known = playLockTrial(isNaive, count);
    return *known;
}

}  // namespace zab
