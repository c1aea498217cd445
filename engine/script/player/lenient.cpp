// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/player/lenient.h"

#include "engine/core/base/phrases.h"
#include "engine/script/player/until.h"
#include "engine/simulator/lab/lab.h"

#include <algorithm>

namespace zab::script {
namespace {

Until::Way outcomeOf(const RunUntil& goal, Lab ahead) {
    constexpr int kMostSteps = 200'000;
    Until until(goal, ahead);
    Until::Way way = Until::Way::Input;
    for (int i = 0; i < kMostSteps && way == Until::Way::Input; ++i) way = until.next(ahead);
    return way;
}

/// The one of that number if it is such a packet, else the oldest that is.
std::optional<std::uint64_t> packetLike(const InputName& name, std::uint64_t number, const World& world) {
    std::optional<std::uint64_t> found;
    world.pending().forEach([&](const PendingInput& in) {
        if (found != number && fits(name, in) && (!found || in.sequence == number || in.sequence < *found))
            found = in.sequence;
    });
    return found;
}

}  // namespace

FittedGoal fittedGoal(const RunUntil& goal, const Lab& lab) {
    const Until::Way way = outcomeOf(goal, lab);
    if (way == Until::Way::Reached) return {goal, false};
    const bool isMissed = way == Until::Way::Missed;
    if (const auto* leads = goal.expect.all.size() == 1 ? std::get_if<that::Leads>(goal.expect.all.data()) : nullptr;
        leads && leads->server && !leaderOf(lab.world())) {
        RunUntil any = goal;
        any.expect = Expect(that::Leads{});
        if (outcomeOf(any, lab) == Until::Way::Reached) return {any, isMissed};
    }
    RunUntil wait;
    wait.time = goal.time;
    return {wait, isMissed};
}

std::uint64_t* packetNumberOf(Command& command) {
    if (auto* c = std::get_if<DropPacket>(&command)) return &c->sequence;
    if (auto* c = std::get_if<DuplicatePacket>(&command)) return &c->sequence;
    if (auto* c = std::get_if<DeliverNext>(&command)) return &c->sequence;
    if (auto* c = std::get_if<DelayPacket>(&command)) return &c->sequence;
    return nullptr;
}

Phrase carryOutFitted(const Statement& statement, Lab& lab) {
    Command command = std::get<Command>(statement.what);
    const World& world = lab.world();
    const auto runs = [&](ServerId s) { return world.host(s).life == Life::Up || world.host(s).life == Life::Frozen; };
    if (auto* start = std::get_if<StartServers>(&command); start && !std::ranges::all_of(start->servers, runs))
        std::erase_if(start->servers, runs);
    if (std::uint64_t* number = packetNumberOf(command); number && statement.packet) {
        const auto found = packetLike(*statement.packet, *number, world);
        if (!found) return say::noSuchInput(*statement.packet);
        *number = *found;
    }
    return lab.execute(command, formatCommand(command, lab.scenario().ensemble.myIds));
}

}  // namespace zab::script
