// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/tree/tree_facts.h"

#include "engine/simulator/lab/log_entry.h"
#include "engine/simulator/trace/event_fields.h"
#include "engine/zookeeper/client/traffic_job.h"
#include "engine/zookeeper/wire/codes.h"
#include "ui/views/kit/leftovers.h"

namespace zab {
namespace {

bool isNotifying(const Event& e) {
    using enum EventKind;
    const bool isInClient = e.kind == ClientWatchEvent || e.kind == CallbackStarted || e.kind == CallbackEnded;
    return isInClient && fields::Watch{e}.type() != WatchEventType::None;
}

bool hasNotificationInside(const ClientView& client) {
    const auto isNotification = [](const ClientEventView& event) { return event.xid == 0 && event.type != "None"; };
    return (client.calling && isNotification(client.callback)) || std::ranges::any_of(client.waiting, isNotification);
}

/// A lesson's znode means nothing to a newcomer before somebody has written it.
bool isInAnyTreeOrLog(const ClusterView& cluster, const std::string& path) {
    return std::ranges::any_of(cluster.servers, [&path](const ServerView& server) {
        return server.tree.find(path) || std::ranges::count(server.log, path, &LogCell::path) > 0;
    });
}

/// Adds at most `most` new paths from one source, so that no source crowds out the others.
class ActivePathList {
public:
    void allow(std::size_t most) { m_limit = m_paths.size() + most; }
    bool isFull() const { return m_paths.size() >= m_limit; }
    void add(const std::string& path) {
        if (!isFull() && isValidPath(path) && std::ranges::count(m_paths, path) == 0) m_paths.push_back(path);
    }
    std::vector<std::string> take() { return std::move(m_paths); }

private:
    std::vector<std::string> m_paths;
    std::size_t m_limit = 0;
};

}  // namespace

const ServerView* treeServerOf(const ViewInput& in) {
    // What was read of a live tree stays known, whatever has become of the servers.
    const auto showsTree = [&in](const ServerView& server) {
        return server.known.hasTree && (isRunning(server) || in.cluster.source == ViewSource::Live);
    };
    // The tree stays on a server that gets no writes only while that server is selected, or a lesson is about it.
    const ServerView *usual = in.server(in.options.treeServer), *leader = in.server(in.cluster.leader);
    const bool isLeftBehind = usual && !usual->canCommit && leader && leader->canCommit;
    if (isLeftBehind && in.options.selected.server != usual->id && !isNarrated(in.trace)) return leader;
    for (const ServerId id : {in.options.treeServer, in.cluster.leader})
        if (const ServerView* server = in.server(id); server && showsTree(*server)) return server;
    const auto found = std::ranges::find_if(in.cluster.servers, showsTree);
    return found == in.cluster.servers.end() ? nullptr : &*found;
}

// --- Znodes ----------------------------------------------------------------------------------------------------------

std::string znodeInFocus(const ViewInput& in) {
    if (!in.subject.event) return {};
    const Event& e = *in.subject.event;
    if (e.kind == EventKind::WatchSet || e.kind == EventKind::WatchFired) return std::string(in.trace.text(e.text));
    const bool isWrite = e.kind == EventKind::Committed || e.kind == EventKind::TxnApplied;
    const ServerView* server = isWrite ? in.server(e.actor.server()) : nullptr;
    if (!server) return {};
    const LogCell* entry = entryAt(server->log, fields::Write{e}.zxid());
    return entry ? entry->path : std::string();
}

std::vector<std::string> activePaths(const ViewInput& in, const ServerView& shown, const ClientView* opened,
                                     const std::vector<PendingWrite>& writes) {
    ActivePathList list;
    list.allow(4);
    list.add(znodeInFocus(in));
    if (in.options.selected.kind == HitKind::Value) list.add(in.options.selected.path);
    for (const std::string& path : in.subject.paths) list.add(path);
    for (const PacketView& packet : in.cluster.packets)
        if (!packet.watchPath.empty()) list.add(packet.watchPath);
    list.allow(4);
    for (const std::string& path : in.options.paths)
        if (!isLeftOver(in, path) && (!in.isPlain() || isInAnyTreeOrLog(in.cluster, path))) list.add(path);
    for (const std::string& path : in.cluster.experiment.participants.paths)
        if (in.hasEarlierExperiments && shown.tree.find(path)) list.add(path);
    list.allow(2);
    for (const char* path : {TrafficJob::kWorkers, TrafficJob::kConfig})
        if (in.cluster.traffic.isOn && shown.tree.find(path)) list.add(path);
    list.allow(3);
    for (const PendingWrite& write : writes) list.add(write.path);
    list.allow(1);
    for (auto entry = shown.log.rbegin(); entry != shown.log.rend(); ++entry)
        if (entry->zxid <= shown.lastProcessed && shown.tree.find(entry->path)) {
            if (!isLeftOver(in, entry->path)) list.add(entry->path);
            break;
        }
    list.allow(5);
    if (opened)
        for (const ClientWatchView& watch : opened->watches) list.add(watch.path);
    // A server lists its data watches first and its child watches last.
    for (const ServerView& server : in.cluster.servers)
        for (std::size_t i = 0; isRunning(server) && i < std::min<std::size_t>(server.watches.size(), 3); ++i) {
            for (const WatchView* watch : {&server.watches[i], &server.watches[server.watches.size() - 1 - i]})
                if (!isLeftOver(in, watch->path)) list.add(watch->path);
        }
    list.allow(2);
    for (const ServerView& server : in.cluster.servers) {
        if (!isRunning(server) || server.tree.digest() == shown.tree.digest()) continue;
        for (const LogCell& entry : server.log)
            if (!list.isFull() && !shown.tree.find(entry.path) != !server.tree.find(entry.path)) list.add(entry.path);
    }
    return list.take();
}

std::vector<const ServerView*> dissentersOn(const ClusterView& cluster, const ServerView& shown,
                                            const std::string& path) {
    const PathRef ref(path);
    const Znode* own = shown.tree.find(ref);
    std::vector<const ServerView*> servers;
    for (const ServerView& server : cluster.servers) {
        if (!isRunning(server) || !server.known.hasTree || server.tree.digest() == shown.tree.digest()) continue;
        const Znode* other = server.tree.find(ref);
        if (own && other ? own->mzxid != other->mzxid || own->contentCrc != other->contentCrc : own != other)
            servers.push_back(&server);
    }
    return servers;
}

// --- Sessions and clients --------------------------------------------------------------------------------------------

const ClientView* requestedClient(const ViewInput& in) {
    if (!in.shows(Detail::Threads)) return nullptr;
    for (auto id = in.options.opened.rbegin(); id != in.options.opened.rend(); ++id) {
        const ClientView* client = clientIn(in.cluster, *id);
        if (client && client->state != ClientState::Dead && isOnStage(*client)) return client;
    }
    return nullptr;
}

const ClientView* notifiedClient(const ViewInput& in) {
    if (!in.shows(Detail::Threads)) return nullptr;
    if (in.cluster.playing && in.cluster.traffic.isOn) return nullptr;  // the cards would never be still
    if (in.subject.event && isNotifying(*in.subject.event)) return clientIn(in.cluster, in.subject.event->actor);
    const auto found = std::ranges::find_if(in.cluster.clients, hasNotificationInside);
    return found == in.cluster.clients.end() ? nullptr : &*found;
}

}  // namespace zab
