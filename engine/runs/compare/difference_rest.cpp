// SPDX-License-Identifier: GPL-3.0-or-later
// What makes a difference exact: all pending inputs, and the whole state of each server and client by its fingerprint.
#include "engine/runs/compare/difference_parts.h"

#include <algorithm>
#include <set>

namespace zab {
namespace {

std::uint64_t printOfInput(const PendingInput& in) {
    StateDigest d = StateDigest::brief();
    d.add(in.kind, in.timer, in.from, in.to, in.name);
    addMessage(d, in.message);
    return d.value().low;
}

/// Sums of fingerprints, for the pending list has no order.
struct RestOfWorld {
    std::map<DifferenceKey, std::uint64_t> packets;
    std::map<ActorId, std::uint64_t> inner;
    std::uint64_t dueAt = 0, dueIn = 0;

    void addPacket(const World& world, const PendingInput& in, bool held) {
        packets[{Aspect::Packet, in.from, in.to, messageZxid(in.message),
                 std::string(messageName(messageType(in.message)))}] += fingerprintOf(printOfInput(in), held);
        inner[in.from] += fingerprintOf(in.to, in.connection,
                                        !in.to.isServer() || in.generation == world.host(in.to.server()).process);
    }
};

void addEurekaState(StateDigest& d, const EurekaServer& server) {
    const InstanceRegistry& r = server.registry();
    d.add(r.isOpen(), r.expected(), r.threshold(), r.renewsLastMinute());
    for (const auto& [app, leases] : r.apps())
        for (const auto& [id, lease] : leases) d.add(app, id, lease.expiry().us);
    for (const PeerNode& peer : server.peers()) d.add(peer.waiting());
}

static_assert(std::variant_size_v<AnyCommand> == 52,
              "If the new command changes the state of a host, add that below, and then update this count.");

void addRestOfServer(RestOfWorld& rest, const World& world, ServerId s, int commonServers) {
    const Host& h = world.host(s);
    StateDigest d = StateDigest::brief();
    d.add(h.server, h.refusal, h.clock.percent, h.copy != nullptr, h.config == h.zooCfg,
          h.dataDir.fsync > h.dataLogDir.fsync ? h.dataDir.fsync.us : 0);
    if (h.copy) d.add(*h.copy);
    for (const EnsembleConfig* own : {h.config.get(), h.zooCfg.get()})
        if (own)
            for (const MemberConfig& m : own->members) d.add(m.votes(), m.weight, m.group);
    for (const PendingInput& in : h.frozen) d.add(printOfInput(in));
    for (const MemberConfig& peer : world.config().members) {
        const Line& line = world.line(s, peer.id);
        for (const PendingInput& in : line.held) rest.addPacket(world, in, true);
        if (peer.id.value > commonServers) continue;
        d.add(line.voteLost, line.voteQueued, line.resendOnThaw);
        if (line.lastVote) d.add(line.lastVote->vote, line.lastVoteFor == world.host(peer.id).process);
    }
    if (const EurekaHost* eureka = world.eureka(s); eureka && eureka->up) addEurekaState(d, eureka->server);
    rest.inner[s] += d.value().low;
}

void addRestOfClient(RestOfWorld& rest, const World& world, const ClientHost& h) {
    StateDigest d = StateDigest::brief();
    d.add(h.client, h.at, h.cutUp, h.cutDown);
    for (const Command& told : h.told) d.add(told.index());
    for (const PendingInput& in : h.arrived) d.add(printOfInput(in));
    for (const PendingInput& in : h.held) rest.addPacket(world, in, true);
    if (const ServiceHost* service = world.service(h.client.id())) {
        d.add(service->discovery.started(), service->discovery.server(), service->discovery.asOf().us, service->waiting,
              service->consumer.traffic().size(), service->calls);
        for (const auto& [path, instance] : service->provided) d.add(path, instance);
    }
    rest.inner[h.client.id()] += d.value().low;
}

RestOfWorld restOfWorld(const World& world, int commonServers) {
    RestOfWorld rest;
    world.pending().forEach([&](const PendingInput& in) {
        if (world.isVoid(in)) return;
        if (in.kind == InputKind::Packet) rest.addPacket(world, in, false);
        else rest.inner[in.to] += printOfInput(in);
        const std::uint64_t which = fingerprintOf(in.kind, in.timer, in.from, in.to, in.rank);
        rest.dueAt += fingerprintOf(which, in.due.us);
        rest.dueIn += fingerprintOf(which, (in.due - world.now()).us);
    });
    for (const MemberConfig& m : world.config().members) addRestOfServer(rest, world, m.id, commonServers);
    for (const auto& host : world.clients()) addRestOfClient(rest, world, *host);
    for (const auto& [path, r] : world.resources())
        rest.inner[r.lastWriter] += fingerprintOf(path, r.data, r.highest, r.accepted, r.rejected);
    return rest;
}

/// Of replicas with the same brief fingerprint: their files are equally long, and history() vouches for what they have
/// applied.
bool unappliedRecordsDiffer(const Replica& a, const Replica& b) {
    if (&a == &b) return false;
    const auto &filesA = a.disk().log.files(), &filesB = b.disk().log.files();
    for (std::size_t f = 0; f < filesA.size(); ++f)
        for (std::size_t i = filesA[f].records.size(); i > 0; --i) {
            const Txn &x = *filesA[f].records[i - 1], &y = *filesB[f].records[i - 1];
            if (x.zxid <= a.lastProcessed()) break;
            if (x.zxid != y.zxid || x.digest != y.digest || x.session != y.session) return true;
        }
    return false;
}

}  // namespace

void compareRest(Differences& d, const TwoWorlds& worlds) {
    const int common = std::min(worlds[0]->config().serverCount(), worlds[1]->config().serverCount());
    RestOfWorld a = restOfWorld(*worlds[0], common), b = restOfWorld(*worlds[1], common);
    for (const auto& [key, print] : a.packets) b.packets.try_emplace(key);
    for (const auto& [key, print] : b.packets) noteDifference(d, key, a.packets[key], print);
    std::set<ActorId> told;
    for (const auto& [key, prints] : d.entries) told.insert(key.actor);
    for (const auto& [actor, print] : a.inner) {
        if (told.contains(actor)) continue;
        const ServerId s = actor.server();
        if (print != b.inner[actor]) noteDifference(d, {Aspect::Inner, actor}, print, b.inner[actor]);
        else if (s && unappliedRecordsDiffer(worlds[0]->host(s).server.replica(), worlds[1]->host(s).server.replica()))
            noteDifference(d, {Aspect::Inner, actor}, 1, 2);
    }
    // Neither a clock that has gone on, nor the same run at a later time. Where more differs, it goes without saying.
    if (d.empty() && a.dueAt != b.dueAt) noteDifference(d, {Aspect::Timing}, a.dueIn, b.dueIn);
}

}  // namespace zab
