// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/motion/lineage.h"

#include "engine/simulator/trace/event_fields.h"
#include "ui/drawing/scene/keys.h"

namespace zab {
namespace {

Anchor cardAnchor(ActorId actor) { return {keys::card(actor), true}; }
Anchor entryAnchor(ActorId server, Zxid zxid) { return {keys::entry(server.server(), zxid)}; }
Anchor proposalAnchor(ActorId leader, Zxid zxid) { return {keys::proposal(leader.server(), zxid)}; }
Anchor checkAnchor(ActorId voter, ActorId leader, Zxid zxid) {
    return {keys::ack(leader.server(), zxid, voter.server())};
}
Anchor ballotAnchor(ActorId owner, ActorId voter) { return {keys::ballot(owner.server(), voter.server())}; }

Anchors watchAnchors(const std::string& path, bool isOfChildren) {
    Anchors bands;
    for (const WatchBand band :
         {isOfChildren ? WatchBand::Child : WatchBand::Data, WatchBand::Persistent, WatchBand::Recursive})
        bands.push_back({keys::watches(path, band)});
    return bands;
}

/// What an input does at once follows its own event, up to the next input.
const Event* effectOfArrival(const Event& arrival, EventKind kind, const Trace& trace) {
    for (EventId id = arrival.id + 1; id < trace.size() && trace.at(id).time == arrival.time; ++id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::PacketDelivered) break;
        if (e.kind == kind && e.actor == arrival.actor) return &e;
    }
    return nullptr;
}

Anchors originsOfNotification(const Event& sent, const Trace& trace) {
    const Event* fired = trace.newest({{EventKind::WatchFired}, sent.actor, sent.id + 1, sent.cause},
                                      [&sent](const Event& e) { return e.peer == sent.peer; });
    if (!fired) return {};
    const std::string& path = trace.text(fired->text);
    Anchors origins = watchAnchors(path, fields::Watch{{*fired}}.type() == WatchEventType::NodeChildrenChanged);
    origins.push_back({keys::znode(path), true});
    return origins;
}

std::optional<Handover> handoverOf(const Event& e, const Trace& trace) {
    using enum Handover::Way;
    const fields::Write write{e};
    switch (e.kind) {
        case EventKind::ProposalMade:
            return Handover{.origins = {proposalAnchor(e.actor, write.zxid())},
                            .results = {entryAnchor(e.actor, write.zxid())},
                            .write = write.zxid()};
        case EventKind::TxnApplied:
            return Handover{.origins = {entryAnchor(e.actor, write.zxid())},
                            .way = BelowRow,
                            .resultsLike = {HitKind::Value, e.actor.server()},
                            .write = write.zxid()};
        case EventKind::WatchSet: {
            Anchors bands = watchAnchors(trace.text(e.text), false);
            bands.push_back(watchAnchors(trace.text(e.text), true).front());
            return Handover{{cardAnchor(e.peer)}, bands, Straight, "observer"};
        }
        case EventKind::ClientWatchEvent:
            return Handover{.origins = {{keys::received(e.actor.client())}},
                            .way = Straight,
                            .resultsLike = {.kind = HitKind::ClientCallback, .client = e.actor.client()}};
        default: return std::nullopt;
    }
}

}  // namespace

Anchors originsOfMessage(const Event& sent, const Trace& trace) {
    const Zxid zxid = fields::Write{sent}.zxid();
    Anchors origins;
    switch (sent.message) {
        case MessageType::Proposal:
        case MessageType::Commit:
        case MessageType::Inform:
        case MessageType::CommitAndActivate:
        case MessageType::InformAndActivate:
            origins = {proposalAnchor(sent.actor, zxid), entryAnchor(sent.actor, zxid)};
            break;
        case MessageType::Ack: origins = {entryAnchor(sent.actor, zxid)}; break;
        case MessageType::Notification: origins = {{keys::sentVote(sent.actor.server())}}; break;
        case MessageType::ClientWatchEvent: origins = originsOfNotification(sent, trace); break;
        default: break;
    }
    origins.push_back(cardAnchor(sent.actor));
    return origins;
}

Anchors resultsOfMessage(const Event& sent, const Event* arrival, const Trace& trace) {
    const Zxid zxid = fields::Write{sent}.zxid();
    Anchors results;
    switch (sent.message) {
        case MessageType::Proposal:
        case MessageType::Commit:
        case MessageType::Inform:
        case MessageType::CommitAndActivate:
        case MessageType::InformAndActivate: results = {entryAnchor(sent.peer, zxid)}; break;
        case MessageType::Ack: results = {checkAnchor(sent.actor, sent.peer, zxid)}; break;
        case MessageType::Notification:
            // A vote of an old round, or one that comes after the decision, changes no ballot.
            if (!arrival || effectOfArrival(*arrival, EventKind::VoteRecorded, trace))
                results = {ballotAnchor(sent.peer, sent.actor)};
            break;
        case MessageType::Request:
            if (const Event* made = arrival ? effectOfArrival(*arrival, EventKind::ProposalMade, trace) : nullptr)
                results = {proposalAnchor(sent.peer, fields::Write{*made}.zxid())};
            break;
        case MessageType::ClientWatchEvent: results = {{keys::received(sent.peer.client())}, {keys::lockWake()}}; break;
        default: break;
    }
    results.push_back(cardAnchor(sent.peer));
    return results;
}

std::vector<Handover> handoversAmong(const Trace& trace, EventId first, EventId end) {
    std::vector<Handover> handovers;
    for (EventId id = first; id < std::min(end, trace.size()); ++id) {
        const Event& e = trace.at(id);
        if (e.kind == EventKind::Command) handovers.clear();
        // An entry that its leader has counted is on disk, and can no longer be on its way there.
        if (e.kind == EventKind::AckCounted && e.peer == e.actor)
            std::erase_if(handovers, [&e](const Handover& one) {
                return one.way == Handover::Way::AlongRow && one.write == fields::Write{e}.zxid();
            });
        if (std::optional<Handover> handover = handoverOf(e, trace)) handovers.push_back(*std::move(handover));
    }
    return handovers;
}

QSet<int> serversFedAmong(const Trace& trace, EventId first, EventId end) {
    QSet<int> servers;
    for (EventId id = first; id < std::min(end, trace.size()); ++id) {
        const Event& e = trace.at(id);
        const bool isWrite = e.message == MessageType::Proposal || e.message == MessageType::Inform;
        if (e.kind == EventKind::PacketDelivered && isWrite) servers.insert(e.actor.value);
        if (e.kind == EventKind::PacketSent && e.message == MessageType::Snap) servers.insert(e.peer.value);
    }
    return servers;
}

}  // namespace zab
