// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/badges/badge_input.h"

#include "engine/simulator/trace/event_fields.h"

#include <algorithm>

namespace zab::badges {
namespace {

bool isAtRest(const BadgeInput& f) {
    const DataTree& tree = f.leader->tree;
    const auto isEqual = [&](const ServerView& s) {
        return s.tree.digest() == tree.digest() && s.tree.sessionsDigest() == tree.sessionsDigest();
    };
    const auto waits = [](const ClientView& c) { return c.outstanding > 0; };
    return f.those(f.joined, isEqual) == f.all && f.leader->outstanding.empty() &&
           std::ranges::none_of(f.view.clients, waits);
}

}  // namespace

BadgeInput::BadgeInput(const Lab& lab, const ClusterView& view)
    : Reach(lab.world()), lab(lab), trace(lab.trace()), view(view), config(&lab.world().config()) {
    const ServerSet nonmembers = lab.world().nonmembers(), running = up + frozen - nonmembers;
    if (const ServerId first = firstOf(any(running) ? running : up + frozen)) config = &lab.world().configOf(first);
    voters = votersOf(*config, all);
    dissenters =
        those(up + frozen, [&](const ServerView& s) { return votersOf(lab.world().configOf(s.id), all) != voters; });
    all = all - (nonmembers - up - frozen);  // Nobody misses a stopped server that is not a member.
    looking = those(up, [](const ServerView& s) { return s.state == ServerState::Looking; });
    crowns = those(serving, [](const ServerView& s) { return s.state == ServerState::Leading; });
    elected = serversWith(up, [this](ServerId s) { return leading(s) && !leading(s)->established; });
    const ServerId l = workingLeader;
    if (!l || !hasQuorum(teamOf(l))) return;
    leader = &server(l);
    team = teamOf(l);
    joined = those(linkedWith(l, serving), [&](const ServerView& s) { return s.leader == l; });
}

bool BadgeInput::is(Given given) const {
    if (any(dissenters)) return given == Given::Anything;
    switch (given) {
        case Given::Anything:
        case Given::OneList: return true;
        case Given::NoCrown: return !any(crowns);
        case Given::NobodyElected: return !any(crowns + elected);
        case Given::Election: return !any(crowns + elected) && canGather();
        case Given::Leader: return leader != nullptr;
        case Given::Rest: return leader && isAtRest(*this);
    }
    return false;
}

// The learner itself knows it only between two packets that come together.
SyncMode BadgeInput::planFor(ServerId s) const {
    const Learner* known = learnerAt(leader->id, s);
    return known ? known->mode : SyncMode::None;
}

// A write that was acknowledged before the cut can still be committed after it, and so can one whose ACK a one-way cut
// will let through.
bool BadgeInput::isAlone(const ServerView& crowned) const {
    ServerSet help = followersOf(crowned.id) + crowned.id;
    if (!lacksQuorum(help)) return false;
    for (const ProposalView& p : crowned.outstanding) help = help + setOf(p.acks);
    const auto owesAck = [&](const ServerView& s) {
        return s.leader == crowned.id && replica(s.id).fsyncing() && !lab.world().line(s.id, crowned.id).cut;
    };
    help = help + those(up - help, owesAck);
    for (const PacketView& p : view.packets)
        if (p.type == MessageType::Ack && p.to == ActorId(crowned.id) && !p.held) help.add(p.from.server());
    return lacksQuorum(help);
}

Zxid BadgeInput::inherited() const {
    const Event* e = trace.lastMoment(EventKind::LeaderEstablished, view.events);
    return e && e->actor == ActorId(leader->id) ? fields::Established{*e}.lastZxid()
                                                : std::get<Leading>(replica(leader->id).role()).startZxid;
}

bool BadgeInput::lacksData(const ServerView& s) const {
    return s.lastProcessed < leader->lastCommitted && replica(s.id).history() != replica(leader->id).history() &&
           s.tree.digest() != leader->tree.digest();
}

bool BadgeInput::hasSurplus(const ServerView& s) const {
    return s.diskLast.epoch() < leader->currentEpoch && s.diskLast > inherited();
}

bool BadgeInput::isNews(EventId event) const {
    const Event* command = trace.lastMoment(EventKind::Command, view.events);
    return !command || command->id <= event;
}

}  // namespace zab::badges
