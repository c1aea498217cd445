// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/recipe_observer.h"

#include "engine/zookeeper/client/recipes/recipe_context.h"

#include <algorithm>

namespace zab {
namespace {

/// `path` is `top`, or a child of it.
bool belongsTo(std::string_view path, std::string_view top) {
    return path == top || (path.size() > top.size() && path.starts_with(top) && path[top.size()] == '/');
}

bool isRead(OpCode op) { return op == OpCode::GetData || op == OpCode::Exists || isGetChildren(op); }

/// A turn by its number over the whole run; nullptr where it is forgotten.
RecipeObserver::Turn* turnAt(RecipeObserver::Tally& t, std::int64_t number) {
    const std::int64_t first = t.turnCount - static_cast<std::int64_t>(t.turns.size());
    return number >= first && number < t.turnCount ? &t.turns[static_cast<std::size_t>(number - first)] : nullptr;
}

void beginWake(RecipeObserver::Tally& t, const std::string& path, WatchEventType type) {
    t.wake = {path, type, {}, {}, {}};
    t.isHandover = false;
    const std::int64_t number = sequenceNumber(path);
    if (type != WatchEventType::NodeDeleted || number < 0) return;
    int waiting = 0;
    for (const auto& [client, m] : t.members) {
        waiting += m.isInLine && m.number > number ? 1 : 0;
        if (m.number != number || m.created == kNoEvent) continue;
        t.wake.owner = client;
        t.isHandover = m.holds || m.acquired > m.asked;
    }
    if (t.isHandover) t.handover = {0, waiting};
}

}  // namespace

const RecipeObserver::Tally* RecipeObserver::find(const std::string& path) const {
    for (const auto& [text, t] : m_tallies)
        if (t.path == path) return &t;
    return nullptr;
}

void RecipeObserver::decision(const Event& e) {
    const auto at = m_tallies.find(e.text);
    if (at == m_tallies.end()) return;
    const auto m = at->second.members.find(e.actor.client());
    if (m != at->second.members.end()) m->second.reason = e.id;
}

void RecipeObserver::recipe(const Event& e, const Trace& trace) {
    if (e.text < 0) return;
    Tally& t = m_tallies[e.text];
    if (t.path.empty()) t.path = trace.text(e.text);
    const ClientId client = e.actor.client();
    Member& m = t.members[client];
    if (e.rule != RuleId{}) m.reason = e.id;
    t.lastEvent = e.id;
    if (e.kind == EventKind::RecipeAsked) t.kind = static_cast<RecipeKind>(e.args[1]);
    const bool joinsLine = e.kind == EventKind::RecipeAsked && isChain(t.kind);
    if (joinsLine || e.kind == EventKind::RecipeReleased) t.wake = {};
    if (e.kind == EventKind::RecipeCreated || e.kind == EventKind::RecipeLost || e.kind == EventKind::RecipeEnded)
        m.isInLine = e.kind == EventKind::RecipeCreated;
    switch (e.kind) {
    case EventKind::RecipeAsked:
        m = {};
        m.asked = e.time;
        break;
    case EventKind::RecipeCreated:
        m.created = e.id;
        m.number = e.args[1];
        break;
    case EventKind::RecipeAcquired:
        if (e.args[4] != 0) break;   // it had it before
        ++t.acquired;
        m.acquired = e.time;
        m.holds = true;
        m.turn = -1;
        break;
    case EventKind::RecipeReleased:
    case EventKind::RecipeLost: endTurn(t, client, m, e.time); break;
    case EventKind::RecipeEnded:
        endTurn(t, client, m, e.time);
        m.turn = -1;
        break;
    default: break;
    }
}

void RecipeObserver::endTurn(Tally& t, ClientId client, Member& m, SimTime now) {
    if (!m.holds) return;
    m.holds = false;
    m.turn = t.turnCount++;
    if (t.turns.size() >= RecipeView::kMostTurns) t.turns.erase(t.turns.begin());
    t.turns.push_back({{client, m.asked, m.acquired, now}, m.number});
}

/// Where recipes stand within each other's paths, the innermost one.
RecipeObserver::Tally* RecipeObserver::tallyOf(ClientId client, const std::string& path) {
    Tally* best = nullptr;
    for (auto& [text, t] : m_tallies)
        if (t.members.contains(client) && belongsTo(path, t.path) && (!best || t.path.size() > best->path.size())) best = &t;
    return best;
}

// A watch fires once, so a second notification for the same client comes from another change.
void RecipeObserver::fired(const Event& e, const Trace& trace) {
    if (e.text < 0 || !e.peer.isClient()) return;
    const std::string& path = trace.text(e.text);
    const ClientId client = e.peer.client();
    Tally* t = tallyOf(client, path);
    // A waiter that has given up leaves its watch behind, and that notification wakes nobody.
    if (!t || (isChain(t->kind) && t->members[client].created != kNoEvent && !t->members[client].isInLine)) return;
    const auto type = static_cast<WatchEventType>(e.args[1]);
    if (t->wake.path != path || t->wake.type != type || std::ranges::count(t->wake.notified, client) > 0) beginWake(*t, path, type);
    t->wake.notified.push_back(client);
    t->lastEvent = e.id;
    if (t->isHandover && t->members[client].isInLine && client != t->wake.owner) ++t->handover.woken;
}

void RecipeObserver::used(const Event& e) {
    const auto at = m_tallies.find(e.text);
    if (at == m_tallies.end()) return;
    at->second.lastUse = {e.actor.client(), Zxid{e.args[0]}, e.args[2] != 0, e.args[3] != 0};
    at->second.lastEvent = e.id;
    at->second.wake = {};
}

// A deleted znode tells whose turn has ended; what a client does after it was told so comes from that.
void RecipeObserver::traffic(const Event& e, const Trace& trace) {
    const std::string& path = trace.text(e.text);
    Tally* best = tallyOf(e.actor.client(), path);
    if (!best) return;
    Member& m = best->members[e.actor.client()];
    const bool told = e.kind == EventKind::ClientWatchEvent;
    const bool read = e.kind == EventKind::ClientRequest && isRead(static_cast<OpCode>(e.args[2]));
    const bool deletes = e.kind == EventKind::ClientRequest && static_cast<OpCode>(e.args[2]) == OpCode::Delete;
    if (deletes && m.number >= 0 && sequenceNumber(path) == m.number) m.deleted = path;
    if (told) {
        const bool isWoken = path == best->wake.path && std::ranges::count(best->wake.notified, e.actor.client()) > 0;
        if (isWoken) best->wake.received.push_back(e.actor.client());
        m.turn = -1;
        const std::int64_t number = sequenceNumber(path);
        if (static_cast<WatchEventType>(e.args[1]) == WatchEventType::NodeDeleted)
            for (std::int64_t i = best->turnCount - 1; i >= 0 && m.turn < 0; --i) {
                const Turn* turn = turnAt(*best, i);
                if (!turn) break;
                if (turn->number == number) m.turn = i;
            }
    }
    best->notifications += told;
    best->reads += read;
    ++best->packets;
    if (Turn* turn = turnAt(*best, m.turn)) {
        turn->view.notifications += told;
        turn->view.reads += read;
        ++turn->view.packets;
    }
}

}  // namespace zab
