// SPDX-License-Identifier: GPL-3.0-or-later
// The past: the arrows and marks of the sequence diagram, and the timeline.
#pragma once

#include "tests/ui/views/audit/picture.h"

namespace zab::tests::pictures {

/// Returns the first lane at `y` or beyond it, downward if `direction` is positive. An arrow ends short of its lane.
inline ActorId laneAt(const Picture& p, double y, double direction = 1) {
    std::map<double, ActorId> lanes;
    for (const Item& card : p.all("server")) lanes[(card.bounds.center().y() - y) * direction] = card.server();
    for (const Item& card : p.all("client")) lanes[(card.bounds.center().y() - y) * direction] = card.client();
    const auto lane = lanes.lower_bound(-0.5);
    return lane == lanes.end() ? ActorId() : lane->second;
}

inline void auditSequenceArrow(const Picture& p, const Item& arrow) {
    using enum EventKind;
    const double start = arrow.path.first().y(), end = arrow.path.last().y();
    const ActorId from = laneAt(p, start), to = laneAt(p, end, end > start ? 1 : -1);
    const QString label = arrow.rest.section(',', 0, 0);
    const bool isOfWrite =
        QStringList{"PROPOSAL", "ACK", "COMMIT", "INFORM"}.contains(label.section(' ', 0, 0)) && label.back().isDigit();
    const auto happened = [&](EventKind kind, ActorId actor, ActorId peer, EventId since) {
        return p.trace.newest({{kind}, actor, arrow.target.event + 1, since}, [&](const Event& e) {
            return e.peer == peer && (!isOfWrite || label == spell(messageName(e.message), fields::Write{e}.zxid()));
        }) != nullptr;
    };
    if (arrow.isDashed())
        arrow.holds<"a dashed arrow is a packet that was sent">(happened(PacketSent, from, to, arrow.first), isOfWrite);
    else
        arrow.holds<"a solid arrow is a packet that arrived">(
            happened(PacketDelivered, to, from, isOfWrite ? arrow.first : 0), isOfWrite);
    if (label.startsWith("vote "))
        arrow.holds<"a vote's arrow ends where the vote was adopted">(
            p.trace.newest({{VoteChanged}, to, arrow.target.event + 1, arrow.first}, [&](const Event& e) {
                return label == spell("vote", fields::Vote{e}.candidate(), "·", fields::Vote{e}.zxid());
            }) != nullptr);
    if (!label.startsWith("TRUNC to") && !label.startsWith("DIFF up to")) return;
    arrow.holds<"a recovery's arrow has its leader's plan">(p.trace.newest({{SyncPlanned}, from}, [&](const Event& e) {
        const fields::Sync plan{e};
        return e.peer == to && label == (plan.mode() == SyncMode::Trunc ? spell("TRUNC to", plan.zxid())
                                                                        : spell("DIFF up to", plan.maxCommitted()));
    }) != nullptr);
}

/// Returns the words with which the mark of an event begins.
inline QString markOf(const Event& e) {
    switch (e.kind) {
        case EventKind::ServerCrashed: return "crashed";
        case EventKind::ServerStarted: return "started";
        case EventKind::ServerFrozen: return "frozen";
        case EventKind::ServerThawed: return "thawed";
        case EventKind::LeaderElected: return ActorId(fields::Vote{e}.candidate()) == e.actor ? "elected" : "follows";
        case EventKind::LeaderEstablished: return spell("leads epoch", fields::Established{e}.epoch());
        case EventKind::Committed: return spell(fields::Write{e}.zxid(), "committed");
        default: return {};
    }
}

/// A client's mark tells of its recipe.
inline void auditRecipeMark(const Picture& p, const Item& mark) {
    using enum EventKind;
    const std::map<QString, EventKind> kinds{{"holds", RecipeAcquired},
                                             {"behind", RecipeWaits},
                                             {"leaves", RecipeReleased},
                                             {"loses", RecipeLost},
                                             {"unsure", RecipeUnsure}};
    const auto kind = kinds.find(mark.rest.section(' ', 0, 0));
    const Event& e = p.trace.at(mark.first);
    if (kind == kinds.end() || !e.actor.isClient()) return;
    mark.holds<"a recipe's mark tells what happened">(e.kind == kind->second &&
                                                      mark.rest.endsWith(spell(p.trace.text(e.text))));
    const RecipeView* recipe = recipeIn(p.cluster, p.trace.text(e.text));
    const RecipePartView* part = recipe ? findBy(recipe->parts, e.actor.client(), &RecipePartView::client) : nullptr;
    const bool stillWaits =
        p.trace.newest({{RecipeWaits}, e.actor}) == &e && p.client(e.actor.client()).outstanding == 0;
    if (stillWaits && part && part->state == RecipeState::Waiting && part->waitsFor)
        mark.equal<"a waiter's mark names who is ahead">(mark.rest.section(' ', 1, 1), part->waitsFor);
}

inline void auditSequence(const Picture& p) {
    if (p.one("more servers") || p.all("client").size() > 3 || !p.isRoomy) return;  // Some may share a lane.
    std::map<std::pair<EventId, QString>, std::array<int, 3>> fates;
    for (const Item& part : p.all("column")) {
        auto& [all, lost, held] = fates[{part.first, part.rest}];
        if (!part.path.isEmpty()) {
            auditSequenceArrow(p, part);
            ++all;
            if (part.arrows().empty()) ++(part.shapes.size() == 3 ? lost : held);
        }
        part.reads<"a label counts the arrows that did not arrive">(
            R"(\((\d+) of (\d+) (lost|held)\))", lost > 0 ? spell(lost, all, "lost") : spell(held, all, "held"));
        if (part.shapes.empty() || part.shapes.back().kind != ShapeKind::Icon) continue;
        auditRecipeMark(p, part);
        const Event& first = p.trace.at(part.first);
        if (markOf(first).isEmpty() || part.rest.endsWith("not sent yet")) continue;
        part.holds<"a mark is on the lane where it happened">(
            p.trace.newest({{first.kind}, laneAt(p, part.bounds.center().y()), part.target.event + 1, part.first},
                           [&part](const Event& e) { return part.rest.section(',', 0, 0) == markOf(e); }) != nullptr);
    }
    for (const Item& lane : p.all("")) {
        if (!lane.isBackdrop || lane.shapes.empty() || lane.target) continue;
        const Shape& last = lane.shapes.back();
        const ServerView* s = serverIn(p.cluster, laneAt(p, last.extent().center().y()));
        if (s)
            p.card(s->id).equal<"a lane ends dashed if its server is down, and striped if frozen">(
                spell(!last.dash.isEmpty(), last.hatch.isValid()), spell(!isRunning(*s), s->life == ServerLife::Frozen),
                !isRunning(*s));
    }
}

/// The ruler counts events, so its ticks tell where each event belongs.
inline void auditTimelineEvents(const Picture& p, const std::map<ActorId, const Item*>& names) {
    Axis ruler;
    for (const Item& item : p.all(""))
        if (!item.target && item.labels.size() > 1 && item.says(R"(^([\d,]+)$)"))
            for (const Shape& label : item.shapes)
                if (label.kind == ShapeKind::Label)
                    ruler.ticks << QPointF(label.rect.left(), QString(label.text).remove(',').toDouble());
    p.whole.reads<"the cursor has the present time">(
        R"(^(\d+)\.(\d{6}) s$)",
        spell(p.cluster.now.us / 1'000'000, spell(p.cluster.now.us % 1'000'000).rightJustified(6, '0')));
    if (ruler.ticks.size() < 2) return;
    const auto isOnLane = [&names](ActorId actor, QPointF point) {
        return names.contains(actor) &&
               std::abs(names.at(actor)->bounds.center().y() - point.y()) <= names.at(actor)->bounds.height() / 2;
    };
    for (const Item& item : p.all("")) {
        const Event* e = item.target.event == kNoEvent ? nullptr : p.trace.find(item.target.event);
        if (!e) continue;
        const auto isOnTime = [&](QPointF point) {
            return std::abs(ruler.valueAt(point.x()) - static_cast<double>(e->id + 1)) < 0.9;
        };
        if (item.target.kind == HitKind::Packet && item.path.size() > 1 && e->kind == EventKind::PacketSent &&
            names.contains(e->actor) && static_cast<double>(e->id) > ruler.ticks.first().y())
            item.holds<"a packet's line starts where and when it was sent">(isOnLane(e->actor, item.path.first()) &&
                                                                            isOnTime(item.path.first()));
        if (item.target.kind != HitKind::Decision || item.target.sequence != 0) continue;
        if (e->kind == EventKind::LeaderEstablished) {
            item.reads<"a flag has its leader's epoch">(R"(^epoch (\d+))", fields::Established{*e}.epoch());
            item.holds<"a flag stands at its event">(isOnTime(item.shapes.front().rect.topLeft()));
        }
        if (e->kind == EventKind::ServerCrashed)
            item.holds<"a crash is marked where and when it happened">(isOnLane(e->actor, item.bounds.center()) &&
                                                                       isOnTime(item.bounds.center()));
    }
}

/// The picture is the end of the timeline, so the last band of each lane is the present.
inline void auditTimeline(const Picture& p) {
    std::map<ActorId, const Item*> names, bands;
    for (const Item& item : p.all("")) {
        const HitTarget& t = item.target;
        if (t.kind == HitKind::Server || t.kind == HitKind::Client)
            (t.event == kNoEvent ? names : bands)[t.server ? ActorId(t.server) : ActorId(t.client)] = &item;
    }
    auditTimelineEvents(p, names);
    for (const auto& [actor, band] : bands) {
        const QString state = band->name.section(": ", 1).section(" · ", 0, 0);
        band->holds<"a band is beside the name of its lane">(
            std::abs(band->bounds.center().y() - names.at(actor)->bounds.center().y()) < 2 &&
            names.at(actor)->name == spell(actor));
        if (const ServerView* s = serverIn(p.cluster, actor); s && state != "STANDALONE") {
            const QString role = isRunning(*s) ? spell(stateName(s->state)) : "DOWN";
            band->equal<"a server's last band is its state">(state, s->life == ServerLife::Frozen ? "frozen" : role);
            const auto cut = std::ranges::count_if(p.cluster.servers, [&](const ServerView& other) {
                return p.isCut(s->id, other.id) || p.isCut(other.id, s->id);
            });
            if (p.hasPlainQuorums())
                band->equal<"a band is cut off without half of its links">(
                    band->name.contains("cut off"), 2 * cut >= std::ssize(p.cluster.servers), cut > 1);
        } else if (const ClientView* c = clientIn(p.cluster, actor)) {
            band->equal<"a client's last band is frozen with it">(state == "frozen", c->frozen, c->frozen);
            // A connection that the network has reset is gone before its client notices.
            const bool isReset = std::ranges::any_of(p.cluster.packets, [c](const PacketView& m) {
                return m.type == MessageType::Disconnect && m.to == ActorId(c->id);
            });
            if (!c->frozen && !isReset)
                band->equal<"a client's last band names its server">(state.section("connected to ", 1),
                                                                     c->connected ? spell(c->server) : QString());
        }
    }
    for (const Item& line : p.all("")) {
        if (line.target.kind != HitKind::Packet || line.path.size() < 2) continue;
        const Event& sent = p.trace.at(line.target.event);
        if (sent.kind != EventKind::PacketSent || !names.contains(sent.actor) || !names.contains(sent.peer)) continue;
        const double down = names.at(sent.peer)->bounds.top() - names.at(sent.actor)->bounds.top();
        line.holds<"a packet's line runs toward its receiver">((line.path.last().y() - line.path.first().y()) * down >=
                                                               0);
    }
}

}  // namespace zab::tests::pictures
