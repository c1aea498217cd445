// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/recipe_view.h"

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/lab/real_contenders.h"
#include "engine/simulator/lab/recipe_observer.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/client/recipes/recipe_context.h"

#include <algorithm>
#include <map>
#include "engine/simulator/lab/logged_deletions.h"

namespace zab {
namespace {

RecipePartView partView(ClientId client, const RecipePart& p, const RecipeObserver::Tally* tally) {
    RecipePartView v;
    v.client = client;
    v.role = std::string(recipeRoleName(p.role));
    v.state = p.state;
    v.znode = p.znode;
    v.number = p.number;
    v.session = p.session;
    v.token = p.token;
    v.watches = p.watches;
    v.since = p.since;
    v.detail = p.detail;
    v.instances = p.instances;
    v.knownAt = p.knownAt;
    if (!tally) return v;
    if (const auto m = tally->members.find(client); m != tally->members.end()) {
        v.reason = m->second.reason;
        v.created = m->second.created;
        v.deleted = m->second.deleted;
    }
    return v;
}

void addTally(RecipeView& v, const RecipeObserver::Tally* tally) {
    if (!tally) return;
    v.acquired = tally->acquired;
    v.turnCount = tally->turnCount;
    v.notifications = tally->notifications;
    v.reads = tally->reads;
    v.packets = tally->packets;
    v.lastEvent = tally->lastEvent;
    v.wake = tally->wake;
    v.handover = tally->handover;
    v.lastUse = tally->lastUse;
    for (const RecipeObserver::Turn& t : tally->turns) v.turns.push_back(t.view);
}

const Server* newestServer(const World& world, bool mustServe = true) {
    const Server* newest = nullptr;
    for (int i = 1; i <= world.config().serverCount(); ++i) {
        const auto& host = world.host(ServerId{i});
        if (host.life == Life::Up && (!mustServe || host.server.replica().serving()) && (!newest || newest->replica().lastCommitted() < host.server.replica().lastCommitted())) newest = &host.server;
    }
    return newest;
}

/// A dead client stands in line for as long as its session lives: its znode, and who waits for it, are still there.
void addDead(std::map<std::string, RecipeView>& byPath, const World& world, const RecipeObserver& observer) {
    const Server* server = nullptr;
    for (const auto& host : world.clients()) {
        if (host->client.state() != Client::State::Dead || !host->client.lastSession()) continue;
        if (!server && !(server = newestServer(world, newestServer(world) != nullptr))) return;
        for (const std::string& path : server->tree().ephemeralsOf(host->client.lastSession())) {
            const std::size_t slash = path.rfind('/');
            // No living client may be left to tell of the line.
            if (const auto* tally = observer.find(path.substr(0, slash)); tally && isChain(tally->kind) && !byPath.contains(tally->path)) {
                byPath[tally->path].kind = tally->kind;
                byPath[tally->path].path = tally->path;
            }
            const auto recipe = byPath.find(path.substr(0, slash));
            const std::size_t digits = path.find_last_not_of("0123456789");
            const bool inLine = recipe != byPath.end() && isChain(recipe->second.kind) && digits != std::string::npos && path.size() - digits > 10;
            if (!inLine) continue;
            RecipePartView v;
            v.client = host->client.id();
            v.state = RecipeState::Lost;
            v.znode = path;
            v.number = std::stoll(path.substr(path.size() - 10));
            v.session = host->client.lastSession();
            v.token = server->tree().find(path)->czxid;
            recipe->second.parts.push_back(std::move(v));
        }
    }
}

/// The server that has applied the most, whether or not it serves. 0 if none runs. A minority comes last, because
/// the tree of a server that has lost its leader holds writes that will be dropped.
ServerId mostAdvancedServer(const World& world) {
    ServerId best;
    const Reach reach(world);
    const auto rankOf = [&reach](ServerId id) {
        const bool serves = reach.replica(id).serving();
        return std::tuple(serves, serves || reach.isQuorumFor(id, reach.linkedWith(id, reach.up)), reach.server(id).applied());
    };
    for (int i = 1; i <= world.config().serverCount(); ++i)
        if (const ServerId id{i}; world.host(id).life == Life::Up && (!best || rankOf(best) < rankOf(id))) best = id;
    return best;
}

void addZnodes(RecipeView& v, const World& world, const std::map<SessionId, ClientId>& sessions, const std::map<std::string, ClientId>& owners) {
    constexpr std::size_t kMostData = 80;
    v.server = mostAdvancedServer(world);
    const DataTree* tree = v.server ? &world.host(v.server).server.tree() : nullptr;
    if (const Znode* parent = tree ? tree->find(v.path) : nullptr) {
        v.exists = true;
        v.data = parent->data.substr(0, kMostData);
        v.childCount = parent->numChildren;
        if (const auto owner = sessions.find(parent->ephemeralOwner); isChain(v.kind) && owner != sessions.end())
            v.znodes.push_back({v.path, -1, owner->second, true, v.data});   // the lock is this one znode
    }
    if (!tree || v.childCount > RecipeView::kMostZnodes) {
        for (const auto& [path, owner] : owners)
            if (!tree || tree->find(path)) v.znodes.push_back({path, sequenceNumber(path), owner, true, {}});
    } else if (v.exists) {
        for (const std::string& name : tree->children(v.path)) {
            const std::string path = joined(v.path, name);
            const Znode& znode = *tree->find(path);
            const auto bySession = sessions.find(znode.ephemeralOwner);
            const auto byPath = owners.find(path);
            const ClientId owner = !znode.isEphemeral() ? ClientId{} : bySession != sessions.end() ? bySession->second : byPath != owners.end() ? byPath->second : ClientId{};
            v.znodes.push_back({path, sequenceNumber(name), owner, znode.isEphemeral(), znode.data.substr(0, kMostData)});
        }
    }
    std::ranges::sort(v.znodes, {}, [](const RecipeZnodeView& z) { return std::tie(z.number, z.path); });
}

/// Of a znode that is deleted, while a client still watches it.
ClientId formerOwnerOf(const std::string& znode, const RecipeObserver::Tally* tally) {
    const std::int64_t number = sequenceNumber(znode);
    if (!tally || number < 0) return {};
    const auto found = std::ranges::find_if(tally->members, [number](const auto& m) { return m.second.created != kNoEvent && m.second.number == number; });
    return found == tally->members.end() ? ClientId{} : found->first;
}

/// By number; those without a znode behind them, by client.
bool before(const RecipePartView& a, const RecipePartView& b) {
    if (a.znode.empty() != b.znode.empty()) return b.znode.empty();
    if (!a.znode.empty() && a.number != b.number) return a.number < b.number;
    return a.client < b.client;
}

}  // namespace

std::vector<RecipeView> buildRecipes(const World& world, const RecipeObserver& observer, const Trace& trace) {
    std::map<std::string, RecipeView> byPath;
    for (const auto& host : world.clients()) {
        const Recipes& recipes = host->client.recipes();
        for (std::size_t i = 0; i < recipes.size(); ++i) {
            const RecipePart& p = recipes.part(i);
            RecipeView& v = byPath[p.path];
            v.kind = p.kind;
            v.path = p.path;
            v.naive = v.naive || p.naive;
            v.parts.push_back(partView(host->client.id(), p, observer.find(p.path)));
            v.parts.back().options = recipes.options(i);
        }
    }
    addDead(byPath, world, observer);
    if (const Server* server = newestServer(world, newestServer(world) != nullptr)) addRealContenders(byPath, world, server->tree(), trace);
    std::vector<RecipeView> views;
    if (byPath.empty()) return views;
    std::map<SessionId, ClientId> sessions;
    for (const auto& host : world.clients())
        if (host->client.lastSession()) sessions.emplace(host->client.lastSession(), host->client.id());
    const ServerId shown = mostAdvancedServer(world);
    const bool isServed = shown && world.host(shown).server.replica().serving();
    const std::set<std::string> deleted = isServed ? std::set<std::string>() : loggedDeletions(world, trace);
    for (auto& [path, v] : byPath) {
        std::sort(v.parts.begin(), v.parts.end(), before);
        std::map<std::string, ClientId> owners;
        for (const RecipePartView& p : v.parts)
            if (!p.znode.empty()) owners.emplace(p.znode, p.client);
        for (RecipePartView& p : v.parts)
            if (const auto owner = owners.find(p.watches); owner != owners.end()) p.waitsFor = owner->second;
            else if (isChain(v.kind)) p.waitsFor = formerOwnerOf(p.watches, observer.find(path));
        addZnodes(v, world, sessions, owners);
        std::erase_if(v.znodes, [&deleted](const RecipeZnodeView& z) { return deleted.contains(z.path); });
        addTally(v, observer.find(path));
        if (const auto r = world.resources().find(path); r != world.resources().end()) {
            v.highestToken = r->second.highest;
            v.accepted = r->second.accepted;
            v.rejected = r->second.rejected;
            v.lastWriter = r->second.lastWriter;
        }
        views.push_back(std::move(v));
    }
    return views;
}

}  // namespace zab
