// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/cases.h"

#include "engine/simulator/verdicts/broken_parts.h"

#include <algorithm>

namespace zab::verdicts {
namespace {

template <class T, class... Ts>
constexpr bool kIsAmong = (std::is_same_v<T, Ts> || ...);

/// There is no catch-all, so a new command does not compile until it has a case.
struct CaseOpener {
    const CaseInput& h;
    const CommandTraits& traits;
    ClientId client = traits.lastClient;  ///< A command for a range of clients is done when it is done for the last.

    /// The command has no effect until something else happens, so its result is the state that it leaves.
    MaybeCase ofSetting() const {
        const std::optional<Clause> condition = conditionOf(traits, h);
        return condition ? MaybeCase(SettingCase{*condition}) : MaybeCase();
    }

    /// A command that has changed only a client's own links asks about its session, and not about the servers.
    MaybeCase ofLinks(ClientId cutOff) const {
        using enum EventKind;
        for (EventId id = std::max(h.input.first, h.trace.firstKept()); id < h.trace.size(); ++id) {
            const Event& e = h.trace.at(id);
            if (e.kind != LinkCut && e.kind != LinkHealed && e.kind != ClientCut && e.kind != ClientHealed) continue;
            if (e.actor.isServer() && e.peer.isServer()) return FaultCase(h);
            if (!h.record.experiment.outline().participants.has(cutOff))
                cutOff = std::max(e.actor.client(), e.peer.client());
        }
        return cutOff ? AnyCase(SessionCase(cutOff, h)) : FaultCase(h);
    }

    MaybeCase operator()(const ClientCall& c) const {
        return c.request.op() == OpCode::Auth ? MaybeCase() : CallCase(c);
    }
    MaybeCase operator()(const ConnectClient& c) const { return ConnectCase(h.client(client), c.server); }

    MaybeCase operator()(const SetTraffic& c) const {
        return c.isOn || !h.world.traffic().first ? MaybeCase() : TrafficEndCase{h.world.now()};
    }
    MaybeCase operator()(const StartRecipe& c) const {
        return RecipeCase(RecipeCase::Step::Start, client, c.options.path);
    }
    MaybeCase operator()(const LeaveRecipe& c) const { return RecipeCase(RecipeCase::Step::Leave, client, c.path); }
    MaybeCase operator()(const UseResource& c) const { return RecipeCase(RecipeCase::Step::Use, client, c.path); }
    MaybeCase operator()(const LookupService& c) const { return c.every.us < 0 ? LookupCase(c.client) : MaybeCase(); }
    MaybeCase operator()(const WipeDisk& c) const {
        return SettingCase{clauseOf(c.part == DiskPart::All ? FilesDeleted : DiskReplaced, c.server)};
    }
    MaybeCase operator()(const RestoreDisk& c) const { return SettingCase{clauseOf(DiskReplaced, c.server)}; }
    MaybeCase operator()(const ChangeZooCfg& c) const { return SettingCase{clauseOf(DiskReplaced, c.servers.front())}; }
    MaybeCase operator()(const SetLying& c) const { return c.lies ? ofSetting() : FaultCase(h); }
    MaybeCase operator()(const FillDisk& c) const {
        if (c.full && c.server) return SettingCase{clauseOf(FullUnnoticed, c.server)};
        return FaultCase(h);
    }

    MaybeCase operator()(const SetFsync& c) const {
        if (c.part != DiskPart::DataDir) return SettingCase{fsyncClause(c.latency, h)};
        const auto isAsSlow = [&](ServerId s) { return h.world.host(s).dataDir.fsync == c.latency; };
        return SettingCase{clauseOf(SlowDataDir, serversWith(h.all, isAsSlow), c.latency)};
    }

    template <class C>
    MaybeCase operator()([[maybe_unused]] const C& c) const {
        if constexpr (kIsAmong<C, CutLink, HealLink>) {
            return ofLinks(client);
        } else if constexpr (kIsAmong<C, CloseClient, CrashClient, FreezeClient>) {
            return SessionCase(client, h);
        } else if constexpr (kIsAmong<C, Partition, HealAll>) {
            return ofLinks({});
        } else if constexpr (kIsAmong<C, ExpireSession, DisconnectSession>) {
            for (const auto& host : h.world.clients())
                if (c.who.client ? host->client.id() == c.who.client : host->client.lastSession() == c.who.session)
                    return SessionCase(host->client.id(), h);
            return MaybeCase();
        } else if constexpr (kIsAmong<C, StartServers, AddServer, CrashServer, FreezeServer, ForceTimeout, SetLink,
                                      DropPacket, DropInput, DelayPacket, DuplicatePacket, DuplicateInput>) {
            return FaultCase(h);
        } else if constexpr (kIsAmong<C, SetClock, SetProcessorTime, SetCallbackTime, RefuseConnections, DelayClient,
                                      RequestFault>) {
            return ofSetting();
        } else {
            ZAB_CHECK(!traits.isFaultOrRepair());
            static_assert(kIsAmong<C, CopyDisk, ClientLoad, StandAt, StartEureka, Say, Demand, DeliverNext,
                                   DeliverInput, PassTime, RealOpen, RealSend, RealHangUp, ClaimLock>);
            return MaybeCase();
        }
    }
};

}  // namespace

MaybeCase caseOf(const CommandTraits& traits, const CaseInput& h) {
    return std::visit(CaseOpener{h, traits}, *h.input.command);
}

CaseResult TrafficEndCase::judge(const CaseInput& h) const {
    int closed = 0;
    for (int i = 0; i < Traffic::kClients; ++i) {
        const Client& client = h.client(ClientId{h.world.traffic().first.value + i});
        closed += client.answered() == OpCode::CloseSession && client.lastReply().error == ErrorCode::Ok ? 1 : 0;
    }
    if (h.world.traffic().isOn) return CaseResult::closed(clauseOf(TrafficResumed));
    const bool isBusy = closed < Traffic::kClients || h.expects([](const PendingInput& in) { return carriesWork(in); });
    if (isBusy && h.world.now() < since + sec(1) && h.overdue.us == 0) return {};
    return CaseResult::closed(clauseOf(TrafficStopped, closed, Traffic::kClients));
}

bool BacklogCase::isDue(const Reach& reach) {
    return reach.expects([](const PendingInput& in) { return carriesWork(in) || in.kind == InputKind::FsyncDone; });
}

CaseResult BacklogCase::judge(const CaseInput& h) const {
    if (isDue(h) && h.overdue.us == 0) return {};
    const bool isAnyBehind = any(serversWith(h.up, [&](ServerId s) { return h.server(s).applied() < last; }));
    if (isAnyBehind) return {CaseResult::State::Closed};
    return CaseResult::closed(Topic::Recovery, clauseOf(BacklogIsDone, last));
}

bool CaseInput::isSettling(SimTime time) const {
    const SimTime end = time + msec(30) + world.scenario().network.latency * 10 +
                        (world.traffic().isOn ? world.traffic().delay * 2 : SimTime());
    return world.now() <= end && expects([&](const PendingInput& in) {
               const bool isCallback = in.kind == InputKind::Timer && in.timer == TimerKind::ClientCallback;
               return in.due <= end && (carriesWork(in) || in.kind == InputKind::FsyncDone || isCallback);
           });
}

bool CaseInput::isLineMoving(const std::string& path, SimTime time) const {
    return world.now() < time + sec(5) &&
           std::ranges::any_of(
               world.clients(),
               [&](const auto& host) {
                   const Client& c = host->client;
                   const RecipePart* part = c.recipes().find(path);
                   return part && isChain(part->kind) && !part->znode.empty() && c.isAlive() && !host->frozen &&
                          (c.state() != Client::State::Connected || c.outstanding() > 0) && !isStranded(c.id());
               });
}

bool CaseInput::awaitsNotification(const Client& client) const {
    if (client.state() != Client::State::Connected || client.pending().empty()) return false;
    const OpCode op = client.pending().front().body->request.op();
    if (op != OpCode::SetWatches && op != OpCode::SetWatches2) return false;
    return overdue.us == 0 && std::ranges::any_of(record.watches, [&](const Record::Watch& w) {
               return w.session == client.session() &&
                      isWatchDue(client, w.path, w.isOfChildren, server(client.server()).tree());
           });
}

TxnRef CaseInput::proposed(const Event& e) const {
    const Leading* role = leading(e.actor.server());
    if (!role) return nullptr;
    const auto found = std::find_if(role->outstanding.rbegin(), role->outstanding.rend(),
                                    [&](const Outstanding& o) { return o.txn->zxid == fields::Write{e}.zxid(); });
    return found == role->outstanding.rend() ? nullptr : found->txn;
}

CaseResult CaseResult::waiting(const CaseInput& h, ClientId client) {
    std::optional<Clause> obstacle = obstacleOf(h, client);
    const bool electionKeepsFailing = !h.isUnsettled && !any(h.serving) && any(h.candidates());
    if (electionKeepsFailing && !h.isFrozen(client) && !h.client(client).canBeReadOnly() &&
        h.client(client).state() != Client::State::Connected)
        obstacle = clauseOf(NoServer, client);
    const bool needsRepair =
        obstacle && (obstacle->id == ClientFrozen || obstacle->id == NoServer || obstacle->id == AllRefuse);
    if (needsRepair) return {State::Parked, Topic::Ensemble, {*obstacle}, true};
    if (h.overdue.us > 0) return closed(clauseOf(StillOpen, h.overdue, client));
    if (!obstacle) return {};
    return {State::Playing, obstacle->id == LacksAcks ? Topic::Write : Topic::Ensemble, {*obstacle}, true};
}

void FiredWatches::see(const Event& e, const CaseInput& h, Zxid write) {
    if (e.kind != EventKind::WatchFired || write.value == 0 || h.applied != write) return;
    clients.insert(e.peer.client());
    types.insert(fields::Watch{{e}}.type());
}

void FiredWatches::addTo(CaseResult& result, const CaseInput& h) const {
    if (std::ranges::all_of(clients, [&h](ClientId c) { return h.record.unheard.contains(c); })) return;
    result.topic = Topic::Znode;
    if (clients.size() > 1) return result.clauses.push_back(clauseOf(ManyNotified, static_cast<int>(clients.size())));
    result.clauses.push_back(clauseOf(types.size() == 1 ? Notified : NotifiedTwice, *clients.begin(),
                                      std::string(watchEventName(*types.begin())),
                                      std::string(watchEventName(*types.rbegin()))));
}

}  // namespace zab::verdicts
