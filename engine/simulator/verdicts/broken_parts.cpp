// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/broken_parts.h"

#include "engine/simulator/verdicts/obstacle.h"

namespace zab {

namespace {

/// One part, at the servers and clients of one action. No switch has a default, so a new part must say both.
class BrokenPart {
public:
    BrokenPart(const CommandTraits& action, const Reach& reach)
        : m_action(action),
          m_reach(reach),
          m_world(reach.world),
          m_aimedAt(action.servers - (action.servers - reach.all)),
          m_broken(serversWith(m_aimedAt, [this](ServerId s) { return isBrokenAt(only(s)); })) {
        const auto last = std::min<std::ptrdiff_t>(action.lastClient.value, std::ssize(m_world.clients()));
        for (ClientId c{std::max(1, action.client.value)}; c.value <= last; ++c.value)
            if (isInForce({.part = action.part, .client = c, .lastClient = c}, m_world)) m_brokenClients.push_back(c);
    }

    std::optional<Clause> condition() const {
        const ServerId s = firstOf(any(m_broken) ? m_broken : m_aimedAt);
        switch (m_action.part) {
            case Part::Nothing:
                if (m_action.kind != CommandTraits::Kind::Armed || m_world.clientFaults().armed.empty()) return {};
                return clauseOf(FaultIsArmed);
            case Part::Process: return ofProcess();
            case Part::Links: return ofCuts();
            case Part::LinkQuality: return s ? ofLinks(s) : ofClientLinks();
            case Part::DiskSpeed:
                if (const SimTime time = m_world.host(s).dataDir.fsync; time > m_reach.fsyncTime(s))
                    return clauseOf(SlowDataDir, only(s), time);
                return fsyncClause(m_world.host(s).dataLogDir.fsync, m_reach);
            case Part::DiskHonesty: return ofServers(DiskLies, DisksAreHonest);
            case Part::DiskSpace: return ofServers(DisksAreFull, DisksHaveRoom);
            case Part::Clock:
                return clauseOf(any(m_broken) ? ClockRuns : ClockIsNormal, s, m_world.host(s).clock.percent);
            case Part::Processing: return s ? ofProcessors(s) : ofCallbacks();
            case Part::ClientPort: return ofServers(RefusesClients, AcceptsClients);
        }
        return {};
    }

    Remedy repair() const {
        switch (m_action.part) {
            case Part::Nothing: return {};
            case Part::Process: return restart();
            case Part::Links: return isInForce(m_action, m_world) ? Remedy{clauseOf(FixHeal), {HealAll{}}} : Remedy();
            case Part::LinkQuality: return restoreLinks();
            case Part::DiskSpeed: return speedUpDisks();
            case Part::DiskHonesty: return atEach(clauseOf(FixHonesty), [](ServerId s) { return SetLying{s, false}; });
            case Part::DiskSpace:
                return atEach(clauseOf(FixFree, firstOf(m_broken)),
                              [](ServerId s) { return FillDisk{s, DiskPart::All, false}; });
            case Part::Clock: return atEach(clauseOf(FixClocks), [](ServerId s) { return SetClock{s}; });
            case Part::Processing: return removeDelays();
            case Part::ClientPort:
                return atEach(clauseOf(FixAccept), [](ServerId s) { return RefuseConnections{{s}, false}; });
        }
        return {};
    }

private:
    using enum ClauseId;
    using Part = CommandTraits::Part;

    bool isBrokenAt(ServerSet servers) const { return isInForce({.part = m_action.part, .servers = servers}, m_world); }
    /// An action that names one server is about all of its links.
    ServerSet peersOf(ServerId s) const { return (m_aimedAt.count() == 1 ? m_reach.all : m_aimedAt) - only(s); }
    ServerSet brokenLinksOf(ServerId s) const {
        return serversWith(peersOf(s), [&](ServerId other) { return isBrokenAt(only(s) + other); });
    }

    /// Faults that were made one by one read the same as those of one line.
    Clause ofServers(ClauseId ifBroken, ClauseId otherwise) const {
        if (!any(m_broken)) return clauseOf(otherwise, m_aimedAt);
        return clauseOf(ifBroken, serversWith(m_reach.all, [this](ServerId s) { return isBrokenAt(only(s)); }));
    }

    std::optional<Clause> ofProcess() const {
        if (!m_brokenClients.empty()) {
            const ClientId c = m_brokenClients.back();
            return clauseOf(m_reach.isFrozen(c) ? ClientIsFrozen : ClientHasCrashed, c);
        }
        const std::vector<Clause> absences = absencesOf(m_reach, m_aimedAt - m_reach.inService());
        if (!absences.empty()) return absences.front();
        return any(m_broken) ? std::optional(clauseOf(Down, m_broken)) : std::nullopt;
    }

    std::optional<Clause> ofCuts() const {
        if (!isInForce(m_action, m_world)) return {};
        const ActorId from = m_brokenClients.empty() ? ActorId(firstOf(m_broken)) : ActorId(m_brokenClients.back());
        return clauseOf(CutFrom, serversWith(m_reach.all, [&](ServerId s) { return !m_reach.linked(from, s); }), from);
    }

    std::optional<Clause> ofLinks(ServerId s) const {
        if (!any(peersOf(s))) return {};
        ServerId other = firstOf(brokenLinksOf(s));
        if (!other) return clauseOf(LinksAreNormal, peersOf(s), s);
        if (other == m_reach.workingLeader && m_aimedAt.count() == 2) std::swap(s, other);
        const Line& line = m_world.line(s, other);
        const auto qualityOf = [](const Line& one) {
            return std::tuple(one.latency, one.jitter, one.lossPpm, one.duplicatePpm);
        };
        const ServerSet alike = serversWith(
            m_reach.all - only(s), [&](ServerId one) { return qualityOf(m_world.line(s, one)) == qualityOf(line); });
        const NetworkConfig& normal = m_world.scenario().network;
        if (line.lossPpm > normal.lossPpm) return clauseOf(LinksLosePackets, alike, s);
        if (m_reach.linkTime(s, other) <= normal.latency && line.duplicatePpm > 0)
            return clauseOf(LinksRepeatPackets, alike, s);
        const Clause slow = clauseOf(LinksAreSlow, alike, s, line.latency);
        return line.jitter > normal.jitter ? continued(slow, PlusJitter, line.jitter) : slow;
    }

    Clause ofClientLinks() const {
        const ClientId c = m_action.client;
        if (m_brokenClients.empty()) return clauseOf(LinksAreNormal, m_reach.all, c);
        return clauseOf(PacketsAreDelayed, c, m_world.clientFaults().delays.at(c));
    }

    Clause ofProcessors(ServerId s) const {
        if (!any(m_broken)) return clauseOf(WorksAtFullSpeed, s);
        const SimTime preparing = m_reach.server(s).timeOf(Processor::Prepare),
                      applying = m_reach.server(s).timeOf(Processor::Final);
        return clauseOf(preparing > applying ? PreparesSlowly : AppliesSlowly, s, std::max(preparing, applying));
    }

    Clause ofCallbacks() const {
        const ClientId c = m_action.client;
        if (m_brokenClients.empty()) return clauseOf(WorksAtFullSpeed, c);
        return clauseOf(CallbacksAreSlow, c, m_reach.client(c).events().callbackTime());
    }

    Remedy atEach(Clause label, const std::function<Command(ServerId)>& commandFor) const {
        Remedy remedy{std::move(label)};
        m_broken.forEach([&](ServerId s) { remedy.commands.push_back(commandFor(s)); });
        return remedy;
    }

    Remedy restart() const {
        const bool thaws = any(m_broken) && !any(m_broken - m_reach.frozen);
        Remedy remedy =
            atEach(thaws ? clauseOf(FixThaw, firstOf(m_broken)) : clauseOf(FixStart, m_broken), [this](ServerId s) {
                return m_reach.isFrozen(s) ? Command(FreezeServer{s, false}) : Command(StartServers{{s}});
            });
        for (const ClientId c : m_brokenClients) {
            remedy.label = clauseOf(m_reach.isFrozen(c) ? FixThaw : FixConnect, c);
            if (m_reach.isFrozen(c)) remedy.commands.emplace_back(FreezeClient{c, false});
            else remedy.commands.emplace_back(ConnectClient{.client = c, .server = {}, .timeout = {}});
        }
        return remedy;
    }

    Remedy restoreLinks() const {
        const NetworkConfig& normal = m_world.scenario().network;
        Remedy remedy{clauseOf(FixLinks)};
        ServerSet done;
        m_broken.forEach([&](ServerId s) {
            (brokenLinksOf(s) - done).forEach([&](ServerId other) {
                remedy.commands.emplace_back(
                    SetLink{s, other, normal.latency, normal.jitter, normal.lossPpm, normal.duplicatePpm});
            });
            done.add(s);
        });
        for (const ClientId c : m_brokenClients) remedy.commands.emplace_back(DelayClient{c, {}});
        return remedy;
    }

    /// Disks can also be too slow from the start of a run.
    Remedy speedUpDisks() const {
        const DiskConfig quick = m_world.scenario().disk.fsync < kSlowDisk ? m_world.scenario().disk : DiskConfig();
        const auto isSlow = [&](Host::Disk Host::* part) {
            return any(serversWith(m_aimedAt, [&](ServerId s) {
                const Host::Disk& disk = m_world.host(s).*part;
                return disk.fsync > quick.fsync || disk.fsync + disk.jitter > quick.fsync + quick.jitter;
            }));
        };
        Remedy remedy{clauseOf(FixSpeed)};
        if (isSlow(&Host::dataLogDir)) remedy.commands.emplace_back(SetFsync{{}, quick.fsync, quick.jitter});
        if (isSlow(&Host::dataDir)) remedy.commands.emplace_back(SetFsync{{}, {}, {}, DiskPart::DataDir});
        return remedy;
    }

    Remedy removeDelays() const {
        Remedy remedy{clauseOf(FixDelays)};
        m_broken.forEach([&](ServerId s) {
            for (const Processor processor : {Processor::Prepare, Processor::Final})
                if (m_reach.server(s).timeOf(processor).us > 0)
                    remedy.commands.emplace_back(SetProcessorTime{s, processor, {}});
        });
        for (const ClientId c : m_brokenClients) remedy.commands.emplace_back(SetCallbackTime{c, {}});
        return remedy;
    }

    const CommandTraits& m_action;
    const Reach& m_reach;
    const World& m_world;
    ServerSet m_aimedAt, m_broken;
    std::vector<ClientId> m_brokenClients;
};

}  // namespace

std::optional<Clause> conditionOf(const CommandTraits& action, const Reach& reach) {
    return BrokenPart(action, reach).condition();
}

Clause withDiskJitter(const Clause& clause, const Reach& reach) {
    SimTime jitter;
    std::get<ServerSet>(clause.values.front()).forEach([&](ServerId s) {
        jitter = std::max(jitter, reach.world.host(s).dataLogDir.jitter);
    });
    return jitter >= kSlowDisk ? continued(clause, ClauseId::PlusJitter, jitter) : clause;
}

Clause fsyncClause(SimTime latency, const Reach& reach) {
    const ServerSet servers =
        serversWith(reach.all, [&](ServerId s) { return reach.world.host(s).dataLogDir.fsync == latency; });
    const ServerSet unsteady =
        serversWith(servers, [&](ServerId s) { return reach.world.host(s).dataLogDir.jitter >= kSlowDisk; });
    if (any(unsteady)) return withDiskJitter(clauseOf(ClauseId::Fsync, unsteady, latency), reach);
    if (!reach.workingLeader) return clauseOf(ClauseId::Fsync, servers, latency);
    return clauseOf(ClauseId::QuorumFsync, servers, latency, reach.commitDelay().ofDisks);
}

Remedy repairOf(const CommandTraits& fault, const Reach& reach) { return BrokenPart(fault, reach).repair(); }

}  // namespace zab
