// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/request_plan.h"

#include "engine/zookeeper/tree/paths.h"
#include "ui/features/plans/side_plan.h"

#include <algorithm>

namespace zab {
namespace {

bool takesPart(const RecipePartView& part) {
    return part.state != RecipeState::Done && part.state != RecipeState::Lost;
}

const RecipeView* lastLock(const ClusterView& view) {
    const auto found = std::find_if(view.recipes.rbegin(), view.recipes.rend(), [](const RecipeView& r) {
        return r.kind == RecipeKind::Lock && r.path != kTrafficLock;
    });
    return found == view.recipes.rend() ? nullptr : &*found;
}

bool isUsable(const ClientView& client, const ClusterView& view) {
    if (!RequestPlanner::takesCalls(client) || !client.connected || view.traffic.has(client.id)) return false;
    const bool isCutOff = !client.cutFrom.empty() || !areLinked(view, homeServer(client), client.server);
    return view.servers.at(static_cast<std::size_t>(client.server.value - 1)).serving && !client.frozen && !isCutOff;
}

}  // namespace

ClientId RequestPlanner::newClient(const ClusterView& view) {
    ClientId last;
    for (const ClientView& c : view.clients)
        if (!isRealClient(c.id)) last = c.id;
    return {last.value + 1};
}

// Without a given server: a follower of the leader that has the fewest clients, so that a write shows its whole way.
ConnectClient RequestPlanner::connectNew(ServerId server) {
    const auto cost = [this](const ServerView& s) {
        const auto isHere = [&s](const Command& c) { return std::get<ConnectClient>(c).server == s.id; };
        const bool works = s.life == ServerLife::Up && s.serving;
        return std::tuple(!works, s.leader != m_view.leader, s.id == m_view.leader,
                          s.sessions + std::ranges::count_if(m_connects, isHere));
    };
    if (!server) server = std::ranges::min_element(m_view.servers, {}, cost)->id;
    const ConnectClient connect =
        connectionTo(m_view, {newClient(m_view).value + static_cast<int>(m_connects.size())}, server);
    m_connects.emplace_back(connect);
    return connect;
}

bool RequestPlanner::takesCalls(const ClientView& client) {
    return client.alive && !client.closes && !client.expired && !isRealClient(client.id);
}

ServerId RequestPlanner::selectedServer() const {
    const ServerView* server = serverIn(m_view, m_at);
    const bool takesRequests =
        server && (server->life == ServerLife::Up || (isRunning(*server) && server->sessions > 0));
    return takesRequests ? server->id : ServerId();
}

ClientId RequestPlanner::selectedClient() const {
    const ClientView* client = clientIn(m_view, m_at);
    return client && takesCalls(*client) ? client->id : ClientId();
}

ClientId RequestPlanner::client(const std::vector<ClientId>& taken, bool followsSelection) {
    const auto isFree = [&taken](ClientId id) { return std::ranges::count(taken, id) == 0; };
    if (followsSelection && selectedClient() && isFree(selectedClient())) return selectedClient();
    const ServerId server = followsSelection ? selectedServer() : ServerId();
    for (const ClientView& c : m_view.clients) {
        if (!isUsable(c, m_view) || !isFree(c.id)) continue;
        const ServerView& own = m_view.servers.at(static_cast<std::size_t>(c.server.value - 1));
        if (server ? own.id == server : own.leader == m_view.leader) return c.id;
    }
    // If a client on that side is looking for a server, a new one would do no better.
    for (const ClientView& c : m_view.clients)
        if (server && c.at && areLinked(m_view, c.at, server) && !c.connected && !c.cut && !c.frozen && takesCalls(c) &&
            isFree(c.id) && !m_view.traffic.has(c.id))
            return c.id;
    return connectNew(server).client;
}

ClientId RequestPlanner::watcher(const std::string& path) {
    if (selectedClient()) return selectedClient();
    std::vector<ClientId> taken{client({}, false)};
    const auto isWatched = [&path](const std::string& znode) { return znode == path || parentPath(znode) == path; };
    for (const ClientView& c : m_view.clients)
        if (std::ranges::any_of(tree().ephemeralsOf(c.session), isWatched)) taken.push_back(c.id);
    return client(taken, true);
}

const DataTree& RequestPlanner::tree() const {
    const auto rank = [](const ServerView& s) { return std::pair(s.life == ServerLife::Up, s.lastProcessed); };
    return std::ranges::max_element(m_view.servers, {}, rank)->tree;
}

void RequestPlanner::ensure(ClientId by, std::string_view path, const std::string& data) {
    if (path.size() <= 1 || tree().find(path)) return;
    ensure(by, parentPath(path), {});
    m_creates.emplace_back(ClientCall{by, createRequest(std::string(path), CreateMode::Persistent, data)});
}

// Cutting a client off also selects it, so that selection says nothing about who should act.
ClientId RequestPlanner::actingClient() {
    const ClientView* selected = clientIn(m_view, m_at);
    return client({}, !selected || !selected->cut);
}

RequestPlan RequestPlanner::write(const std::string& path, const std::string& data) {
    const ClientId by = actingClient();
    ensure(by, parentPath(path), {});
    const Request request = tree().find(path) ? Request(OpCode::SetData, path, false, data)
                                              : createRequest(path, CreateMode::Persistent, data);
    return {{m_connects, m_creates}, ClientCall{by, request}};
}

RequestPlan RequestPlanner::read(const std::string& path, const std::string& dataIfMissing) {
    const ClientId by = actingClient();
    ensure(by, path, dataIfMissing);
    return {{m_connects, m_creates}, ClientCall{by, Request(OpCode::GetData, path)}};
}

RequestPlan RequestPlanner::watch(const std::string& path, const std::string& dataIfMissing) {
    const ClientId by = watcher(path);
    ensure(by, path, dataIfMissing);
    return {{m_connects, m_creates}, ClientCall{by, Request(OpCode::Exists, path, true)}};
}

RequestPlan RequestPlanner::call(const Request& request) {
    const ClientId by = request.watch() ? watcher(request.path()) : client({}, true);
    return {{m_connects}, ClientCall{by, request}};
}

RequestPlan RequestPlanner::callByNewClient(const Request& request) {
    const ClientId by = connectNew(selectedServer()).client;
    return {{m_connects}, ClientCall{by, request}};
}

RequestPlan RequestPlanner::lock() {
    constexpr std::size_t kFirstLine = 3;
    RecipeOptions options;
    options.path = "/lock";
    std::vector<ClientId> inLine;
    if (const RecipeView* lock = lastLock(m_view)) {
        options.path = lock->path;
        options.naive = lock->naive;
        if (!lock->parts.empty()) options.like = lock->parts.back().options.like;
        for (const RecipePartView& part : lock->parts)
            if (takesPart(part)) inLine.push_back(part.client);
    }
    std::vector<std::vector<Command>> starts;
    for (std::size_t left = inLine.empty() ? kFirstLine : 1; left > 0; --left) {
        inLine.push_back(client(inLine, starts.empty()));
        starts.push_back({StartRecipe{inLine.back(), options}});
    }
    const Command last = starts.back().front();
    starts.pop_back();
    starts.insert(starts.begin(), m_connects);
    return {starts, last};
}

RequestPlan RequestPlanner::addClient() { return {{}, connectNew(m_at.isServer() ? m_at.server() : ServerId())}; }

std::optional<Command> RequestPlanner::release(const ClusterView& view) {
    const RecipeView* lock = lastLock(view);
    if (!lock) return std::nullopt;
    auto holder = std::ranges::find(lock->parts, RecipeState::Holding, &RecipePartView::state);
    if (holder == lock->parts.end())  // a holder that has lost its connection
        holder = std::ranges::find(lock->parts, RecipeState::Unsure, &RecipePartView::state);
    if (holder == lock->parts.end()) return std::nullopt;
    if (isRealClient(holder->client)) return std::nullopt;  // only its program can release it
    return LeaveRecipe{holder->client, RecipeEnd::Release, lock->path};
}

}  // namespace zab
