// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/command_traits.h"

#include "engine/simulator/world/command.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/ops/multi.h"

#include <algorithm>

namespace zab {
namespace {

bool isSlower(SimTime fsync, SimTime jitter, const DiskConfig& normal) {
    return fsync > normal.fsync || fsync + jitter > normal.fsync + normal.jitter;
}

/// One row for each command. The table has no default row, so a new command does not compile without its own.
class TraitsTable {
    using Row = CommandTraits;
    using enum CommandTraits::Kind;
    using enum CommandTraits::Part;

public:
    explicit TraitsTable(const Scenario& normal) : m_normal(normal) {}

    // Servers
    Row operator()(const StartServers& c) const { return atEach(c.servers, faultIf(false, Sudden, Process)); }
    Row operator()(const AddServer& c) const { return at(c.server, request(Update)); }
    Row operator()(const CrashServer& c) const { return at(c.server, fault(Sudden, Process)); }
    Row operator()(const FreezeServer& c) const { return at(c.server, faultIf(c.frozen, Sudden, Process)); }
    Row operator()(const ForceTimeout& c) const { return at(c.server, fault(Sudden)); }
    Row operator()(const SetClock& c) const { return at(c.server, faultIf(c.percent != 100, Setting, Clock)); }
    Row operator()(const SetProcessorTime& c) const {
        return at(c.server, faultIf(c.time.us > 0, Setting, Processing));
    }
    Row operator()(const ChangeZooCfg& c) const { return atEach(c.servers, fault(Setting)); }
    Row operator()(const RefuseConnections& c) const {
        return atEach(c.servers, faultIf(c.refuses, Sudden, ClientPort));
    }

    // Disks
    Row operator()(const SetFsync& c) const {
        return at(c.server, faultIf(isSlower(c.latency, c.jitter, m_normal.disk), Setting, DiskSpeed));
    }
    Row operator()(const SetLying& c) const { return at(c.server, faultIf(c.lies, Sudden, DiskHonesty)); }
    Row operator()(const FillDisk& c) const { return at(c.server, faultIf(c.full, Sudden, DiskSpace)); }
    Row operator()(const WipeDisk& c) const { return at(c.server, fault(Files, Process)); }
    Row operator()(const RestoreDisk& c) const { return at(c.server, fault(Files, Process)); }
    Row operator()(const CopyDisk& c) const { return at(c.server, {CommandRole::Request}); }

    // Links and packets
    Row operator()(const CutLink& c) const { return between(c.a, c.b, fault(Sudden, Links)); }
    Row operator()(const HealLink& c) const { return between(c.a, c.b, faultIf(false, Sudden, Links)); }
    Row operator()(const Partition& c) const {
        Row row = at({}, fault(Sudden, Links));
        for (std::size_t side = 0; side < c.clients.size() && side < c.sides.size(); ++side)
            if (c.sides[side].empty() && !c.clients[side].empty()) row = of(c.clients[side].front(), row);
        return row;
    }
    Row operator()(const HealAll&) const { return at({}, faultIf(false, Sudden, Links)); }
    Row operator()(const SetLink& c) const {
        return between(c.a, c.b, faultIf(isWorse(c, m_normal.network), Setting, LinkQuality));
    }
    Row operator()(const DropPacket&) const { return fault(Packet); }
    Row operator()(const DropInput&) const { return fault(Packet); }
    Row operator()(const DelayPacket&) const { return fault(Packet); }
    Row operator()(const DuplicatePacket&) const { return fault(Packet); }
    Row operator()(const DuplicateInput&) const { return fault(Packet); }

    // Faults of clients
    Row operator()(const CrashClient& c) const { return of(c.client, fault(Sudden, Process), c.last); }
    Row operator()(const FreezeClient& c) const { return of(c.client, faultIf(c.frozen, Sudden, Process)); }
    Row operator()(const ExpireSession& c) const { return of(c.who.client, fault(Sudden)); }
    Row operator()(const DisconnectSession& c) const { return of(c.who.client, fault(Sudden)); }
    Row operator()(const DelayClient& c) const { return of(c.client, faultIf(c.by.us > 0, Setting, LinkQuality)); }
    Row operator()(const SetCallbackTime& c) const {
        return of(c.client, faultIf(c.takes.us > 0, Setting, Processing));
    }
    Row operator()(const RequestFault& c) const { return of(c.client, fault(Armed)); }

    // Requests
    Row operator()(const ConnectClient& c) const { return of(c.client, request(Connect), c.last); }
    Row operator()(const StandAt& c) const { return of(c.client, request(Connect)); }
    Row operator()(const CloseClient& c) const { return of(c.client, request(Close), c.last); }
    Row operator()(const ClientCall& c) const {
        const Row row = of(c.client, call(c.request));
        return c.request.op() == OpCode::Reconfig ? at({}, row) : row;
    }
    Row operator()(const ClientLoad& c) const { return of(c.client, request(Update)); }
    Row operator()(const StartRecipe& c) const { return of(c.client, request(Update, c.options.path), c.last); }
    Row operator()(const LeaveRecipe& c) const { return of(c.client, request(Update, c.path), c.last); }
    Row operator()(const UseResource& c) const { return of(c.client, request(Probe, c.path), c.last); }
    Row operator()(const LookupService& c) const { return of(c.client, request(Probe, c.path)); }
    Row operator()(const SetTraffic&) const { return request(Other); }
    Row operator()(const StartEureka&) const { return request(Other); }

    // Real clients
    Row operator()(const RealSend& c) const {
        return isProgramCall(c.request.op()) ? of(c.client, call(c.request)) : Row();
    }
    Row operator()(const RealOpen&) const { return {}; }
    Row operator()(const RealHangUp&) const { return {}; }
    Row operator()(const ClaimLock&) const { return {}; }

    // Lessons and single steps
    Row operator()(const Say&) const { return {}; }
    Row operator()(const Demand&) const { return {}; }
    Row operator()(const PassTime&) const { return {}; }
    Row operator()(const DeliverNext&) const { return {.kind = Packet}; }
    Row operator()(const DeliverInput&) const { return {.kind = Packet}; }

    template <class Link>
    static bool isWorse(const Link& link, const NetworkConfig& normal) {
        return link.latency + link.jitter > normal.latency + normal.jitter || link.lossPpm > normal.lossPpm ||
               link.duplicatePpm > normal.duplicatePpm;
    }

private:
    static Row fault(Row::Kind kind, Row::Part part = Nothing) { return {CommandRole::Fault, kind, part}; }
    static Row faultIf(bool breaks, Row::Kind kind, Row::Part part) {
        return {breaks ? CommandRole::Fault : CommandRole::Repair, kind, part};
    }
    static Row request(Row::Kind kind, std::string path = {}) {
        return {.role = CommandRole::Request, .kind = kind, .path = std::move(path)};
    }
    static Row call(const Request& r) {
        const bool updates = isWrite(r.op()) || r.watch() || r.op() == OpCode::AddWatch;
        const auto* multi = r.as<ops::Multi>();
        return request(updates ? Update : Probe,
                       multi && !multi->parts.empty() ? multi->parts.front().path() : r.path());
    }
    static Row of(ClientId client, Row row, ClientId last = {}) {
        row.client = client;
        row.lastClient = std::max(client, last);
        return row;
    }
    /// Server 0 stands for all of them.
    Row at(ServerId server, Row row) const {
        for (int i = 1; i <= std::max(m_normal.ensemble.serverCount(), m_normal.maxServers); ++i)
            if (server ? server.value == i : m_normal.ensemble.has(ServerId{i})) row.servers.add(ServerId{i});
        return row;
    }
    Row atEach(const std::vector<ServerId>& servers, Row row) const {
        for (const ServerId server : servers) row = at(server, row);
        return row;
    }
    Row between(ActorId a, ActorId b, const Row& row) const {
        const ClientId client = std::max(a.client(), b.client());
        return client ? of(client, row) : atEach({a.server(), b.isServer() ? b.server() : a.server()}, row);
    }

    const Scenario& m_normal;
};

bool isBrokenAt(ServerId s, const CommandTraits& fault, const World& world) {
    using enum CommandTraits::Part;
    const Host& host = world.host(s);
    const Durable& disk = host.server.replica().disk();
    const auto anyLink = [&](auto isBroken) {
        for (ServerId other{1}; other.value <= world.config().serverCount(); ++other.value)
            if (other != s && (fault.servers.count() == 1 || fault.servers.has(other)) &&
                isBroken(world.line(s, other)))
                return true;
        return false;
    };
    switch (fault.part) {
        case Nothing: return false;
        case Process: return host.life != Life::Up;
        case Links: return anyLink([](const Line& line) { return line.cut; });
        case LinkQuality:
            return anyLink([&](const Line& line) { return TraitsTable::isWorse(line, world.scenario().network); });
        case DiskSpeed:
            return isSlower(host.dataDir.fsync, host.dataDir.jitter, world.scenario().disk) ||
                   isSlower(host.dataLogDir.fsync, host.dataLogDir.jitter, world.scenario().disk);
        case DiskHonesty: return disk.log.lies();
        case DiskSpace: return disk.dataDirFull || disk.dataLogDirFull;
        case Clock: return host.clock.percent != 100;
        case Processing:
            return host.server.timeOf(Processor::Prepare).us > 0 || host.server.timeOf(Processor::Final).us > 0;
        case ClientPort: return world.clientFaults().refusing.contains(s);
    }
    return false;
}

bool isBrokenAt(const ClientHost& host, const CommandTraits& fault, const World& world) {
    using enum CommandTraits::Part;
    switch (fault.part) {
        case Process: return host.frozen || host.client.state() == Client::State::Dead;
        case Links: return (host.cutUp | host.cutDown) != 0;
        case LinkQuality: return world.clientFaults().delays.contains(host.client.id());
        case Processing: return host.client.events().callbackTime().us > 0;
        default: return false;
    }
}

}  // namespace

CommandTraits traitsOf(const Command& command, const Scenario& scenario) {
    return std::visit(TraitsTable(scenario), command);
}

bool isInForce(const CommandTraits& fault, const World& world) {
    bool isBroken = false;
    fault.servers.forEach(
        [&](ServerId s) { isBroken = isBroken || (world.config().has(s) && isBrokenAt(s, fault, world)); });
    const auto last = std::min<std::ptrdiff_t>(fault.lastClient.value, std::ssize(world.clients()));
    for (int c = std::max(1, fault.client.value); c <= last && !isBroken; ++c)
        isBroken = isBrokenAt(*world.clients()[static_cast<std::size_t>(c - 1)], fault, world);
    return isBroken;
}

}  // namespace zab
