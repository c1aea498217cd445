// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/lab/client_handle.h"
#include "ui/views/all/all_parts.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

struct AllZnodeRow {
    std::string path;
    int depth = 0;
    bool isOpen = false;
};

/// The leader, or else the running server that has applied the most.
const ServerView* serverWithNewestTree(const ViewInput& in) {
    if (in.cluster.leader) return in.server(in.cluster.leader);
    const ServerView* newest = nullptr;
    for (const ServerView& server : in.cluster.servers)
        if (isRunning(server) && (!newest || server.lastProcessed >= newest->lastProcessed)) newest = &server;
    return newest;
}

/// Level by level, a znode is opened if all its children fit. Those of a lock are shown as its waiters instead.
std::vector<AllZnodeRow> allZnodeRows(const ClusterView& cluster, const DataTree& tree, std::size_t most) {
    constexpr int kDeepest = 2;
    const auto rowsBelow = [&](const std::string& parent, int depth) {
        std::vector<AllZnodeRow> children;
        for (std::string& path : tree.childPaths(parent, most + 1))
            if (path != "/zookeeper" && children.size() < most) children.push_back({std::move(path), depth});
        std::ranges::sort(children, {}, &AllZnodeRow::path);
        return children;
    };
    std::vector<AllZnodeRow> rows = rowsBelow("/", 0);
    for (int depth = 0; depth < kDeepest; ++depth) {
        for (auto row = rows.begin(); row != rows.end(); ++row) {
            const RecipeView* recipe = recipeIn(cluster, row->path);
            if (row->depth != depth || (recipe && isChain(recipe->kind))) continue;
            if (rows.size() + static_cast<std::size_t>(tree.find(row->path)->numChildren) > most) continue;
            row->isOpen = true;
            const std::vector<AllZnodeRow> children = rowsBelow(row->path, depth + 1);
            row = std::prev(rows.insert(std::next(row), children.begin(), children.end()));
        }
    }
    return rows;
}

/// "C1", "C1 +2", or empty.
QString allWatchersWord(const ClusterView& cluster, const std::string& path) {
    const auto watches = [&path](const ClientView& client) {
        return isHandleAlive(client) && findBy(client.watches, path, &ClientWatchView::path);
    };
    const auto count = std::ranges::count_if(cluster.clients, watches);
    if (count == 0) return {};
    const QString first = clientWord(std::ranges::find_if(cluster.clients, watches)->id);
    return count == 1 ? first : QStringLiteral("%1 +%2").arg(first).arg(count - 1);
}

/// In full and in brief.
std::pair<QString, QString> allZnodeRemarks(const ClusterView& cluster, const ServerView& server,
                                            const AllZnodeRow& row, const Znode& znode) {
    const QString data = znode.data.empty() ? QString() : quotedData(znode.data, 12);
    if (isUncommitted(server, row.path))
        return {joinedByDot(data, ViewText::tr("not committed")), ViewText::tr("not committed")};
    if (znode.isEphemeral()) {
        const ClientView* owner = ownerOfSession(cluster, znode.ephemeralOwner);
        const QString name = owner ? clientWord(owner->id) : QString();
        return {joinedByDot(ViewText::tr("ephemeral"), name), name};
    }
    const QString content =
        znode.numChildren > 0 && !row.isOpen ? ViewText::tr("children: %1").arg(znode.numChildren) : data;
    const QString watchers = allWatchersWord(cluster, row.path);
    return {joinedByDot(content, watchers.isEmpty() ? QString() : ViewText::tr("watched by %1").arg(watchers)),
            content};
}

void drawAllZnode(Canvas& canvas, const ViewInput& in, const ServerView& server, const AllZnodeRow& row,
                  const QRectF& box) {
    const Znode& znode = *server.tree.find(row.path);
    const auto [full, brief] = allZnodeRemarks(in.cluster, server, row, znode);
    canvas.begin(keyOf("all znode", row.path), {.kind = HitKind::Value, .server = server.id, .path = row.path}, box);
    if (canvas.hasWords()) canvas.describe(QString::fromStdString(row.path), full);
    Tone tone = canvas.plain();
    tone.edge = canvas.color(znode.isEphemeral() ? Ink::OnClient : Ink::Line);
    const bool isNewest = znode.mzxid == server.lastProcessed || (!row.isOpen && znode.pzxid == server.lastProcessed);
    if (isNewest) tone.fill = canvas.tinted(Ink::Looking).fill;
    canvas.box(box, tone, znode.isEphemeral() ? Edge::Dashed : Edge::Thin, 0.4);
    const QRectF line = box.adjusted(0.6, 0, -0.6, 0);
    const double used = canvas.userText(line, row.depth == 0 ? shortPathWord(row.path) : znodeLabel(row.path),
                                        {TextSize::Body, FontRole::MonoStrong});
    canvas.text(line.adjusted(used + 0.6, 0, 0, 0), {full, brief, {}},
                softType(canvas, TextSize::Small, Qt::AlignRight));
}

}  // namespace

void drawAllZnodes(Canvas& canvas, const ViewInput& in, const QRectF& area) {
    const ServerView* server = serverWithNewestTree(in);
    drawAllHeading(canvas, area, ViewKind::Tree, ViewText::tr("Znodes"),
                   server ? ViewText::tr("in %1's tree").arg(serverWord(server->id, in.cluster.myIds)) : QString());
    if (!server) return;
    const double room = area.height() - kAllHeading;
    const auto most = static_cast<std::size_t>(std::max(1.0, room / (room < 12 ? 1.6 : 2.0)));
    const double pitch = room / static_cast<double>(most);
    const auto atRoot = static_cast<std::size_t>(std::max(0, server->tree.find("/")->numChildren - 1));
    QRectF line = lineOf(area, kAllHeading + 0.1, pitch - 0.3);
    for (const AllZnodeRow& row : allZnodeRows(in.cluster, server->tree, atRoot > most ? most - 1 : most)) {
        drawAllZnode(canvas, in, *server, row, line.adjusted(1.5 * row.depth, 0, 0, 0));
        line.translate(0, pitch);
    }
    canvas.begin({});
    if (atRoot > most) canvas.text(line, {ViewText::tr("%1 more").arg(atRoot - most + 1)}, softType(canvas));
    if (atRoot == 0) canvas.text(line, {ViewText::tr("only /zookeeper")}, softType(canvas));
}

}  // namespace zab
