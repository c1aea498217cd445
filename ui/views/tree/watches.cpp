// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/watches.h"

#include "ui/scene/stage_words.h"

namespace zab {
namespace {

constexpr std::size_t kMostNamedWatchers = 6;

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
    const auto client = std::ranges::find(cluster.clients, clientOfSession(server, session), &ClientView::id);
    if (client == cluster.clients.end()) return lasting;
    const auto has = [&](Kind kind) {
        return std::ranges::any_of(
            client->watches, [&](const ClientWatchView& own) { return own.kind == kind && own.path == watch.path; });
    };
    if (has(Kind::Persistent)) return WatchBand::Persistent;
    if (watch.child && has(Kind::Child)) return oneShot;
    return has(Kind::Recursive) ? WatchBand::Recursive : oneShot;
}

Tone watchBandTone(const Canvas& canvas, WatchBand band) {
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
QStringList watchBandWordings(WatchBand band, const Watchers& watchers, const MyIds& ids) {
    const std::array brief{ViewText::tr("data: %1"), ViewText::tr("child: %1"), ViewText::tr("persistent: %1"),
                           ViewText::tr("recursive: %1")};
    const QString names = watcherNames(watchers, false, ids), full = ViewText::tr("%1: %2").arg(watchBandName(band));
    const QString& shortForm = brief.at(static_cast<std::size_t>(band));
    QStringList wordings;
    if (watchers.count == 1) wordings << full.arg(watcherNames(watchers, true, ids));
    return wordings << full.arg(names) << shortForm.arg(names) << names
                    << ViewText::tr("%n clients", nullptr, watchers.count);
}

void drawWatchBand(Canvas& canvas, WatchBand band, const QRectF& rect, const QStringList& wordings) {
    const Tone tone = watchBandTone(canvas, band);
    const QRectF room = rect.adjusted(1.6, 0, -0.4, 0);
    canvas.box(rect, tone, Edge::Thin, 0.35);
    canvas.icon({rect.left() + 0.85, rect.center().y()}, 1.05, watchBandIcon(band), tone.text);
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
    if (band == WatchBand::Persistent) return {ViewText::tr("a data and child watch that stays set"), {}};
    return {ViewText::tr("a data watch on this whole subtree that stays set"), {}};
}

}  // namespace

WatchesOnZnode watchesOn(const ClusterView& cluster, const std::string& path) {
    const auto orderOf = [](const WatchView& watch) { return std::pair(watch.child, std::string_view(watch.path)); };
    WatchesOnZnode found;
    for (const ServerView& server : cluster.servers) {
        for (const bool child : {false, true}) {
            const std::pair wanted(child, std::string_view(path));
            const auto watch = std::ranges::lower_bound(server.watches, wanted, {}, orderOf);
            if (!isRunning(server) || watch == server.watches.end() || orderOf(*watch) != wanted) continue;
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
                           ViewText::tr("recursive watch")};
    return names.at(static_cast<std::size_t>(band));
}

const char* watchBandIcon(WatchBand band) { return band == WatchBand::Child ? "tree" : "observer"; }

QStringList watchLines(const WatchesOnZnode& watches, const MyIds& ids) {
    QStringList lines;
    for (const auto& [band, watchers] : watches)
        lines << ViewText::tr("%1: %2").arg(watchBandName(band), watcherNames(watchers, true, ids));
    return lines;
}

void drawWatchBands(Canvas& canvas, const std::string& path, const WatchesOnZnode& watches, const QRectF& box,
                    const MyIds& ids) {
    double top = box.height() - static_cast<double>(watches.size()) * kWatchBandHeight - 0.1;
    for (const auto& [band, watchers] : watches) {
        canvas.begin(keyOf("watches", path, static_cast<int>(band)));
        drawWatchBand(canvas, band, lineOf(box, top, kWatchBandHeight - 0.15, 0.25),
                      watchBandWordings(band, watchers, ids));
        top += kWatchBandHeight;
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
        if (canvas.text(rest, {rule, {}}) > 0 || canvas.text(rest, {rule, shortRule, {}}, {TextSize::Small}) > 0)
            drawWatchBand(canvas, band, {line.topLeft(), QSizeF(width, line.height())}, {watchBandName(band)});
        top += kWatchLegendPitch;
    }
}

}  // namespace zab
