// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/compare/difference.h"

#include "engine/runs/compare/difference_parts.h"
#include "engine/simulator/lab/lab.h"
#include "engine/simulator/trace/event_fields.h"

#include <algorithm>
#include <array>
#include <tuple>

namespace zab {

ClusterView buildView(const World& world, const Trace& trace, const SafetyChecker& checker);
std::vector<RecipeView> buildRecipes(const World& world, const RecipeObserver& observer, const Trace& trace);

namespace {

/// Lab::view() searches the trace, which takes long and is no state.
ClusterView viewOfState(const Lab& lab) {
    const World& world = lab.world();
    ClusterView view = buildView(world, Trace(), lab.checker());
    view.recipes = buildRecipes(world, RecipeObserver(), Trace());
    for (const ServerView& s : view.servers) {
        const EurekaHost* host = world.eureka(s.id);
        if (!host) break;
        view.cap.eureka = true;
        CapServerView& shown = view.cap.servers.emplace_back();
        shown.id = s.id;
        shown.eureka = host->up;
        shown.selfPreserving = host->server.registry().selfPreserving();
        for (const auto& [app, leases] : host->server.registry().apps())
            for (const auto& [id, lease] : leases)
                shown.leases.push_back({id, app, lease.holder->owner, lease.registered, lease.expiry()});
    }
    for (const ClientView& c : view.clients) {
        CapClientView& shown = view.cap.clients.emplace_back();
        shown.id = c.id;
        if (const ServiceHost* host = world.service(c.id))
            for (const InstanceRef& instance : host->discovery.cache()) shown.cache.push_back(instance->id);
    }
    return view;
}

template <class List, class F>
std::uint64_t fingerprintOfEach(const List& list, F print) {
    std::uint64_t all = 1;
    for (const auto& element : list) all = fingerprintOf(all, print(element));
    return all;
}

void compareCards(Differences& d, const ServerView& a, const ServerView& b) {
    using S = const ServerView&;
    const auto field = [&](Aspect aspect, std::uint64_t (*print)(S)) {
        noteDifference(d, {aspect, a.id}, print(a), print(b));
    };
    field(Aspect::ServerEpoch, [](S s) { return fingerprintOf(s.acceptedEpoch, s.currentEpoch); });
    field(Aspect::OnDisk, [](S s) { return fingerprintOf(std::max(s.lastSynced, s.diskSnapshot)); });
    if (!isRunning(a) || !isRunning(b)) return;  // the role says it all
    field(Aspect::Followed, [](S s) { return fingerprintOf(s.leader); });
    field(Aspect::Phase,
          [](S s) { return fingerprintOf(s.phase, s.phase == Phase::Synchronization ? s.sync : SyncMode::None); });
    field(Aspect::Serving, [](S s) { return fingerprintOf(s.serving); });
    field(Aspect::Applied, [](S s) { return fingerprintOf(s.lastProcessed); });
    field(Aspect::Committed, [](S s) { return fingerprintOf(s.lastCommitted); });
    field(Aspect::Vote, [](S s) { return fingerprintOf(s.vote.leader, s.vote.zxid, s.vote.peerEpoch); });
    field(Aspect::Round, [](S s) { return fingerprintOf(s.round); });
    field(Aspect::Sessions, [](S s) { return fingerprintOf(s.sessions); });
    field(Aspect::Watches, [](S s) {
        return fingerprintOfEach(s.watches,
                                 [](const WatchView& w) { return fingerprintOf(w.path, w.child, w.sessions.size()); });
    });
    if (a.state != b.state) return;
    field(Aspect::Tally, [](S s) { return fingerprintOf(s.tally, s.finalizing); });
    field(Aspect::Learners, [](S s) { return fingerprintOf(s.synced); });
    field(Aspect::Proposals, [](S s) {
        return fingerprintOfEach(s.outstanding, [](const ProposalView& p) { return fingerprintOf(p.zxid, p.acks); });
    });
    if (!a.serving || !b.serving)
        field(Aspect::Barriers, [](S s) { return fingerprintOf(s.epochReported, s.epochAcked, s.newLeaderAcked); });
}

void compareClients(Differences& d, const ClientView& a, const ClientView& b) {
    using C = const ClientView&;
    const auto field = [&](Aspect aspect, std::uint64_t (*print)(C)) {
        noteDifference(d, {aspect, a.id}, print(a), print(b));
    };
    field(Aspect::Answer, [](C c) {
        return c.loading ? fingerprintOf(0)
                         : fingerprintOf(c.outstanding > 0, c.answer.op, c.answer.path, c.answer.error, c.answer.value);
    });
    field(Aspect::Cut, [](C c) { return c.cut ? fingerprintOf(-1) : fingerprintOf(c.cutFrom); });
    field(Aspect::Calls, [](C c) { return fingerprintOf(c.outstanding, c.done); });
    field(Aspect::Seen, [](C c) { return fingerprintOf(c.lastZxid); });
    field(Aspect::Callbacks, [](C c) { return fingerprintOf(c.waitingSize + (c.calling ? 1 : 0)); });
    field(Aspect::ClientWatches, [](C c) {
        return fingerprintOfEach(c.watches, [](const ClientWatchView& w) { return fingerprintOf(w.kind, w.path); });
    });
}

/// What one branch may have and the other not. What both have alike is taken out afterwards.
void enterBranch(Differences& d, std::size_t side) {
    const ClusterView& view = d.views[side];
    const auto enter = [&](const DifferenceKey& key, std::uint64_t value) { d.entries[key][side] += value; };
    for (const PropertyView& p : view.properties)
        if (p.violated != kNoEvent) enter({Aspect::Property, {}, {}, {}, p.id}, 1);
    enter({Aspect::Leader}, fingerprintOf(view.leader));
    if (d.views[0].leader && d.views[1].leader) enter({Aspect::Epoch}, fingerprintOf(view.epoch));
    for (const ServerView& s : view.servers)
        enter({Aspect::Role, s.id}, fingerprintOf(s.life, isRunning(s) ? s.state : ServerState::Looking));
    for (const ClientView& c : view.clients)
        enter({Aspect::Connection, c.id},
              fingerprintOf(c.alive, c.expired, c.frozen, c.connected ? c.server : ServerId()));
    for (const RecipeView& r : view.recipes) {
        for (const RecipePartView& p : r.parts) {
            if (p.state == RecipeState::Holding && isChain(r.kind))
                enter({Aspect::Holder, {}, {}, {}, r.path}, fingerprintOf(p.client));
            enter({Aspect::RecipePart, p.client, {}, {}, r.path},
                  fingerprintOf(p.role, p.state, p.number, p.token, p.waitsFor, p.instances));
        }
        if (r.accepted + r.rejected > 0)
            enter({Aspect::Resource, {}, {}, {}, r.path},
                  fingerprintOf(r.highestToken, r.accepted, r.rejected, r.lastWriter));
    }
    for (const CapServerView& s : view.cap.servers)
        if (s.eureka)
            enter({Aspect::Eureka, s.id},
                  fingerprintOf(s.selfPreserving,
                                fingerprintOfEach(s.leases, [](const CapLeaseView& l) { return l.instance; })));
    for (const CapClientView& c : view.cap.clients)
        if (!c.cache.empty()) enter({Aspect::Cache, c.id}, fingerprintOf(c.cache));
    for (const LinkView& l : view.links)
        if ((l.cutAB || l.cutBA) && serverIn(d.views[1 - side], l.b))
            enter({Aspect::Cut, l.a, l.b}, fingerprintOf(l.cutAB, l.cutBA));
}

/// Disks and links are configuration until a command changes them.
void compareHardware(Differences& d, const TwoWorlds& worlds, ServerId s) {
    const World &a = *worlds[0], &b = *worlds[1];
    const auto disk = [s](const World& w) {
        const Host& h = w.host(s);
        const Durable& files = h.server.replica().disk();
        return fingerprintOf(h.dataLogDir.fsync.us, files.dataDirFull, files.dataLogDirFull, files.log.lies());
    };
    const auto usualDisk = [&](const World& w) {
        return disk(w) == fingerprintOf(w.scenario().disk.fsync.us, false, false, false);
    };
    if (!usualDisk(a) || !usualDisk(b)) noteDifference(d, {Aspect::Disk, s}, disk(a), disk(b));
    const auto quality = [](const auto& l) {
        return fingerprintOf(l.latency.us, l.jitter.us, l.lossPpm, l.duplicatePpm);
    };
    for (ServerId peer{1}; peer < s; ++peer.value) {
        const std::uint64_t ofA = quality(a.line(peer, s)), ofB = quality(b.line(peer, s));
        if (ofA != quality(a.scenario().network) || ofB != quality(b.scenario().network))
            noteDifference(d, {Aspect::Link, peer, s}, ofA, ofB);
    }
}

/// No state tells of a commit that has been lost.
bool hasCommitted(const Trace& trace, Zxid zxid) {
    constexpr EventId kLookedAt = 20'000;
    const Event* commit = trace.newest({.kinds = {EventKind::Committed}, .from = trace.size() - kLookedAt},
                                       [zxid](const Event& e) { return fields::Write{e}.zxid() <= zxid; });
    return commit && fields::Write{*commit}.zxid() == zxid;
}

/// The other aspects are details, so a new difference in them is not worth reporting.
bool canBeNews(Aspect aspect) {
    constexpr std::array kMain{Aspect::Property, Aspect::Leader, Aspect::Epoch,      Aspect::Write,
                               Aspect::Role,     Aspect::Znode,  Aspect::Connection, Aspect::Answer,
                               Aspect::Holder,   Aspect::Eureka, Aspect::Cut};
    return std::ranges::count(kMain, aspect) > 0;
}

}  // namespace

bool DifferenceKey::operator<(const DifferenceKey& o) const {
    const auto rank = [](ActorId a) { return a.isClient() ? kMaxServers - a.value : a.value; };
    if (aspect != o.aspect) return aspect < o.aspect;
    if (actor != o.actor) return rank(actor) < rank(o.actor);
    return std::tie(other, zxid, name) < std::tie(o.other, o.zxid, o.name);
}

Differences differencesOf(const Lab& a, const Lab& b) {
    Differences d{{}, {viewOfState(a), viewOfState(b)}, {}};
    const TwoWorlds worlds{&a.world(), &b.world()};
    enterBranch(d, 0);
    enterBranch(d, 1);
    std::erase_if(d.entries, [](const auto& entry) { return entry.second[0] == entry.second[1]; });
    for (const ServerView& s : d.views[0].servers)
        if (const ServerView* other = serverIn(d.views[1], s.id)) {
            compareCards(d, s, *other);
            compareHardware(d, worlds, s.id);
        }
    for (const ClientView& c : d.views[0].clients)
        if (const ClientView* other = clientIn(d.views[1], c.id)) compareClients(d, c, *other);
    compareData(d, worlds);
    compareRest(d, worlds);
    for (auto& [zxid, fates] : d.writes)
        for (std::size_t side = 0; side < 2; ++side)
            fates[side].wasCommitted =
                fates[side].stage < WriteFate::Stage::Proposed && hasCommitted((side == 0 ? a : b).trace(), zxid);
    return d;
}

bool hasNews(const Differences& before, const Differences& now) {
    if (before.empty()) return !now.empty();
    return std::ranges::any_of(now.entries, [&](const auto& entry) {
        const DifferenceKey& key = entry.first;
        if (!canBeNews(key.aspect)) return false;
        // A znode is news at the first server, and a write not with each ACK.
        if (key.aspect == Aspect::Znode)
            return std::ranges::none_of(before.entries, [&](const auto& old) {
                return old.first.aspect == Aspect::Znode && old.first.name == key.name;
            });
        const auto old = before.entries.find(key);
        return old == before.entries.end() || (key.aspect != Aspect::Write && old->second != entry.second);
    });
}

}  // namespace zab
