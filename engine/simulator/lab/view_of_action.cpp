// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/view_of_action.h"

#include "engine/simulator/lab/lab.h"
#include "engine/simulator/lab/milestone.h"
#include "engine/simulator/lab/view_table.h"

#include <algorithm>

namespace zab {
namespace {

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
