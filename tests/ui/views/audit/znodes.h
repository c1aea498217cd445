// SPDX-License-Identifier: GPL-3.0-or-later
// The tree: its znodes with their values and owners, the watches on them, and the notifications.
#pragma once

#include "tests/ui/views/audit/picture.h"

namespace zab::tests::pictures {

inline ClientId ownerOf(const Picture& p, const Znode& znode) {
    const ClientView* owner = findBy(p.cluster.clients, znode.ephemeralOwner, &ClientView::lastSession);
    return owner && znode.isEphemeral() ? owner->id : ClientId();
}

/// Returns the number of a sequential znode, or -1.
inline int numberOf(std::string_view path) {
    bool isNumber = false;
    const int number = spell(path).right(10).toInt(&isNumber);
    return isNumber ? number : -1;
}

inline void auditZnode(const Picture& p, const Item& item) {
    const std::string& path = item.target.path;
    const Znode* znode = p.server(item.target.server).tree.find(path);
    p.whole.reads<"the heading names the tree's server">(R"(Znodes on (S\d+))", item.target.server);
    item.equal<"only a persistent znode is solid">(item.isDashed(), !znode || znode->isEphemeral(), item.isDashed());
    item.saysOnlyIf<"only a missing znode does not exist">("(does not exist)", !znode);
    if (!znode) return;
    item.reads<"a znode has its value">(R"re(^"(\w+)")re", znode->data);
    item.reads<"a znode has its version">(R"(version (\d+))", znode->version, znode->version > 0);
    item.reads<"a znode counts its children">(R"((\d+) child|children: (\d+))", znode->numChildren,
                                              znode->numChildren > 1);
    item.reads<"an ephemeral znode names its owner">(R"((?:^|· )(C\d+)$)", ownerOf(p, *znode));
    item.reads<"a sequential znode has its number">(R"(#(\d+)$)", numberOf(path), numberOf(path) > 0);
    if (const QString name = item.labels.value(0); numberOf(path) < 0 && !spell(path).contains("_c_"))
        item.holds<"a znode has its name">(spell(path).endsWith(name), name.size() > 1);
    const Item &tie = p.at("tie", path), &owner = p.one("client", ownerOf(p, *znode).value);
    if (tie)
        tie.holds<"a line ties an ephemeral znode to its owner">(
            Picture::distance(tie.shapes.at(0).points.first(), item.bounds) < 1 &&
            Picture::distance(tie.shapes.at(0).points.last(), owner.bounds) < 1);
}

inline void auditChildren(const Picture& p, const Item& parent) {
    const std::string& path = parent.target.path;
    const DataTree& tree = p.server(parent.target.server).tree;
    std::map<double, std::pair<int, std::string>> rows;
    int existing = 0;
    for (const Item& child : p.all("znode")) {
        const std::string& own = child.target.path;
        if (own == "/" || parentPath(own) != path) continue;
        rows[child.bounds.top()] = {numberOf(own), own};
        if (tree.find(own) && own != "/zookeeper") ++existing;
        const Item& branch = p.at("branch", own);
        child.holds<"a branch joins a znode to its parent">(
            branch && Picture::distance(branch.shapes.at(0).points.first(), parent.bounds) < 1 &&
            Picture::distance(branch.shapes.at(0).points.last(), child.bounds) < 1);
    }
    parent.holds<"siblings are sorted by number and name">(
        std::ranges::is_sorted(rows, {}, [](const auto& row) { return row.second; }), rows.size() > 2);
    const Item *window = findBy(p.all(""), QString("tree window"), &Item::key),
               *extent = findBy(p.all(""), QString("tree extent"), &Item::key);
    const Znode* znode = tree.find(path);
    const bool isWhole = window && extent ? window->bounds.adjusted(-1, -1, 1, 1).contains(extent->bounds)
                                          : p.isRoomy && !p.whole.says("(out of view)");
    if (!znode || !isWhole) return;
    const int due = znode->numChildren - (path == "/" ? 1 : 0), more = p.at("rest", path).more();
    if (rows.empty() && due > 0) parent.holds<"a closed znode can be opened">(p.at("fold", path).isDrawn);
    else parent.equal<"every child is drawn or counted">(existing + more, due, more > 1);
}

inline void auditDissent(const Picture& p, const Item& item) {
    const std::string& path = item.target.path;
    const auto stateOn = [&path](const ServerView& s) {
        const Znode* znode = s.tree.find(path);
        return znode ? spell(znode->mzxid, znode->contentCrc) : QString();
    };
    QStringList others;
    for (const ServerView& s : p.cluster.servers)
        if (isRunning(s) && stateOn(s) != stateOn(p.server(item.target.server))) others << spell(s.id);
    const Item& tag = p.at("dissent", path);
    if (const ServerId first{tag.read(R"(^S(\d+))").toInt()}) {
        const Znode* theirs = p.server(first).tree.find(path);
        tag.reads<"a server that differs has its own value">(R"re(: "(\w+)"|: (missing))re",
                                                             theirs ? theirs->data : "missing", theirs != nullptr);
    }
    if (p.isRoomy && path == "/a")
        item.equal<"a znode warns if a server differs">(tag || item.hasIcon("warning"), !others.isEmpty(),
                                                        !others.isEmpty());
    for (const Item* note : {&item, &tag})
        note->reads<"a znode names the servers that differ">(R"(^(?:differs on |≠ )?(S\d+(?: S\d+)*))", others);
}

/// A watch is set only on the server that its client uses.
inline void auditWatches(const Picture& p, const Item& znode) {
    const std::string& path = znode.target.path;
    std::array<std::multimap<ClientId, ServerId>, 4> due;
    for (const ServerView& s : p.cluster.servers)
        for (const WatchView& watch : s.watches) {
            if (watch.path != path || !isRunning(s)) continue;
            if (watch.persistent && watch.sessions.size() > 1) return;  // The engine gives only one mode for all.
            if (watch.persistent && watch.child) continue;
            std::size_t kind = watch.child ? 1 : 0;
            if (watch.persistent) kind = watch.recursive ? 3 : 2;
            for (const SessionId session : watch.sessions) {
                const ConnectionView* connection = findBy(s.connections, session, &ConnectionView::session);
                due.at(kind).emplace(connection ? connection->client : ClientId(), s.id);
            }
        }
    constexpr std::array kKinds{"data", "child", "persistent", "recursive"};
    for (std::size_t kind = 0; kind < due.size(); ++kind) {
        const Item& band = p.at("watches", path, static_cast<int>(kind));
        const auto& watchers = due.at(kind);
        if (path != "/")
            znode.equal<"each kind of watch on a znode has a band">(band.isDrawn, !watchers.empty(), band && kind == 3);
        if (watchers.empty()) continue;
        QStringList names;
        for (const auto& [client, server] : watchers) names << spell(client);
        band.reads<"a band names its kind">("^(data|child|persistent|recursive)", kKinds.at(kind), kind == 2);
        band.reads<"a band names its watchers">(R"((C\d+(?: C\d+)*))", names, names.size() > 1);
        band.reads<"a band counts a crowd of watchers">(R"((\d+) client)", names.size(), names.size() > 6);
        band.reads<"a band names the server that has the watch">(R"( on (S\d+))", watchers.begin()->second);
    }
    const Item& spent = p.at("watches", path, due.size());
    if (!spent) return;
    const ClientId client = spent.target.client;
    const std::pair<const ClientId, ServerId> watcher{client,
                                                      findBy(p.cluster.clients, client, &ClientView::id)->server};
    const auto isSpent = [&](const Event& e) {
        const bool isOfChildren = fields::Watch{e}.type() == WatchEventType::NodeChildrenChanged;
        return e.peer == ActorId(client) && p.trace.text(e.text) == path &&
               e.rule != RuleId::PersistentWatchTriggered &&
               std::ranges::count(due.at(isOfChildren ? 1 : 0), watcher) == 0;
    };
    spent.holds<"a spent watch has fired, and is not set again">(p.trace.newest({{EventKind::WatchFired}}, isSpent) !=
                                                                 nullptr);
}

inline void auditPendingWrites(const Picture& p, const Item& znode) {
    const ServerView& shown = p.server(znode.target.server);
    const std::string& path = znode.target.path;
    const auto isAhead = [&](const LogCell& e) {
        return e.path == path && e.zxid > shown.lastProcessed && !e.voided && !e.doomed;
    };
    const Item& tag = p.at("pending write", path) ? p.at("pending write", path) : znode;
    const bool isPending = tag.hasIcon("delay") || tag.says("^(pending|setData|create|delete)");
    const bool isLogged = std::ranges::any_of(p.cluster.servers,
                                              [&](const ServerView& s) { return std::ranges::any_of(s.log, isAhead); });
    const bool isAsked = std::ranges::any_of(p.cluster.clients, [&](const ClientView& c) {
        return findBy(c.pending, path, &ClientCallView::path) != nullptr;
    });
    if (isPending) tag.holds<"a pending write was sent and is not applied">(isLogged || isAsked);
    if (p.isRoomy && path == "/a" && shown.serving && !znode.says("(not committed)") && p.all("uncommitted").empty() &&
        std::ranges::any_of(shown.log, isAhead))
        tag.holds<"a logged write is pending until it is applied">(isPending);
}

/// In a flat tree that is unfolded and at rest, each znode has a row, and nothing else has one.
inline void auditZnodesOutOfView(const Picture& p, const DataTree& tree) {
    const auto isAtRest = [&tree](const ServerView& s) {
        return s.watches.empty() && s.tree.digest() == tree.digest() && s.lastLogged <= s.lastProcessed;
    };
    const int rows = tree.find("/")->numChildren;
    const bool isFlat = static_cast<int>(tree.size()) == rows + 1 + tree.find("/zookeeper")->numChildren;
    const bool isBusy = !p.cluster.packets.empty() || std::ranges::any_of(p.cluster.clients, [](const ClientView& c) {
        return c.outstanding + c.watchCount > 0;
    });
    if (!p.options.toggled.contains("tree all /") || !isFlat || isBusy || !tree.find("/a") ||
        !std::ranges::all_of(p.cluster.servers, isAtRest))
        return;
    p.whole.reads<"the znodes out of view are counted">(R"(^(\d+) more znode)", rows - std::ssize(p.all("znode")));
}

inline void auditTree(const Picture& p) {
    for (const Item& item : p.all("znode")) {
        auditZnode(p, item);
        auditChildren(p, item);
        auditDissent(p, item);
        auditWatches(p, item);
        auditPendingWrites(p, item);
    }
    if (const Item& root = p.at("znode", "/")) {
        const ServerView& s = p.server(root.target.server);
        auditZnodesOutOfView(p, s.tree);
        p.whole.reads<"the tree is at its server's last applied zxid">(R"(^at zxid (\S+))", s.lastProcessed,
                                                                       s.lastProcessed != s.lastLogged);
    }
    for (const Item& pill : p.all("message")) {
        // On a wire, a notification is a dot at the left of the cards.
        const PacketView* m = p.packetOf(pill);
        if (!m || m->watchPath.empty() || p.all("znode").empty() ||
            pill.route.last().x() < p.card(m->from).bounds.right())
            continue;
        const auto count = std::ranges::count_if(
            p.cluster.packets, [m](const PacketView& other) { return other.to == m->to && !other.watchPath.empty(); });
        pill.holds<"a notification goes to its watcher">(Picture::distance(pill.route.last(), p.card(m->to).bounds) <
                                                         1);
        pill.reads<"a notification has its type">(R"(^(Node\w+))", m->watchEvent);
        if (!pill.labels.isEmpty())
            pill.equal<"a notification counts those behind it">(pill.read(R"( \+(\d+))").toInt(), count - 1, count > 1);
    }
}

inline void auditSmallTree(const Picture& p) {
    for (const Item& item : p.all("znode")) {
        auditZnode(p, item);
        auditChildren(p, item);
        auditWatches(p, item);
    }
    if (p.all("znode").empty()) return;
    const ServerView& shown = p.server(p.all("znode").front().target.server);
    for (const ServerView& s : p.cluster.servers)
        p.whole.holds<"the All view has the leader's tree, or else the newest">(
            p.cluster.leader ? shown.id == p.cluster.leader : !isRunning(s) || s.lastProcessed <= shown.lastProcessed,
            !p.cluster.leader && isRunning(s) && s.lastProcessed != shown.lastProcessed);
}

}  // namespace zab::tests::pictures
