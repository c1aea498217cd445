// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/view_of_action.h"

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/lab/milestone.h"

#include <algorithm>

namespace zab {
namespace {

template <class... Kinds>
bool isCommandOf(const Command& command) {
    return (std::holds_alternative<Kinds>(command) || ...);
}

/// None for a command that fits any view, such as a caption or a delayed message.
std::optional<ViewKind> viewOfCommand(const Command& command) {
    if (const auto* call = std::get_if<ClientCall>(&command))
        return call->request.watch() || call->request.op() == OpCode::AddWatch ? ViewKind::Tree : ViewKind::Writes;
    if (isCommandOf<ClientLoad>(command)) return ViewKind::Writes;
    if (isCommandOf<StartRecipe, LeaveRecipe, UseResource, ClaimLock>(command)) return ViewKind::Locks;
    if (isCommandOf<ExpireSession>(command)) return ViewKind::Tree;
    if (isCommandOf<DisconnectSession, RefuseConnections>(command)) return ViewKind::Overview;
    if (isCommandOf<StartServers, CrashServer, Partition, HealAll>(command)) return ViewKind::Overview;
    return std::nullopt;
}

/// A leader that has crashed or stepped down is in no quorum's way, so the others hold a real election.
bool hasServingLeader(const World& world) {
    return std::ranges::any_of(world.config().members, [&world](const MemberConfig& member) {
        const Host& host = world.host(member.id);
        return host.life == Life::Up && host.server.replica().state() == ServerState::Leading &&
               host.server.replica().serving();
    });
}

}  // namespace

ViewKind viewOfAction(const Lab& lab) {
    constexpr std::ptrdiff_t kCommands = 200;
    constexpr EventId kEvents = 4096;
    if (lab.scenario().eureka.on) return ViewKind::Cap;
    const std::vector<LoggedCommand>& all = lab.commands();
    const auto end = std::ranges::partition_point(all, [&lab](const LoggedCommand& c) { return c.step < lab.step(); });
    std::optional<ViewKind> chosen;
    SimTime since;
    for (auto at = end; !chosen && at != all.begin() && end - at < kCommands;) {
        chosen = viewOfCommand((--at)->command);
        since = at->time;
    }
    const Trace& trace = lab.trace();
    const bool hasLeader = hasServingLeader(lab.world());
    for (EventId id = trace.size() - 1; trace.has(id) && trace.size() - id < kEvents; --id) {
        const Event& e = trace.at(id);
        if (e.time < since) break;
        if (lacksWrites(e)) return ViewKind::Logs;
        if (!hasLeader && (e.kind == EventKind::RoundStarted || e.kind == EventKind::LeaderElected))
            return ViewKind::Election;
        if (e.kind == EventKind::WatchFired && chosen == ViewKind::Writes) return ViewKind::Tree;
    }
    return chosen.value_or(ViewKind::Overview);
}

}  // namespace zab
