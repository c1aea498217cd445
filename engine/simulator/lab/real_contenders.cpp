// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/real_contenders.h"

#include "engine/simulator/lab/contender_names.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/simulator/world/world.h"
#include "engine/zookeeper/client/recipes/recipe_context.h"

#include <algorithm>

namespace zab {
namespace {

/// The lock that an ephemeral znode is for, which is its parent or the znode itself. Empty if there is none.
std::string_view lockOfZnode(const std::string& znode, const ClientFaults& faults) {
    const std::string_view parent = parentPath(znode);
    if (faults.claims.contains(znode)) return znode;
    if (contenderNameOf(znode) || faults.claims.contains(std::string(parent))) return parent;
    if (sequenceNumber(znode) >= 0) return isNamedLikeLock(parent) ? parent : std::string_view();
    return isNamedLikeLock(znode) ? std::string_view(znode) : std::string_view();
}

/// Two threads of one program can both be in line. A library gives each its own name, in front of the usual one.
bool isNameOfLibrary(std::string_view znode) {
    const ContenderName* name = contenderNameOf(znode);
    return name && (name->like == RecipeLibrary::Kazoo || baseName(znode).starts_with("_c_"));
}

/// The real clients at one lock.
class RealLine {
public:
    RealLine(RecipeView& recipe, const World& world, const DataTree& tree, const Trace& trace)
        : m_recipe(recipe), m_world(world), m_tree(tree), m_trace(trace), m_isOfRealOnes(recipe.parts.empty()) {
        const auto& claims = world.clientFaults().claims;
        if (const auto found = claims.find(recipe.path); found != claims.end()) m_claimers = &found->second;
        if (m_isOfRealOnes && isNamedLikeElection(recipe.path)) recipe.kind = RecipeKind::Election;
    }

    void addOwners(const std::map<std::string, const Client*>& owners) {
        static constexpr ContenderName kOwnName{"", 1};
        struct {
            bool anybody = false, writer = false;
        } ahead[std::size(kContenderNames)];
        for (const std::string& znode : znodesInOrder(owners)) {
            const ContenderName* known = contenderNameOf(znode);
            const ContenderName& name = known ? *known : kOwnName;
            auto& line = ahead[name.line];
            const bool reads = name.role == RecipeRole::Read;
            if (const auto owner = owners.find(znode); owner != owners.end())
                addOwner(*owner->second, znode, name, reads ? !line.writer : !line.anybody);
            line.anybody = true, line.writer = line.writer || !reads;
        }
    }

    /// A client without a znode takes part if it claims the lock, or if it watches the znode that it failed to create.
    void addClientsWithoutZnode() {
        const bool isOneZnode = m_recipe.parts.size() == 1 && m_recipe.parts.front().number < 0;
        if (!m_claimers && !isOneZnode) return;
        for (const auto& host : m_world.clients()) {
            const Client& client = host->client;
            if (!client.isReal() || std::ranges::count(m_recipe.parts, client.id(), &RecipePartView::client) > 0)
                continue;
            if (claims(client)) addClaimer(client);
            else if (const std::string watched = watchOf(client); !watched.empty()) add(client).watches = watched;
        }
    }

    /// Of several locks, a view shows the one with the newest event.
    void noteNewestClaim() {
        if (!m_claimers) return;
        const Event* claim = newest([this](const Event& e) {
            return e.kind == EventKind::ClientClaims && m_trace.text(e.text) == m_recipe.path;
        });
        if (claim) m_recipe.lastEvent = claim->id;
    }

private:
    std::vector<std::string> znodesInOrder(const std::map<std::string, const Client*>& owners) const {
        std::vector<std::string> znodes;
        for (const auto& [znode, owner] : owners)
            if (!contenderNameOf(znode) || znode == m_recipe.path) znodes.push_back(znode);
        for (const std::string& child : m_tree.children(m_recipe.path))
            if (contenderNameOf(child)) znodes.push_back(joinPath(m_recipe.path, child));
        std::ranges::stable_sort(znodes, {}, sequenceNumber);
        return znodes;
    }

    bool claims(const Client& client) const { return m_claimers && std::ranges::count(*m_claimers, client.id()) > 0; }

    RecipePartView& add(const Client& client) {
        RecipePartView& part = m_recipe.parts.emplace_back();
        part.client = client.id();
        part.options.kind = m_recipe.kind, part.options.path = m_recipe.path;
        part.state = claims(client) ? RecipeState::Holding : RecipeState::Waiting;
        if (m_tree.sessionTimeout(client.lastSession())) part.session = client.lastSession();
        return part;
    }

    void addOwner(const Client& client, const std::string& znode, const ContenderName& name, bool isFirst) {
        // A program that has created a second znode has usually lost track of the first, which is then an orphan.
        if (!isNameOfLibrary(znode))
            std::erase_if(m_recipe.parts, [&client](const RecipePartView& p) { return p.client == client.id(); });
        if (m_isOfRealOnes) m_recipe.kind = std::max(m_recipe.kind, name.kind);
        RecipePartView& part = add(client);
        part.role = std::string(recipeRoleName(name.role));
        part.options.kind = name.kind, part.options.role = name.role, part.options.like = name.like;
        if (isFirst && !m_claimers)
            part.state = client.state() == Client::State::Connected ? RecipeState::Holding : RecipeState::Unsure;
        part.znode = znode;
        part.number = sequenceNumber(znode);
        part.token = m_tree.find(znode)->czxid;
        if (!isFirst) part.watches = watchOf(client);
    }

    /// The znode that it once had shows where it was in line, unless another client has since taken that name.
    void addClaimer(const Client& client) {
        RecipePartView& part = add(client);
        const Event* created = newest([&](const Event& e) {
            return e.kind == EventKind::ClientReply && e.actor == ActorId(client.id()) &&
                   isCreate(fields::Call{e}.op()) && fields::Call{e}.error() == ErrorCode::Ok &&
                   (m_trace.text(e.text) == m_recipe.path || parentPath(m_trace.text(e.text)) == m_recipe.path);
        });
        if (!created || m_tree.find(m_trace.text(created->text))) return;
        part.znode = m_trace.text(created->text);
        part.number = sequenceNumber(part.znode);
    }

    /// A child of the lock, or else the lock itself or its list of children. Empty if the client watches none of them.
    std::string watchOf(const Client& client) const {
        const std::string siblings = joinPath(m_recipe.path, "");
        const ClientWatches& all = client.watches();
        for (const ClientWatches::Map* watches : {&all.exist(), &all.data()})
            if (const auto watch = watches->lower_bound(siblings);
                watch != watches->end() && watch->first.starts_with(siblings))
                return watch->first;
        for (const ClientWatches::Map* watches : {&all.exist(), &all.data(), &all.child()})
            if (watches->contains(m_recipe.path)) return m_recipe.path;
        return {};
    }

    const Event* newest(const std::function<bool(const Event&)>& fits) const {
        constexpr EventId kMostRead = 4096;
        return m_trace.newest({.from = m_trace.size() - kMostRead}, fits);
    }

    RecipeView& m_recipe;
    const World& m_world;
    const DataTree& m_tree;
    const Trace& m_trace;
    bool m_isOfRealOnes;
    const std::vector<ClientId>* m_claimers = nullptr;  ///< nullptr if nobody has ever claimed this lock
};

}  // namespace

void addRealContenders(std::map<std::string, RecipeView>& byPath, const World& world, const DataTree& tree,
                       const Trace& trace) {
    std::map<std::string, std::map<std::string, const Client*>> ownersByPath;
    for (const auto& [path, claimers] : world.clientFaults().claims) ownersByPath.try_emplace(path);
    for (const auto& host : world.clients()) {
        if (!host->client.isReal()) continue;
        for (const std::string& znode : tree.ephemeralsOf(host->client.lastSession()))
            if (const std::string_view lock = lockOfZnode(znode, world.clientFaults()); !lock.empty())
                ownersByPath[std::string(lock)][znode] = &host->client;
    }
    for (const auto& [path, owners] : ownersByPath) {
        RecipeView& recipe = byPath[path];
        recipe.path = path;
        if (!isChain(recipe.kind)) continue;
        RealLine line(recipe, world, tree, trace);
        line.addOwners(owners);
        line.addClientsWithoutZnode();
        line.noteNewestClaim();
    }
}

}  // namespace zab
