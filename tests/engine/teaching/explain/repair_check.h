// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that a button does what its label says, to something that needs it.
#pragma once

#include "engine/simulator/verdicts/replies.h"
#include "tests/engine/teaching/explain/run_facts.h"

#include <span>

namespace zab::tests {

class RepairCheck : RunFacts {
public:
    RepairCheck(const Lab& lab, const ClusterView& view, const Clause& label, std::span<const Command> commands)
        : RunFacts(lab, view, label), m_commands(commands) {}

    bool isTrue() const {
        const std::size_t size = m_commands.size();
        switch (m_clause.id) {
            case FixRead: return size == 1 && readsZnode(opAt(0));
            case FixSyncAndRead: return size == 2 && endsWithSyncAndRead();
            case FixAllAndRead: return size > 2 && endsWithSyncAndRead() && healsServers();
            case FixEverything: return size > 1 && healsServers();
            default: return size > 0 && std::ranges::all_of(m_commands, [this](const Command& c) { return fits(c); });
        }
    }

private:
    using enum ClauseId;

    OpCode opAt(std::size_t i) const { return std::get<ClientCall>(m_commands[i]).request.op(); }
    bool endsWithSyncAndRead() const {
        return opAt(m_commands.size() - 2) == OpCode::Sync && readsZnode(opAt(m_commands.size() - 1));
    }
    bool healsServers() const {
        Lab copy = m_lab;
        for (const Command& command : m_commands) copy.execute(command);
        const ClusterView healed = copy.view();
        const auto isBroken = [](const ServerView& s) {
            return s.member && (s.life == ServerLife::Down || s.life == ServerLife::Frozen || s.dataLogDirFull);
        };
        return std::ranges::none_of(healed.servers, isBroken) && !hasCut(healed);
    }
    static bool hasCut(const ClusterView& view) {
        return std::ranges::any_of(view.links, [](const LinkView& l) { return l.cutAB || l.cutBA; }) ||
               std::ranges::any_of(view.clients, [](const ClientView& c) { return !c.cutFrom.empty(); });
    }

    bool fits(const Command& c) const {
        const World& world = m_lab.world();
        switch (m_clause.id) {
            case FixHeal: return std::holds_alternative<HealAll>(c) && hasCut(m_view);
            case FixStart:
                return each([&c](const ServerView& s) {
                    return !isRunning(s) && std::ranges::count(std::get<StartServers>(c).servers, s.id) > 0;
                });
            case FixThaw:
                if (actor(1).isClient())
                    return client().frozen && std::get<FreezeClient>(c) == FreezeClient{client().id, false};
                return server(1).life == ServerLife::Frozen &&
                       std::get<FreezeServer>(c) == FreezeServer{server(1).id, false};
            case FixFree:
                return (server(1).dataDirFull || server(1).dataLogDirFull) &&
                       std::get<FillDisk>(c) == FillDisk{server(1).id, DiskPart::All, false};
            case FixSpeed: return std::get<SetFsync>(c).latency <= m_lab.scenario().disk.fsync;
            case FixHonesty:
                return !std::get<SetLying>(c).lies &&
                       world.host(std::get<SetLying>(c).server).server.replica().disk().log.lies();
            case FixClocks:
                return std::get<SetClock>(c).percent == 100 &&
                       world.host(std::get<SetClock>(c).server).clock.percent != 100;
            case FixDelays:
                if (const auto* callbacks = std::get_if<SetCallbackTime>(&c)) return callbacks->takes.us == 0;
                return std::get<SetProcessorTime>(c).time.us == 0;
            case FixLinks:
                if (const auto* delay = std::get_if<DelayClient>(&c)) return delay->by.us == 0;
                return std::get<SetLink>(c).latency <= m_lab.scenario().network.latency;
            case FixAccept: return !std::get<RefuseConnections>(c).refuses && !world.clientFaults().refusing.empty();
            case FixCrash: return isUp(server(1)) && std::get<CrashServer>(c).server == actor(1);
            case FixConnect: return !client().connected && std::get<ConnectClient>(c).client == client().id;
            case FixRelease: return std::get<LeaveRecipe>(c).client == client().id;
            default: return false;
        }
    }

    std::span<const Command> m_commands;
};

}  // namespace zab::tests
