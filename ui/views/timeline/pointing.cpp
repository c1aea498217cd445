// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/timeline/pointing.h"

#include "engine/simulator/trace/event_fields.h"

namespace zab {
namespace {

/// Votes and pings carry a zxid too, but are not about that write.
Zxid writeBehind(const Event& e) {
    using M = MessageType;
    const bool ofWrite = e.message == M::None || e.message == M::Proposal || e.message == M::Ack ||
                         e.message == M::Commit || e.message == M::Inform;
    const std::span<const Operand> operands = operandsOf(e);
    return ofWrite && e.rule == RuleId{} && !operands.empty() && operands[0].name == "zxid"
               ? Zxid{fields::all(e).front()}
               : Zxid();
}

}  // namespace

Pointing Pointing::at(const Selection& thing, const Trace& trace, const ClusterView& view) {
    Pointing p;
    p.event = thing.event;
    p.zxid = thing.zxid;
    if (thing.event >= trace.firstKept() && thing.event < trace.known()) {
        p.zxid = writeBehind(trace.at(thing.event));
        p.path = trace.text(trace.at(thing.event).text);
    } else if (thing.kind == Selection::Kind::Znode) {
        p.path = thing.path;
        const ServerView* server = serverIn(view, thing.server);
        if (const Znode* znode = server ? server->tree.find(thing.path) : nullptr) p.zxid = znode->mzxid;
    } else if (thing.kind != Selection::Kind::Proposal) {
        p.actor = thing.client.value != 0 ? ActorId(thing.client) : ActorId(thing.server);
        p.peer = thing.other;
    }
    return p;
}

bool Pointing::lights(const Event& e) const {
    if (event != kNoEvent) return e.id == event || (e.kind == EventKind::PacketDelivered && e.cause == event);
    if (peer != ActorId()) return (e.actor == actor && e.peer == peer) || (e.actor == peer && e.peer == actor);
    if (actor != ActorId()) return e.actor == actor;
    return zxid != Zxid() && writeBehind(e) == zxid;
}

EventId eventsUpTo(const Trace& trace, SimTime time) {
    EventId low = trace.firstKept(), high = trace.size();
    while (low < high) {
        const EventId middle = low + (high - low) / 2;
        if (trace.at(middle).time <= time) low = middle + 1;
        else high = middle;
    }
    return low;
}

}  // namespace zab
