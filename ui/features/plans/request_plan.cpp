// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/plans/request_plan.h"

#include "engine/zookeeper/ops/delete.h"
#include "engine/zookeeper/ops/set_data.h"
#include "engine/zookeeper/tree/paths.h"
#include "ui/features/plans/side_plan.h"
#include "ui/words/text/event_text.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include "engine/simulator/lab/client_handle.h"

namespace zab {
namespace {

bool takesPart(const RecipePartView& part) {
    return part.state != RecipeState::Done && part.state != RecipeState::Lost;
}

std::string signatureOf(ClientId client) {
    return QCoreApplication::translate("Shell", "set by %1").arg(actorText(client)).toStdString();
}

const RecipeView* lastLock(const ClusterView& view, RecipeKind kind = RecipeKind::Lock) {
    const auto found = std::find_if(view.recipes.rbegin(), view.recipes.rend(),
                                    [kind](const RecipeView& r) { return r.kind == kind && r.path != kTrafficLock; });
    return found == view.recipes.rend() ? nullptr : &*found;
}

/// Traffic's clients are busy, and the administrator's would pass every ACL, so these act only if the user picks them.
bool isReserved(const ClientView& client, const ClusterView& view) {
    return view.traffic.has(client.id) || std::ranges::count(view.administrators, client.id) > 0;
}

bool isUsable(const ClientView& client, const ClusterView& view) {
    if (!RequestPlanner::takesCalls(client) || !client.connected || isReserved(client, view)) return false;
    const bool isCutOff = !client.cutFrom.empty() || !areLinked(view, homeServer(client), client.server);
    return view.servers.at(static_cast<std::size_t>(client.server.value - 1)).serving && !client.frozen && !isCutOff;
}

struct PlanParts {
    QStringList knownClients, newClients;
    QString znode;
    bool isZnodeNew = false;
};

PlanParts partsOfPlan(const RequestPlan& plan, const ClusterView& view) {
    PlanParts parts;
    const auto noteClient = [&](ClientId id) {
        QStringList& names = clientIn(view, id) ? parts.knownClients : parts.newClients;
        if (!names.contains(actorText(id))) names << actorText(id);
    };
    const auto note = [&](const Command& command) {
        if (const auto* connect = std::get_if<ConnectClient>(&command)) noteClient(connect->client);
        if (const auto* call = std::get_if<ClientCall>(&command)) {
            noteClient(call->client);
            parts.znode = QString::fromStdString(call->request.path());
            parts.isZnodeNew = isCreate(call->request.op());
        }
        if (const auto* start = std::get_if<StartRecipe>(&command)) {
            noteClient(start->client);
            const auto hasIt = [start](const ServerView& s) { return s.tree.find(start->options.path) != nullptr; };
            parts.znode = QString::fromStdString(start->options.path);
            parts.isZnodeNew = std::ranges::none_of(view.servers, hasIt);
        }
    };
    for (const std::vector<Command>& group : plan.preparation) std::ranges::for_each(group, note);
    note(plan.request);
    if (plan.rival) note(*plan.rival);
    if (parts.newClients.size() > 1)
        parts.newClients = QStringList(parts.newClients.front() + QChar(0x2013) + parts.newClients.back());
    return parts;
}

}  // namespace

QString additionsOf(const RequestPlan& plan, const ClusterView& view) {
    const PlanParts parts = partsOfPlan(plan, view);
    QStringList added = parts.newClients;
    if (parts.isZnodeNew) added << parts.znode;
    if (added.isEmpty()) return {};
    return QCoreApplication::translate("Shell", "adds %1").arg(added.join(QLatin1String(", ")));
}

QString tipOf(const RequestPlan& plan, const ClusterView& view) {
    const PlanParts parts = partsOfPlan(plan, view);
    const QString clients = listText(parts.knownClients + parts.newClients), added = additionsOf(plan, view);
    if (added.isEmpty()) return QCoreApplication::translate("Shell", "By %1 on %2.").arg(clients, parts.znode);
    return QCoreApplication::translate("Shell", "By %1 on %2. This request %3.").arg(clients, parts.znode, added);
}

QString senderOf(const RequestPlan& plan, const ClusterView& view) {
    const ClientId client = std::get<ClientCall>(plan.request).client;
    if (!clientIn(view, client)) return QCoreApplication::translate("Shell", "by a new client");
    return QCoreApplication::translate("Shell", "by %1").arg(actorText(client));
}

std::string usualPathOf(RecipeKind kind) { return kind == RecipeKind::Election ? "/election" : "/lock"; }

Request expecting(const Request& request, std::int32_t version) {
    if (request.op() == OpCode::Delete) return ops::Delete{.path = request.path(), .version = version};
    if (request.op() != OpCode::SetData) return request;
    return ops::SetData{.path = request.path(), .data = request.data(), .version = version};
}

ClientId RequestPlanner::newClient(const ClusterView& view) {
    ClientId last;
    for (const ClientView& c : view.clients)
        if (!isRealClient(c.id)) last = c.id;
    return {last.value + 1};
}

// Without a given server: a follower of the leader that has the fewest clients, so that a write shows its whole way.
ConnectClient RequestPlanner::connectNew(ServerId server, ServerId avoided) {
    const auto cost = [this, avoided](const ServerView& s) {
        const auto isHere = [&s](const Command& c) { return std::get<ConnectClient>(c).server == s.id; };
        const bool works = s.life == ServerLife::Up && s.serving;
        return std::tuple(!works, s.leader != m_view.leader, s.id == avoided, s.id == m_view.leader,
                          s.sessions + std::ranges::count_if(m_connects, isHere));
    };
    if (!server) server = std::ranges::min_element(m_view.servers, {}, cost)->id;
    const ConnectClient connect =
        connectionTo(m_view, {newClient(m_view).value + static_cast<int>(m_connects.size())}, server);
    m_connects.emplace_back(connect);
    return connect;
}

bool RequestPlanner::takesCalls(const ClientView& client) {
    return isHandleAlive(client) && !client.closes && !isRealClient(client.id);
}

bool RequestPlanner::canAct(const ClientView& client) {
    return takesCalls(client) && !client.cut && !client.frozen && (client.connected || client.cutFrom.empty());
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
    const ClientView* usual = clientIn(m_view, m_usual);
    if (usual && canAct(*usual) && isFree(m_usual) && (!server || usual->server == server)) return m_usual;
    for (const ClientView& c : m_view.clients) {
        if (!isFree(c.id)) continue;
        // A client of a server that is cut off is the only way to send a request through that server.
        if (server && c.server == server && c.connected && canAct(c) && !isReserved(c, m_view)) return c.id;
        if (!isUsable(c, m_view)) continue;
        const ServerView& own = m_view.servers.at(static_cast<std::size_t>(c.server.value - 1));
        if (!server && own.leader == m_view.leader) return c.id;
    }
    // If a client on that side is looking for a server, a new one would do no better.
    for (const ClientView& c : m_view.clients)
        if (server && c.at && areLinked(m_view, c.at, server) && !c.connected && !c.cut && !c.frozen && takesCalls(c) &&
            isFree(c.id) && !isReserved(c, m_view))
            return c.id;
    return connectNew(server).client;
}

ClientId RequestPlanner::rivalOf(ClientId first) {
    const ClientView* known = clientIn(m_view, first);
    const ServerId taken = known ? known->server : std::get<ConnectClient>(m_connects.back()).server;
    for (const ClientView& c : m_view.clients)
        if (c.id != first && isUsable(c, m_view) && (c.server != taken || m_view.servers.size() == 1)) return c.id;
    return connectNew({}, taken).client;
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

void RequestPlanner::ensure(ClientId by, std::string_view path) {
    if (path.size() <= 1 || tree().find(path)) return;
    ensure(by, parentPath(path));
    m_creates.emplace_back(ClientCall{by, createRequest(std::string(path))});
}

// A client's requests keep their order, so a znode that it is still creating will be there for its next write.
ClientCall RequestPlanner::writeBy(ClientId by, const std::string& path, const std::string& data) const {
    const auto createsIt = [&path](const ClientCallView& c) { return c.path == path && c.op.starts_with("create"); };
    const ClientView* known = clientIn(m_view, by);
    const bool isComing =
        known && (std::ranges::any_of(known->outgoing, createsIt) || std::ranges::any_of(known->pending, createsIt));
    if (isComing || tree().find(path)) return {by, Request(OpCode::SetData, path, false, data)};
    return {by, createRequest(path, CreateMode::Persistent, data)};
}

ClientId RequestPlanner::actingClient() { return client({}, true); }

RequestPlan RequestPlanner::write(const std::string& path, const std::string& data) {
    const ClientId by = actingClient();
    ensure(by, parentPath(path));
    return {{m_connects, m_creates}, writeBy(by, path, data)};
}

// A race for a version needs that znode, so both write back the user's value. Any other race moves to its own znode.
RequestPlan RequestPlanner::race(const std::string& path, std::int32_t version) {
    const auto hasUsersValue = [this](const std::string& there) {
        const Znode* znode = tree().find(there);
        const auto hasSigned = [znode](const ClientView& client) { return znode->data == signatureOf(client.id); };
        return znode && !znode->data.empty() && std::ranges::none_of(m_view.clients, hasSigned);
    };
    std::string znode = path;
    for (int number = 1; version < 0 && hasUsersValue(znode); ++number)
        znode = number == 1 ? "/race" : "/race" + std::to_string(number);
    const ClientId first = actingClient(), second = rivalOf(first);
    ensure(first, parentPath(znode));
    const auto writeOf = [&](ClientId by) {
        const std::string data = hasUsersValue(znode) ? tree().find(znode)->data : signatureOf(by);
        return ClientCall{by, expecting(writeBy(by, znode, data).request, version)};
    };
    return {{m_connects, m_creates}, writeOf(first), writeOf(second)};
}

RequestPlan RequestPlanner::read(const std::string& path) { return call(Request(OpCode::GetData, path)); }

RequestPlan RequestPlanner::watch(const std::string& path) { return call(Request(OpCode::Exists, path, true)); }

RequestPlan RequestPlanner::call(const Request& request) {
    const ClientId by = request.watch() ? watcher(request.path()) : actingClient();
    return {{m_connects}, ClientCall{by, request}};
}

RequestPlan RequestPlanner::callByNewClient(const Request& request) {
    const ClientId by = connectNew(selectedServer()).client;
    return {{m_connects}, ClientCall{by, request}};
}

RequestPlan RequestPlanner::callByOutsider(const Request& request) {
    const Znode* znode = tree().find(request.path());
    const ClientView* owner = znode ? findBy(m_view.clients, znode->ephemeralOwner, &ClientView::session) : nullptr;
    const ClientId by = client({owner ? owner->id : ClientId()}, false);
    return {{m_connects}, ClientCall{by, request}};
}

RequestPlan RequestPlanner::lock(RecipeKind kind) {
    constexpr std::size_t kFirstLine = 3;
    RecipeOptions options;
    options.kind = kind;
    options.path = usualPathOf(kind);
    std::vector<ClientId> inLine;
    if (const RecipeView* lock = lastLock(m_view, kind)) {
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
