// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/locks/lock_line.h"

#include "engine/zookeeper/client/recipes/recipe_context.h"
#include "ui/views/kit/leftovers.h"
#include "ui/words/text/recipe_words.h"

#include <unordered_map>

namespace zab {
namespace {

using LockPresence = LockColumn::Presence;

/// At the result of a handover, the line has closed up. A lesson goes on to speak of the deleted znode, so it keeps it.
bool hasClosedUp(const ViewInput& in, const RecipeView& recipe) {
    const RecipeWake& wake = recipe.wake;
    const auto holds = [&wake](const RecipePartView& part) {
        return part.state == RecipeState::Holding && part.client == wake.received.front();
    };
    return isChain(recipe.kind) && wake.notified.size() == 1 && wake.received.size() == 1 &&
           std::ranges::any_of(recipe.parts, holds) && !in.isPlain() && !isNarrated(in.trace);
}

/// A deleted znode keeps its column until somebody else does something in the line. A lesson may speak of it later.
bool keepsDeletedZnode(const ViewInput& in, const RecipeView& recipe, const RecipePartView& part) {
    using enum EventKind;
    if (part.deleted == recipe.wake.path || in.isPlain() || isNarrated(in.trace)) return true;
    const Event* last = in.trace.newest({.kinds = {RecipeAsked, RecipeAcquired, RecipeReleased, RecipeEnded}},
                                        [&](const Event& e) { return in.trace.text(e.text) == recipe.path; });
    return !last || last->actor == ActorId(part.client);
}

/// Gives each znode a column, and puts each client below its own znode.
class LockColumnMaker {
public:
    LockColumnMaker(const ViewInput& in, const RecipeView& recipe)
        : m_in(in),
          m_recipe(recipe),
          m_clients(in.cluster.clients),
          m_server(in.server(recipe.server)),
          m_isLine(isChain(recipe.kind)),
          m_hasClosedUp(hasClosedUp(in, recipe)) {}

    std::vector<LockColumn> make() {
        if (!m_isLine) add(m_recipe.path, presenceOfParent()).data = m_recipe.data;
        for (const RecipeZnodeView& znode : m_recipe.znodes) {
            LockColumn& column = add(znode.path, LockPresence::Exists);
            column.owner = znode.owner, column.isEphemeral = znode.isEphemeral, column.data = znode.data;
        }
        for (const RecipePartView& part : m_recipe.parts)
            if (!seat(part)) m_loose.push_back(&part);
        if (!m_hasClosedUp) addWakeSource();
        addWatchedDeletions();
        seatDead();
        for (const RecipePartView& part : m_recipe.parts)
            if (!m_isLine && part.state == RecipeState::Waiting && !part.watches.empty() && !find(part.watches))
                add(part.watches, LockPresence::Awaited);
        std::ranges::sort(m_columns, {}, [this](const LockColumn& c) {
            return std::tuple(!m_isLine && c.path != m_recipe.path, !m_isLine && c.isEphemeral, c.number, c.path);
        });
        seatLoose();
        return std::move(m_columns);
    }

private:
    LockPresence presenceOfParent() const {
        if (m_recipe.exists) return LockPresence::Exists;
        const bool wasDeleted = m_recipe.wake.path == m_recipe.path;
        return wasDeleted ? LockPresence::Deleted : LockPresence::Awaited;
    }
    LockColumn* find(std::string_view path) {
        const auto found = m_byPath.find(path);
        return found == m_byPath.end() ? nullptr : &m_columns[found->second];
    }
    LockColumn& add(std::string_view path, LockPresence presence) {
        m_byPath[path] = m_columns.size();
        return m_columns.emplace_back(LockColumn{.presence = presence, .path = path, .number = sequenceNumber(path)});
    }

    bool seat(const RecipePartView& part) {
        const bool hasLeft = part.znode.empty() && m_isLine && !m_hasClosedUp && !part.deleted.empty();
        const std::string& own =
            hasLeft && (find(part.deleted) || keepsDeletedZnode(m_in, m_recipe, part)) ? part.deleted : part.znode;
        LockColumn* column = own.empty() ? unconfirmedZnodeOf(part) : find(own);
        if (!column && m_isLine && !own.empty()) {
            // The server that has created it may have crashed before another one has applied it.
            const bool isNew = m_server && !part.znode.empty() && m_server->lastProcessed < part.token;
            column = &add(own, isNew ? LockPresence::Exists : LockPresence::Deleted);
            column->owner = part.client, column->isEphemeral = true;
        }
        if (!column || column->client || column->owner != part.client) return false;
        column->client = part.client, column->part = &part;
        return true;
    }
    /// Its create has been applied, and the reply is still in flight.
    LockColumn* unconfirmedZnodeOf(const RecipePartView& part) {
        if (part.state != RecipeState::Starting) return nullptr;
        const auto found = std::ranges::find(m_columns.rbegin(), m_columns.rend(), part.client, &LockColumn::owner);
        return found == m_columns.rend() ? nullptr : &*found;
    }

    void addWakeSource() {
        const RecipeWake& wake = m_recipe.wake;
        if (wake.path.empty() || find(wake.path)) return;
        LockColumn& column = add(wake.path, LockPresence::Deleted);
        column.owner = wake.owner, column.isEphemeral = true;
    }

    /// A deleted znode keeps its column until the server of its watcher has applied the deletion, too.
    void addWatchedDeletions() {
        for (const RecipePartView& part : m_recipe.parts) {
            if (!m_isLine || part.state != RecipeState::Waiting || !part.waitsFor || find(part.watches)) continue;
            LockColumn& column = add(part.watches, LockPresence::Deleted);
            column.owner = part.waitsFor, column.isEphemeral = true;
        }
    }

    /// A client that has crashed takes no part, but is shown below the znode that it has left behind.
    void seatDead() {
        for (LockColumn& column : m_columns) {
            if (column.client || !column.owner) continue;
            const ClientView* client = findBy(m_clients, column.owner, &ClientView::id);
            const bool isDead = client && !client->alive;
            if (isDead && std::ranges::count(m_columns, column.owner, &LockColumn::client) == 0)
                column.client = column.owner;
        }
    }

    /// Clients without a znode go to the end of a line. In other recipes they use the room below persistent znodes.
    void seatLoose() {
        std::ranges::sort(m_loose, {}, &RecipePartView::client);
        std::size_t next = 0;
        for (const RecipePartView* part : m_loose) {
            const bool hasRoom =
                !m_isLine && next < m_columns.size() && !m_columns[next].isEphemeral && !m_columns[next].client;
            LockColumn& column = hasRoom ? m_columns[next++] : m_columns.emplace_back();
            column.client = part->client, column.part = part;
        }
    }

    const ViewInput& m_in;
    const RecipeView& m_recipe;
    const std::vector<ClientView>& m_clients;
    const ServerView* m_server;
    bool m_isLine, m_hasClosedUp;
    std::vector<LockColumn> m_columns;
    std::unordered_map<std::string_view, std::size_t> m_byPath;  ///< until the columns are sorted
    std::vector<const RecipePartView*> m_loose;
};

void numberLockPlaces(std::vector<LockColumn>& columns) {
    int place = 0;
    bool isFirst = true;
    for (LockColumn& column : columns)
        if (column.exists() && !std::exchange(isFirst, false) && !column.is(RecipeState::Holding))
            column.place = ++place;
}

int dropDoneColumns(std::vector<LockColumn>& columns, const RecipeView& recipe, ClientId selected, std::size_t roomy) {
    const auto excess = std::ssize(columns) - static_cast<std::ptrdiff_t>(roomy);
    int dropped = 0;
    std::vector<LockColumn> kept;
    for (const LockColumn& c : columns) {
        const bool isOver = c.presence == LockPresence::None || (c.presence == LockPresence::Deleted &&
                                                                 c.path != recipe.wake.path && c.path != recipe.path);
        if (dropped < excess && isOver && c.is(RecipeState::Done) && c.client != selected) ++dropped;
        else kept.push_back(c);
    }
    columns = std::move(kept);
    return dropped;
}

/// A member of a group, or a client that follows a service, watches the parent, which its recipe does not note.
std::string_view pathWatchedBy(const ViewInput& in, const RecipeView& recipe, const RecipePartView& part) {
    if (isChain(recipe.kind)) return part.state == RecipeState::Waiting ? part.watches : std::string_view();
    const bool hasPassed = recipe.kind == RecipeKind::Barrier && part.state == RecipeState::Holding;
    if (hasPassed || part.state == RecipeState::Done || part.state == RecipeState::Lost) return {};
    if (!part.watches.empty() && part.watches != part.znode) return part.watches;
    const ClientView* client = clientIn(in.cluster, part.client);
    const bool watchesParent = client && findBy(client->watches, recipe.path, &ClientWatchView::path);
    return watchesParent ? recipe.path : std::string_view();
}

/// A client waits from the moment it asks for a watch, but the watch exists only once its server has the request.
bool isWatchOnItsWay(const ViewInput& in, ClientId id, std::string_view path) {
    const ClientView* client = clientIn(in.cluster, id);
    return client && std::ranges::any_of(in.cluster.packets, [&](const PacketView& packet) {
               const bool isRequest = packet.from == ActorId(id) && packet.type == MessageType::ClientRequest;
               const ClientCallView* call =
                   isRequest ? findBy(client->pending, packet.xid, &ClientCallView::xid) : nullptr;
               return call && call->watch && call->path == path;
           });
}

void addLockLinks(LockLine& line, const ViewInput& in, const RecipeView& recipe) {
    std::unordered_map<std::string_view, std::size_t> byPath;
    for (std::size_t i = 0; i < line.columns.size(); ++i)
        if (!line.columns[i].path.empty()) byPath[line.columns[i].path] = i;
    const RecipeWake& wake = recipe.wake;
    for (std::size_t i = 0; i < line.columns.size(); ++i) {
        const LockColumn& column = line.columns[i];
        if (!column.part) continue;
        const bool isNotified = std::ranges::find(wake.notified, column.client) != wake.notified.end();
        const bool isInFlight = isNotified && std::ranges::find(wake.received, column.client) == wake.received.end();
        if (isNotified && byPath.contains(wake.path))
            line.notifications.push_back({i, byPath.at(wake.path), isInFlight});
        const auto watched = byPath.find(pathWatchedBy(in, recipe, *column.part));
        if (watched == byPath.end() || (isInFlight && watched->first == wake.path)) continue;
        if (isWatchOnItsWay(in, column.client, watched->first)) continue;
        const bool hasYetToFire = watched->first == wake.path && !isNotified;  // its server has not applied the change
        if (hasYetToFire || line.columns[watched->second].presence != LockPresence::Deleted)
            line.watches.push_back({i, watched->second});
    }
    // Once its clients watch again, an old notification would only cross the new watches. A lesson speaks of one later.
    const auto watchesAgain = [&line](const LockLink& old) {
        return findBy(line.watches, old.client, &LockLink::client);
    };
    const bool isTold = wake.notified.size() == 1 && (in.isPlain() || isNarrated(in.trace));
    if (!isTold && wake.received.size() == wake.notified.size() &&
        std::ranges::any_of(line.notifications, watchesAgain))
        line.notifications.clear();
}

/// The columns that stay, most important first: the front of the line, the selection, the last wake, and the end.
std::vector<bool> keptLockColumns(const LockLine& line, ClientId selected, std::size_t most) {
    const std::vector<LockColumn>& columns = line.columns;
    const auto indexOf = [&](auto found) { return static_cast<std::size_t>(found - columns.begin()); };
    const std::size_t front = indexOf(std::ranges::find_if(columns, &LockColumn::exists));
    std::vector<std::size_t> wanted{front};
    if (selected) wanted.push_back(indexOf(std::ranges::find(columns, selected, &LockColumn::client)));
    if (!line.notifications.empty())
        wanted.insert(wanted.end(), {line.notifications.front().znode, line.notifications.front().client});
    wanted.insert(wanted.end(), {front + 1, columns.size() - 1});
    for (std::size_t i = 0; i < most; ++i) wanted.push_back(i);

    std::vector<bool> kept(columns.size());
    const auto isFolded = [&kept](std::size_t i) { return i < kept.size() && !kept[i] ? 1U : 0U; };
    std::size_t used = 1;  // one fold of everything
    for (const std::size_t i : wanted) {
        if (!isFolded(i)) continue;
        const std::size_t more = (i > 0 ? isFolded(i - 1) : 0) + isFolded(i + 1);
        if (used + more > most) continue;
        used += more;
        kept[i] = true;
    }
    for (std::size_t i = 0; i < kept.size(); ++i)  // a fold of one saves nothing
        if ((i == 0 || kept[i - 1]) && !isFolded(i + 1)) kept[i] = true;
    return kept;
}

void foldLockLinks(std::vector<LockLink>& links, const std::vector<std::size_t>& newIndex,
                   const std::vector<LockColumn>& columns) {
    std::vector<LockLink> folded;
    for (LockLink link : links) {
        link.client = newIndex[link.client], link.znode = newIndex[link.znode];
        if (link.client == link.znode && columns[link.client].isFold()) continue;
        const auto same = std::ranges::find_if(folded, [&link](const LockLink& other) {
            return other.client == link.client && other.znode == link.znode;
        });
        if (same == folded.end()) folded.push_back(link);
        else same->isInFlight = same->isInFlight || link.isInFlight;
    }
    links = std::move(folded);
}

void foldLockLine(LockLine& line, const std::vector<bool>& kept) {
    std::vector<LockColumn> columns;
    std::vector<std::size_t> newIndex;
    for (std::size_t i = 0; i < kept.size(); ++i) {
        const LockColumn& column = line.columns[i];
        if (kept[i]) columns.push_back(column);
        else if (i == 0 || kept[i - 1]) columns.emplace_back();
        if (!kept[i]) {
            columns.back().foldedZnodes += column.exists() ? 1 : 0;
            columns.back().foldedClients += column.client ? 1 : 0;
        }
        newIndex.push_back(columns.size() - 1);
    }
    line.columns = std::move(columns);
    foldLockLinks(line.watches, newIndex, line.columns);
    foldLockLinks(line.notifications, newIndex, line.columns);
}

}  // namespace

LockLine lockLineOf(const ViewInput& in, const RecipeView& recipe, std::size_t roomy, std::size_t most) {
    const ClientId selected = in.options.selected.client;
    LockLine line;
    line.columns = LockColumnMaker(in, recipe).make();
    if (isChain(recipe.kind)) numberLockPlaces(line.columns);
    line.hiddenDone = dropDoneColumns(line.columns, recipe, selected, roomy);
    addLockLinks(line, in, recipe);
    if (line.columns.size() > most) foldLockLine(line, keptLockColumns(line, selected, most));
    return line;
}

}  // namespace zab
