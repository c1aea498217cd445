// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/leadership.h"

#include "engine/real_ensemble/observed/live_roles.h"
#include "ui/views/kit/parts.h"
#include "ui/words/text/stage_words.h"
#include "ui/words/text/standalone.h"

namespace zab {
namespace {

std::vector<const ServerView*> leadersIn(const ClusterView& cluster) {
    std::vector<const ServerView*> leaders;
    for (const ServerView& server : cluster.servers)
        if (isLeading(server)) leaders.push_back(&server);
    return leaders;
}

/// A leader that has been replaced, and is frozen or stepping down; nullptr if there is none.
const ServerView* staleLeader(const ClusterView& cluster) {
    const std::vector<const ServerView*> leaders = leadersIn(cluster);
    if (leaders.size() != 2) return nullptr;
    for (const ServerView* old : leaders)
        if (old->isReplaced && old->life == ServerLife::Frozen) return old;
    if (!cluster.isReal() || !cluster.leader) return nullptr;
    const ServerView* other = leaders.at(leaders.front()->id == cluster.leader ? 1 : 0);
    return other->resigning || (hasInferredState(other) && other->serving) ? other : nullptr;
}

bool sendsRequest(const Event& e) { return e.kind == EventKind::PacketSent && e.message == MessageType::ClientRequest; }

/// nullptr if no client has asked for anything lately.
const ServerView* serverAskedLast(const ViewInput& in) {
    const auto asks = [](const Event& e) { return sendsRequest(e) || e.kind == EventKind::ClientConnected; };
    const Event* last = in.trace.newest({.from = in.oldestEvent()}, asks);
    return last ? in.server(last->peer.server()) : nullptr;
}

bool synchronizesLearner(const ClusterView& cluster, const ServerView& leader) {
    return std::ranges::any_of(cluster.servers, [&leader](const ServerView& server) {
        const bool isLearner = server.state == ServerState::Following || server.state == ServerState::Observing;
        return isRunning(server) && isLearner && server.leader == leader.id && !server.serving;
    });
}

}  // namespace

bool isLeading(const ServerView& server) { return isRunning(server) && server.state == ServerState::Leading; }

const ServerView* shownLeader(const ViewInput& in) {
    const std::vector<const ServerView*> leaders = leadersIn(in.cluster);
    if (leaders.empty()) return nullptr;
    const ServerView* newest = *std::ranges::max_element(leaders, {}, &ServerView::epochCandidate);
    if (leaders.size() == 1 || synchronizesLearner(in.cluster, *newest)) return newest;
    const ServerView* asked = serverAskedLast(in);
    for (const ServerId id : {asked && asked->serving ? asked->leader : ServerId(), in.cluster.leader})
        if (const ServerView* server = in.server(id); server && isLeading(*server)) return server;
    return newest;
}

Zxid inheritedWriteOf(const ViewInput& in) {
    const ServerView* leader = in.cluster.isReal() ? nullptr : in.server(in.cluster.leader);
    if (!leader || !leader->canCommit || leader->log.empty()) return {};
    const Event* term = in.trace.lastMoment(EventKind::LeaderEstablished, in.trace.size());
    const bool isTakeover =
        term && in.trace.lastMoment(EventKind::LeaderEstablished, term->id) && term->id >= in.cluster.experiment.first;
    const Zxid last = leader->log.back().zxid;
    return isTakeover && last.epoch() < leader->currentEpoch ? last : Zxid();
}

Zxid newestWriteOf(const ServerView& server) {
    if (!isRunning(server)) return std::max(server.diskLast, server.diskSnapshot);
    // A counter of 0 marks a new epoch and is no write, but it is all that a server knows of a snapshot of that name.
    const bool namesData = server.lastProcessed.counter() > 0 || server.sync == SyncMode::Snap;
    return namesData ? std::max(server.lastLogged, server.lastProcessed) : server.lastLogged;
}

Zxid historyZxidOf(const ClusterView& cluster, const ServerView& server) {
    if (!isRunning(server) || cluster.isReal()) return newestWriteOf(server);
    if (server.state == ServerState::Looking) return server.lastProcessed;
    return std::max(server.lastLogged, server.lastProcessed);
}

int unknownServers(const ClusterView& cluster) {
    return static_cast<int>(std::ranges::count_if(
        cluster.servers, [](const ServerView& server) { return server.known.state == Certainty::Unknown; }));
}

QString markedIfInferred(bool isInferred, const QString& words) {
    return isInferred ? ViewText::tr("%1 (inferred)").arg(words) : words;
}

bool hasInferredState(const ServerView* server) { return server->known.state == Certainty::Inferred; }

QString leadersTitle(const ClusterView& cluster) {
    std::vector<const ServerView*> leaders = leadersIn(cluster);
    std::erase(leaders, staleLeader(cluster));
    if (leaders.empty()) {
        // A live learner that serves has a leader, which may have leaderServes=no.
        const bool mayBeHidden =
            cluster.source == ViewSource::Live && std::ranges::any_of(cluster.servers, &ServerView::serving);
        return unknownServers(cluster) > 0 || !cluster.knowsVoters || mayBeHidden ? ViewText::tr("No known leader")
                                                                                  : ViewText::tr("No leader");
    }
    if (leaders.size() > 1)
        return markedIfInferred(std::ranges::any_of(leaders, hasInferredState),
                                ViewText::tr("%1 leaders").arg(leaders.size()));
    const ServerView& leader = *leaders.front();
    const bool leads = leader.serving || real::leadsWithoutClients(cluster, leader);
    const QString title = leader.life == ServerLife::Frozen ? ViewText::tr("Leader %1 is frozen")
                          : leader.resigning                ? StageText::tr("%1 is stepping down")
                          : isStandalone(leader)            ? ViewText::tr("%1 is standalone")
                          : leads                           ? ViewText::tr("%1 leads")
                                                            : ViewText::tr("%1 is elected");
    const bool goesByHost = !leader.known.hasId && !leader.known.host.empty();
    return markedIfInferred(hasInferredState(&leader), title.arg(goesByHost ? QString::fromStdString(leader.known.host)
                                                                            : serverWord(leader.id, cluster.myIds)));
}

QString replacedLeaderWords(const ClusterView& cluster) {
    const ServerView* stale = staleLeader(cluster);
    if (!stale) return {};
    const QString words = !cluster.isReal()  ? ViewText::tr("the old leader, %1, is frozen")
                          : stale->resigning ? StageText::tr("%1 is stepping down")
                                             : ViewText::tr("%1 may still think that it leads");
    return words.arg(serverWord(stale->id, cluster.myIds));
}

bool showsTextbookPhases(const ViewInput& in) { return in.isPlain() && in.shows(Detail::Phases); }

std::optional<Phase> phaseOfEnsemble(const ClusterView& cluster) {
    std::optional<Phase> furthest;
    for (const ServerView& server : cluster.servers) {
        if (server.life != ServerLife::Up) continue;
        const bool leads = server.state == ServerState::Leading && !server.resigning;
        furthest = std::max(furthest.value_or(Phase::Election), leads ? server.phase : Phase::Election);
    }
    return furthest;
}

}  // namespace zab
