// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lab/past_view.h"

#include "engine/lab/log_view.h"
#include "engine/trace/trace.h"
#include "engine/world/world.h"
#include "engine/zab/rules.h"

#include <algorithm>
#include <map>
#include <utility>

namespace zab {
namespace {

/// A leader forgets a proposal in the very step in which its last lamp is lit.
std::optional<ProposalView> lastQuorumOf(const ServerView& leader, const Trace& trace) {
    constexpr EventId kWindow = 50000;
    if (leader.lastCommitted.counter() == 0 || leader.lastCommitted.epoch() != leader.epochCandidate) return {};
    ProposalView p;
    p.zxid = leader.lastCommitted;
    const EventId oldest = std::max(trace.firstKept(), trace.size() - kWindow);
    for (EventId id = trace.size() - 1; id >= oldest; --id) {
        const Event& e = trace.at(id);
        const bool isFault =
            e.kind == EventKind::LinkCut || e.kind == EventKind::ServerCrashed || e.kind == EventKind::ServerFrozen;
        // Lamps of before would be taken for a quorum of now, or give an answer away.
        if ((isFault || e.kind == EventKind::Ask) && p.reason == kNoEvent) return {};
        if (e.args[0] != p.zxid.value || e.actor != ActorId(leader.id)) continue;
        if (e.kind == EventKind::Committed) {
            p.reason = id;
            p.needed = static_cast<int>(e.args[e.rule == RuleId::TwoQuorumsCommit ? 1 : 2]);
            if (e.rule == RuleId::TwoQuorumsCommit) p.lists = {{e.args[2], e.args[3]}, {e.args[4], e.args[5]}};
        }
        if (e.kind != EventKind::AckCounted) continue;
        if (std::ranges::count(p.acks, e.peer.server()) == 0) p.acks.push_back(e.peer.server());
        if (e.args[1] == 1) return p;  // the first of them
    }
    return {};
}

/// Where the history of the first leader after that epoch ended; nothing if there has been none.
std::optional<Zxid> historyAfter(Epoch epoch, const Trace& trace) {
    std::optional<Zxid> end;
    const Event* e = trace.lastMoment(EventKind::LeaderEstablished, trace.size());
    for (; e && e->args[0] > epoch; e = trace.lastMoment(EventKind::LeaderEstablished, e->id)) end = Zxid{e->args[1]};
    return end;
}

bool isVoidBySnap(Zxid zxid, const ServerView& server, const World& world, const Trace& trace) {
    const bool snapped = server.sync == SyncMode::Snap && zxid.epoch() < server.acceptedEpoch;
    if (!snapped && server.diskSnapshot.epoch() <= zxid.epoch()) return false;
    if (const auto end = historyAfter(zxid.epoch(), trace); end && end->epoch() <= zxid.epoch()) return *end < zxid;
    if (!snapped) return false;
    // No leader of this run has ended that epoch: the log of the sender tells, if it reaches back so far.
    return passesOver(world.host(server.leader).server.replica().disk().log, zxid);
}

void takeIntoLookup(LookupView& lookup, const Event& e, const Trace& trace) {
    const std::string& text = trace.text(e.text);
    if (e.kind == EventKind::LookupAnswered) {
        lookup.answered = true;
        if (const std::size_t space = text.find(' '); space != std::string::npos)
            lookup.instances = text.substr(space + 1);
    }
    if (e.kind == EventKind::LookupRefused) lookup.refused = true;
    if (e.kind == EventKind::InstanceCalled) lookup.called = e.rule == RuleId::InstanceAnswers ? text : std::string();
    if (e.kind == EventKind::LookupDone) lookup.done = true;
}

/// Of single lookups only: those that repeat are counted in the tables.
void showRecentLookups(ClusterView& view, const World& world, const Trace& trace) {
    constexpr EventId kWindow = 5000;
    std::map<std::pair<int, Registry>, std::pair<std::int64_t, LookupView>>
        newest;                  // by client, with the lookup's number
    LookupView* last = nullptr;  // a call does not name its lookup, but comes right after an event that does
    for (EventId id = std::max(trace.firstKept(), trace.size() - kWindow); id < trace.size(); ++id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::LinkCut || e.kind == EventKind::ClientCut ||
            e.kind == EventKind::ServiceEnded) {  // what was reached may be out of reach now
            std::erase_if(newest, [](const auto& entry) { return entry.second.second.done; });
            last = nullptr;
        }
        if (last && e.kind == EventKind::PacketSent && e.message == MessageType::ServiceCall && e.peer.isClient())
            if (const ServiceHost* host = world.service(e.peer.client()))
                for (const auto& [path, instance] : host->provided)
                    if (last->instances.find(instance) != std::string::npos) last->called = instance;
        if (e.kind < EventKind::LookupStarted || e.kind > EventKind::LookupDone || e.kind == EventKind::LookupJudged)
            continue;
        last = nullptr;
        const ClientId client = e.actor.client();
        if (const ServiceHost* host = world.service(client); !host || !host->consumer.traffic().empty()) continue;
        if (e.kind == EventKind::LookupStarted)
            newest[{client.value, static_cast<Registry>(e.args[1])}] = {e.args[0], LookupView()};
        for (auto& [key, lookup] : newest)
            if (key.first == client.value && lookup.first == e.args[0]) last = &lookup.second;
        if (last) takeIntoLookup(*last, e, trace);
    }
    for (auto& [key, lookup] : newest) {
        lookup.second.registry = key.second;
        view.clients[static_cast<std::size_t>(key.first - 1)].lookups.push_back(std::move(lookup.second));
    }
}

}  // namespace

void showPast(ClusterView& view, const World& world, const Trace& trace) {
    for (ServerView& server : view.servers) {
        if (server.state == ServerState::Leading && server.serving) server.decided = lastQuorumOf(server, trace);
        for (LogCell& cell : server.log) cell.voided = isVoidBySnap(cell.zxid, server, world, trace);
    }
    if (std::ranges::any_of(view.clients, [&](const ClientView& c) { return world.service(c.id) != nullptr; }))
        showRecentLookups(view, world, trace);
}

}  // namespace zab
