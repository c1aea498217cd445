// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/watches.h"

#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/zab/rules.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/words/text/event_text.h"
#include "ui/words/text/stage_words.h"

namespace zab {
namespace {

constexpr std::size_t kMostNamedWatchers = 6;
constexpr qsizetype kMostWatchTableRows = 3;
constexpr double kWatchTableRow = 1.7, kWatchTableGap = 0.5, kLeastForTablesAbreast = 36;

const WatchView* watchAt(const ServerView& server, std::string_view path, bool child) {
    const auto orderOf = [](const WatchView& watch) { return std::pair(watch.child, std::string_view(watch.path)); };
    const std::pair wanted(child, path);
    const auto watch = std::ranges::lower_bound(server.watches, wanted, {}, orderOf);
    return !isRunning(server) || watch == server.watches.end() || orderOf(*watch) != wanted ? nullptr : &*watch;
}

ClientId clientOfSession(const ServerView& server, SessionId session) {
    const auto found = std::ranges::find(server.connections, session, &ConnectionView::session);
    return found == server.connections.end() ? ClientId() : found->client;
}

/// A WatchView has one mode for all its sessions. Where they can differ, the client knows its own.
WatchBand bandOfWatch(const ClusterView& cluster, const ServerView& server, const WatchView& watch, SessionId session) {
    using Kind = ClientWatchView::Kind;
    const WatchBand oneShot = watch.child ? WatchBand::Child : WatchBand::Data;
    const WatchBand lasting = watch.recursive ? WatchBand::Recursive : WatchBand::Persistent;
    if (!watch.persistent) return oneShot;
    if (watch.sessions.size() == 1) return lasting;
    const ClientView* client = clientIn(cluster, clientOfSession(server, session));
    if (!client) return lasting;
    const auto has = [&](Kind kind) {
        return std::ranges::any_of(
            client->watches, [&](const ClientWatchView& own) { return own.kind == kind && own.path == watch.path; });
    };
    if (has(Kind::Persistent)) return WatchBand::Persistent;
    if (watch.child && has(Kind::Child)) return oneShot;
    return has(Kind::Recursive) ? WatchBand::Recursive : oneShot;
}

WatchBand bandSetBy(const Event& watchSet) {
    const auto op = static_cast<OpCode>(fields::read<EventKind::WatchSet>(watchSet, 1));
    if (op == OpCode::AddWatch) return WatchBand::Persistent;
    return isGetChildren(op) ? WatchBand::Child : WatchBand::Data;
}

Tone watchBandTone(const Canvas& canvas, WatchBand band) {
    if (band == WatchBand::Spent)
        return {canvas.color(Ink::Surface), canvas.color(Ink::TextSoft), canvas.color(Ink::TextSoft), {}, true};
    if (band == WatchBand::Data) return canvas.solid(Ink::OnClient, Ink::Surface);
    return band == WatchBand::Child ? canvas.tinted(Ink::Sync) : canvas.solid(Ink::Commit, Ink::OnCommit);
}

/// "C1 C2", or "C1 on S1, C2 on S3"; a number if they are many.
QString watcherNames(const Watchers& watchers, bool withServers, const MyIds& ids) {
    if (std::ssize(watchers.first) < watchers.count) return ViewText::tr("%n clients", nullptr, watchers.count);
    QStringList names;
    for (const auto& [client, server] : watchers.first)
        names << (withServers ? ViewText::tr("%1 on %2").arg(clientWord(client), serverWord(server, ids))
                              : clientWord(client));
    return names.join(withServers ? QStringLiteral(", ") : QStringLiteral(" "));
}

/// The longest first.
QStringList watchBandWordings(WatchBand band, const Watchers& watchers, ServerId shown, const MyIds& ids) {
    const std::array brief{ViewText::tr("data: %1"), ViewText::tr("child: %1"), ViewText::tr("persistent: %1"),
                           ViewText::tr("recursive: %1"), ViewText::tr("spent: %1")};
    const QString names = watcherNames(watchers, false, ids), full = ViewText::tr("%1: %2").arg(watchBandName(band));
    const QString& shortForm = brief.at(static_cast<std::size_t>(band));
    QStringList wordings;
    if (watchers.count == 1 && band != WatchBand::Spent) wordings << full.arg(watcherNames(watchers, true, ids));
    // Only the client's own server has the watch, so on another server's tree, that name matters more than the kind.
    if (watchers.count == 1 && band != WatchBand::Spent && !watchers.first.empty() &&
        watchers.first.front().second != shown)
        wordings << shortForm.arg(watcherNames(watchers, true, ids)) << watcherNames(watchers, true, ids);
    return wordings << full.arg(names) << shortForm.arg(names) << names
                    << ViewText::tr("%n clients", nullptr, watchers.count);
}

void drawWatchBand(Canvas& canvas, WatchBand band, const QRectF& rect, const QStringList& wordings) {
    const Tone tone = watchBandTone(canvas, band);
    const QRectF room = rect.adjusted(1.55, 0, -0.2, 0);
    canvas.box(rect, tone, Edge::Thin, 0.35);
    canvas.icon({rect.left() + 0.85, rect.center().y()}, 1.05, watchBandIcon(band), tone.text);
    if (rect.height() >= 1.7 && canvas.text(room, {wordings.front(), {}}, {TextSize::Large, FontRole::Strong}) > 0)
        return;
    for (const QString& wording : wordings)
        for (const TextSize size : {TextSize::Body, TextSize::Small})
            if (canvas.text(room, {wording, {}}, {size, FontRole::Strong}) > 0) return;
}

/// The whole rule and a shorter one.
std::pair<QString, QString> watchBandRule(WatchBand band) {
    if (band == WatchBand::Data) return {ViewText::tr("fires when this znode is created, set or deleted"), {}};
    if (band == WatchBand::Child)
        return {ViewText::tr("fires when a direct child is created or deleted, or this znode is deleted"),
                ViewText::tr("a child is created or deleted, or this znode is deleted")};
    if (band == WatchBand::Spent) return {ViewText::tr("has fired once, and the client has not set it again"), {}};
    if (band == WatchBand::Persistent) return {ViewText::tr("a data and child watch that stays set"), {}};
    return {ViewText::tr("a data watch on this whole subtree that stays set"), {}};
}

/// Each row leads from a path to what is kept for it. `size` includes the rows that are left out.
void drawWatchTable(Canvas& canvas, const QString& title, const QString& columns, QStringList rows, qsizetype size,
                    Ink ink, const QRectF& box) {
    const Type type{TextSize::Body, FontRole::Strong};
    if (size > kMostWatchTableRows) rows = rows.mid(0, kMostWatchTableRows - 1);
    if (size > rows.size()) rows << ViewText::tr("%1 more").arg(size - rows.size());
    if (size == 0) rows << ViewText::tr("no watches");
    canvas.begin(keyOf("watch table", ink == Ink::OnClient ? 1 : 0), {}, box);
    canvas.describe(title, rows.join(u'\n'));
    canvas.box(box, canvas.tinted(ink));
    const QRectF head = lineOf(box, 0.2, 1.4, 0.6);
    const double used = canvas.userText(head, title, type);
    canvas.text(head.adjusted(used + 0.5, 0.1, 0, 0), {columns, columns.section(u' ', -1), {}},
                {TextSize::Small, FontRole::Body, Qt::AlignRight});
    const Tone paper{canvas.color(Ink::Surface), {}, canvas.color(size == 0 ? Ink::TextSoft : Ink::Text)};
    canvas.box(box.adjusted(0.3, kWatchTableRow, -0.3, -0.3), paper, Edge::Thin, 0.35);
    double top = 0;
    for (const QString& row : rows) canvas.userText(lineOf(box, top += kWatchTableRow, kWatchTableRow, 0.6), row, type);
}

std::span<const WatchView> watchesAtServerOf(const ViewInput& in, const ClientView& client) {
    const ServerView* server = in.server(client.server);
    return server && isRunning(*server) ? server->watches : std::span<const WatchView>();
}

}  // namespace

// A lesson asks whether a watch fires again, so there it is shown as spent only after the next question.
// The lesson about a client's threads shows that at once, because the client's own card does.
SpentWatches spentWatchesOf(const ViewInput& in) {
    std::map<std::tuple<std::string, ClientId, WatchBand>, const Event*> fired;
    EventId answered = kNoEvent;
    bool isLesson = false;
    for (EventId id = in.oldestEvent(); id < in.trace.size(); ++id) {
        const Event& e = in.trace.at(id);
        isLesson = isLesson || e.kind == EventKind::Say || e.kind == EventKind::Ask;
        if (e.kind == EventKind::Ask && id + 1 < in.trace.size()) answered = id;
        // A watch that was set again is not spent, even if its server has crashed since and no table holds it.
        if (e.kind == EventKind::WatchSet) fired.erase({in.trace.text(e.text), e.peer.client(), bandSetBy(e)});
        if (e.kind != EventKind::WatchFired || e.rule == RuleId::PersistentWatchTriggered) continue;
        const bool isOfChildren = fields::Watch{e}.type() == WatchEventType::NodeChildrenChanged;
        fired[{in.trace.text(e.text), e.peer.client(), isOfChildren ? WatchBand::Child : WatchBand::Data}] = &e;
    }
    const bool showsThreads = in.isPlain() && in.shows(Detail::Threads);
    SpentWatches spent;
    for (const auto& [key, e] : fired) {
        const auto& [path, id, band] = key;
        const ClientView* client = clientIn(in.cluster, id);
        const ServerView* server = client && client->connected ? in.server(client->server) : nullptr;
        if (!server || client->session != fields::Watch{*e}.session() ||
            (isLesson && !showsThreads && e->id > answered))
            continue;
        const WatchView* again = watchAt(*server, path, band == WatchBand::Child);
        if (again && std::ranges::count(again->sessions, client->session) > 0) continue;
        Watchers& watchers = spent[path];
        if (!watchers.first.empty() && watchers.first.back().first == id) continue;
        ++watchers.count;
        watchers.first.emplace_back(id, server->id);
    }
    return spent;
}

WatchesOnZnode watchesOn(const ClusterView& cluster, const SpentWatches& spent, const std::string& path) {
    WatchesOnZnode found;
    if (const auto own = spent.find(path); own != spent.end()) found[WatchBand::Spent] = own->second;
    for (const ServerView& server : cluster.servers) {
        for (const bool child : {false, true}) {
            const WatchView* watch = watchAt(server, path, child);
            if (!watch) continue;
            for (const SessionId session : watch->sessions) {
                const WatchBand band = bandOfWatch(cluster, server, *watch, session);
                if (child && band != WatchBand::Child) continue;  // a watch that stays is in both tables
                Watchers& watchers = found[band];
                ++watchers.count;
                if (watchers.first.size() == kMostNamedWatchers) continue;
                if (const ClientId client = clientOfSession(server, session))
                    watchers.first.emplace_back(client, server.id);
            }
        }
    }
    for (auto& [band, watchers] : found)
        std::ranges::stable_sort(watchers.first, {}, [](const auto& watcher) { return watcher.first.value; });
    return found;
}

QString watchBandName(WatchBand band) {
    const std::array names{ViewText::tr("data watch"), ViewText::tr("child watch"), ViewText::tr("persistent watch"),
                           ViewText::tr("recursive watch"), ViewText::tr("spent watch")};
    return names.at(static_cast<std::size_t>(band));
}

const char* watchBandIcon(WatchBand band) {
    return band == WatchBand::Spent ? "close" : band == WatchBand::Child ? "tree" : "observer";
}

QStringList watchLines(const WatchesOnZnode& watches, const MyIds& ids) {
    QStringList lines;
    for (const auto& [band, watchers] : watches)
        lines << ViewText::tr("%1: %2").arg(watchBandName(band), watcherNames(watchers, true, ids));
    return lines;
}

void drawWatchBands(Canvas& canvas, const std::string& path, const WatchesOnZnode& watches, const QRectF& box,
                    const ViewInput& in, ServerId shown) {
    const MyIds& ids = in.cluster.myIds;
    const double pitch = box.height() / static_cast<double>(watches.size());
    double top = -0.1;
    for (const auto& [band, watchers] : watches) {
        const QRectF line = lineOf(box, top, pitch - 0.15, 0.25);
        const auto [client, server] =
            watchers.first.empty() ? std::pair(ClientId(), ServerId()) : watchers.first.front();
        const HitTarget watch{.kind = HitKind::Watch, .server = server, .client = client, .path = path};
        canvas.begin(keys::watches(path, band), client ? watch : HitTarget(), line);
        if (client && canvas.hasWords()) canvas.describe(watchBandName(band), watcherNames(watchers, true, ids));
        QStringList wordings = watchBandWordings(band, watchers, shown, ids);
        if (!in.shows(Detail::Calls) && band == WatchBand::Data)
            wordings = {ViewText::tr("watch: %1").arg(watcherNames(watchers, false, ids)), wordings.back()};
        drawWatchBand(canvas, band, line, wordings);
        top += pitch;
    }
}

void drawWatchLegend(Canvas& canvas, const std::set<WatchBand>& bands, const QRectF& room) {
    double width = 0, top = 0.2;
    for (const WatchBand band : bands)
        width = std::max(width, canvas.widthOf(watchBandName(band), {TextSize::Body, FontRole::Strong}) + 2.2);
    for (const WatchBand band : bands) {
        const QRectF line = lineOf(room, top, kWatchLegendPitch - 0.2), rest = line.adjusted(width + 0.5, 0, 0, 0);
        const auto [rule, shortRule] = watchBandRule(band);
        canvas.begin(keyOf("watch legend", static_cast<int>(band)));
        canvas.givesWay();
        if (canvas.text(rest, {rule, {}}) > 0 || canvas.text(rest, {rule, shortRule, {}}, {TextSize::Small}) > 0)
            drawWatchBand(canvas, band, {line.topLeft(), QSizeF(width, line.height())}, {watchBandName(band)});
        top += kWatchLegendPitch;
    }
}

// The tables stay once a watch has fired, because it is news that they are empty.
double watchTablesHeightOf(const ViewInput& in, const ClientView& client, double width) {
    const auto story = in.options.stories.find(client.id.value);
    const bool hadWatch = story != in.options.stories.end() && !story->second.registrations.empty();
    if (!hadWatch && client.watches.empty() && std::ranges::none_of(client.pending, &ClientCallView::watch)) return 0;
    const auto rows = std::max(std::ssize(watchesAtServerOf(in, client)), std::ssize(client.watches));
    const double one =
        kWatchTableRow * (1 + std::clamp<double>(static_cast<double>(rows), 1, kMostWatchTableRows)) + 0.3;
    return width >= kLeastForTablesAbreast ? one : 2 * one + kWatchTableGap;
}

void drawWatchTables(Canvas& canvas, const ViewInput& in, const ClientView& client, const QRectF& room) {
    const QString owned = ViewText::tr("%2's %1"), arrow = QStringLiteral(" → ");
    const auto watches = watchesAtServerOf(in, client);
    QStringList ofServer, ofClient;
    for (const WatchView& watch : watches.first(std::min<std::size_t>(watches.size(), kMostWatchTableRows))) {
        QString connections = ViewText::tr("%n connections", nullptr, static_cast<int>(watch.sessions.size()));
        if (watch.sessions.size() == 1)
            connections =
                owned.arg("ServerCnxn", clientWord(clientOfSession(*in.server(client.server), watch.sessions[0])));
        ofServer << shortPathWord(watch.path) + arrow + connections;
    }
    for (const ClientWatchView& watch : client.watches) {
        QStringList names;
        for (const std::string& name : watch.watchers)
            names << (name.empty() ? ViewText::tr("Default watcher") : quotedData(name, 10));
        ofClient << shortPathWord(watch.path) + arrow + listText(names);
    }
    const bool isAbreast = room.width() >= kLeastForTablesAbreast;
    const QPointF shift =
        isAbreast ? QPointF(room.width() + kWatchTableGap, 0) / 2 : QPointF(0, room.height() + kWatchTableGap) / 2;
    const QRectF box(room.topLeft(), room.bottomRight() - shift);
    drawWatchTable(canvas, owned.arg("WatchManager", serverWord(client.server, in.cluster.myIds)),
                   ViewText::tr("path → connection"), ofServer, std::ssize(watches), Ink::Following, box);
    drawWatchTable(canvas, owned.arg("ZKWatchManager", clientWord(client.id)), ViewText::tr("path → watchers"),
                   ofClient, client.watchCount, Ink::OnClient, box.translated(shift));
}

}  // namespace zab
