// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/observed/observed_state.h"

#include "engine/real_ensemble/observed/live_roles.h"
#include "engine/real_ensemble/observed/seen_tree.h"

#include <algorithm>

namespace zab::real {
namespace {

constexpr std::size_t kKnownEntries = 12;

void forgetRole(ServerView& server, ServerLife life) {
    server.life = life;
    server.state = ServerState::Looking;
    server.phase = Phase::Election;
    server.sync = server.planned = SyncMode::None;
    server.leader = server.plannedBy = {};
    server.serving = server.resigning = false;
    server.known.hasRole = server.known.hasVote = false;
    server.vote = {};
    server.heard.clear();
    server.sessions = 0;
}

void setLogEnd(ServerView& server, Zxid zxid) {
    server.lastProcessed = server.lastLogged = server.lastSynced = server.diskLast = zxid;
    server.known.hasZxid = true;
}

/// Drops the entries newer than `entry`, because the latest observation shows where the server's log ends.
void endLogWith(ServerView& server, LogCell entry) {
    const Zxid zxid = entry.zxid;
    std::erase_if(server.log, [zxid](const LogCell& cell) { return cell.zxid > zxid; });
    if (server.diskSnapshot > zxid) server.diskSnapshot = {};
    const bool isKnown = !server.log.empty() && server.log.back().zxid == zxid;
    if (!isKnown && zxid.value > 0 && zxid.counter() > 0 && zxid != server.diskSnapshot)
        server.log.push_back(std::move(entry));
    if (server.log.size() > kKnownEntries) server.log.erase(server.log.begin());
    setLogEnd(server, zxid);
}

LogCell bareEntry(Zxid zxid, bool isCommitted) {
    return {.zxid = zxid, .look = LogLook::Applied, .committed = isCommitted, .isDescribed = false};
}

void addUncommitted(ServerView& server, Zxid first, Zxid last) {
    const Zxid oldestShown{last.value - static_cast<std::int64_t>(kKnownEntries) / 2};
    for (Zxid zxid = std::max(first, oldestShown); zxid <= last; zxid = zxid.next()) {
        LogCell entry = bareEntry(zxid, false);
        entry.neverCommits = true;
        endLogWith(server, std::move(entry));
    }
}

void countVote(ServerView& server, const HeardVote& vote) {
    std::erase_if(server.heard, [&vote](const HeardVote& old) { return old.from == vote.from; });
    server.heard.insert(std::ranges::upper_bound(server.heard, vote.from, {}, &HeardVote::from), vote);
}

/// A follower that has not named its leader follows the only one there is.
void addLinks(ClusterView& view) {
    for (ServerView& server : view.servers)
        if (server.serving && !server.leader) server.leader = view.leader;
    const auto follows = [](const ServerView& learner, const ServerView& leader) {
        return learner.leader == leader.id && isRunning(learner) && leader.state == ServerState::Leading;
    };
    for (const ServerView& a : view.servers)
        for (const ServerView& b : view.servers) {
            if (a.id >= b.id) continue;
            LinkView& link = view.links.emplace_back();
            link.a = a.id;
            link.b = b.id;
            link.connected = follows(a, b) || follows(b, a);
        }
}

}  // namespace

Certainty certaintyOfState(const Observation& seen) {
    if (seen.what == Observed::OutOfSight) return Certainty::Unknown;
    return seen.evidence.certainty == Certainty::Logged ? Certainty::Logged : Certainty::Inferred;
}

ObservedState::ObservedState(ViewSource source, const std::vector<ObservedServer>& servers) {
    m_view.source = source;
    std::vector<std::int64_t> ids;
    std::vector<ServerId> voters;
    for (const ObservedServer& observed : servers) {
        if (std::ssize(ids) == kMaxServers) break;
        ids.push_back(observed.id);
        ServerView& server = m_view.servers.emplace_back();
        server.id = {static_cast<std::int32_t>(ids.size())};
        server.observer = observed.isObserver;
        server.known = {Certainty::Unknown, false, false, false, false, false, observed.hasId, observed.host};
        if (!server.observer) voters.push_back(server.id);
    }
    m_view.myIds = MyIds(ids);
    m_view.voters = static_cast<int>(voters.size());
    m_view.needed = m_view.voters / 2 + 1;
    for (ServerView& server : m_view.servers) {
        server.counts = server.zooCfgVoters = voters;
        server.voters = m_view.voters;
        server.needed = m_view.needed;
    }
}

ServerId ObservedState::rankOf(MyId id) const {
    const ServerId rank = id < 0 ? ServerId() : m_view.myIds.find(id);
    return rank.value > 0 && rank.value <= std::ssize(m_view.servers) ? rank : ServerId();
}

const ServerView* ObservedState::find(MyId id) const {
    const ServerId rank = rankOf(id);
    return rank ? &m_view.servers[static_cast<std::size_t>(rank.value - 1)] : nullptr;
}

ServerView* ObservedState::serverOf(MyId id) {
    const ServerId rank = rankOf(id);
    return rank ? &m_view.servers[static_cast<std::size_t>(rank.value - 1)] : nullptr;
}

void ObservedState::take(const Observation& seen) {
    if (seen.what == Observed::Tree) m_tree = seen.tree;
    else if (seen.what == Observed::Transaction) takeTransaction(seen);
    else if (ServerView* server = serverOf(seen.server)) takeAt(*server, seen);
}

void ObservedState::takeAt(ServerView& server, const Observation& seen) {
    // The server may have logged more transactions since it was last asked.
    const bool stopsTelling = seen.what == Observed::Down || seen.what == Observed::NotServing;
    if (seen.what == Observed::OutOfSight || (stopsTelling && m_view.source == ViewSource::Live))
        server.known.hasZxid = false;
    switch (seen.what) {
        case Observed::Started:
        case Observed::NotServing: forgetRole(server, ServerLife::Up); break;
        case Observed::Down:
        case Observed::OutOfSight:
            forgetRole(server, ServerLife::Down);
            server.slowDisk = {};
            break;
        case Observed::Paused: server.life = ServerLife::Frozen; break;
        case Observed::Resumed:
            if (server.life != ServerLife::Frozen) return;
            server.life = ServerLife::Up;
            break;
        case Observed::Role: takeRole(server, seen); break;
        case Observed::Serving: return takeServing(server, seen);
        case Observed::Voted:
        case Observed::HeardVote: return takeVote(server, seen);
        case Observed::Synchronized: return takeSync(server, seen);
        case Observed::LostQuorum:
            server.serving = false;
            server.resigning = true;
            if (server.state == ServerState::Leading) break;
            return;
        case Observed::Position:
            server.sessions = static_cast<int>(std::clamp<std::int64_t>(seen.number, 0, INT32_MAX));
            if (!seen.zxid) return;
            endLogWith(server, bareEntry(*seen.zxid, true));
            return commitUpTo(server, *seen.zxid);
        case Observed::Uncommitted:
            return addUncommitted(server, seen.had.value_or(Zxid{}), seen.zxid.value_or(Zxid{}));
        case Observed::SlowFsyncBegan: server.slowDisk = msec(seen.number); return;
        case Observed::SlowFsync: server.slowDisk = {}; return;
        default: return;
    }
    server.known.state = certaintyOfState(seen);
}

// A server keeps the ballot box of its last election until it looks again.
void ObservedState::takeRole(ServerView& server, const Observation& seen) {
    const ServerView before = server;
    forgetRole(server, ServerLife::Up);
    server.state = seen.state;
    server.known.hasRole = true;
    if (seen.state == ServerState::Looking) return;
    server.phase = Phase::Discovery;
    if (m_view.source == ViewSource::Live) {
        // A live server shows a role only once it is established. Its epoch is known only if it serves, too.
        server.phase = Phase::Broadcast;
        server.known.hasEpoch = false;
    }
    server.leader = seen.state == ServerState::Leading ? server.id : rankOf(seen.peer);
    if (before.state != ServerState::Looking) return;
    server.vote = before.vote;
    server.heard = before.heard;
    server.known.hasVote = before.known.hasVote;
}

void ObservedState::takeServing(ServerView& server, const Observation& seen) {
    server.serving = true;
    server.phase = Phase::Broadcast;
    server.sync = server.planned = SyncMode::None;
    server.known.hasEpoch = seen.epoch > 0;
    server.acceptedEpoch = server.currentEpoch = server.epochCandidate = seen.epoch;
    if (server.state == ServerState::Leading && server.known.hasZxid) {
        m_view.committed = {};  // after a loss of data, zxids begin again
        commitUpTo(server, server.lastLogged);
    }
    // Text logs do not record writes, so from here on only a transaction log shows the server's zxid.
    if (m_view.source == ViewSource::Logs) server.known.hasZxid = false;
}

void ObservedState::takeVote(ServerView& server, const Observation& seen) {
    const VoteView vote{rankOf(seen.candidate), seen.zxid.value_or(Zxid{}), seen.epoch, seen.round};
    if (server.state != ServerState::Looking) return;
    if (seen.what == Observed::HeardVote) {
        if (seen.round >= server.round || !server.known.hasVote || seen.state != ServerState::Looking)
            countVote(server, {rankOf(seen.peer), vote, seen.state});
        return;
    }
    std::erase_if(server.heard, [&seen](const HeardVote& old) {
        return old.vote.round < seen.round && old.state == ServerState::Looking;
    });
    server.vote = vote;
    server.round = seen.round;
    server.known.hasVote = true;
    countVote(server, {server.id, vote});
    if (vote.leader != server.id || !seen.zxid) return;
    server.currentEpoch = seen.epoch;
    server.known.hasEpoch = true;
    endLogWith(server, bareEntry(vote.zxid, false));
}

void ObservedState::takeSync(ServerView& server, const Observation& seen) {
    ServerView* leader = serverOf(seen.peer);
    if (!server.serving) {
        server.phase = Phase::Synchronization;
        server.planned = seen.sync;
        server.plannedBy = rankOf(seen.peer);
    }
    if (seen.had) endLogWith(server, bareEntry(*seen.had, false));
    if (!seen.zxid) return;
    if (seen.sync == SyncMode::Snap) {
        server.log.clear();
        server.diskSnapshot = *seen.zxid;
    } else if (leader && leader != &server) {
        for (const LogCell& entry : leader->log)
            if (entry.zxid > server.lastLogged && entry.zxid <= *seen.zxid) endLogWith(server, entry);
    }
    endLogWith(server, bareEntry(*seen.zxid, false));
    if (!leader || !leader->serving) return;
    commitUpTo(server, *seen.zxid);
    if (leader->lastLogged >= *seen.zxid) return;
    const bool wasExact = leader->known.hasZxid;
    endLogWith(*leader, bareEntry(*seen.zxid, true));
    leader->known.hasZxid = wasExact;
}

// A server that was away gets the transaction later, when it synchronizes.
void ObservedState::takeTransaction(const Observation& seen) {
    if (!seen.zxid) return;
    for (const MyId id : seen.holders) {
        ServerView* server = serverOf(id);
        if (!server) continue;
        const bool isAway = !server->serving && server->known.state != Certainty::Unknown;
        if (isAway && seen.committed) continue;
        const LogCell entry{*seen.zxid, LogLook::Applied, false, seen.text, seen.op, seen.committed};
        endLogWith(*server, seen.evidence.certainty == Certainty::Unknown ? bareEntry(entry.zxid, false) : entry);
        if (seen.committed) server->lastCommitted = *seen.zxid;
    }
    if (seen.committed) m_view.committed = *seen.zxid;
}

void ObservedState::commitUpTo(ServerView& server, Zxid zxid) {
    server.lastCommitted = zxid;
    if (zxid.counter() > 0) m_view.committed = std::max(m_view.committed, zxid);
    for (const LogCell& own : server.log)
        for (ServerView& other : m_view.servers)
            for (LogCell& entry : other.log)
                if (entry.zxid == own.zxid && own.zxid <= zxid) entry.committed = true;
}

ClusterView ObservedState::view(const std::function<std::optional<DataTree>(Zxid)>& treeAt) const {
    ClusterView view = m_view;
    for (ServerView& server : view.servers) {
        server.tally = static_cast<int>(std::ranges::count_if(
            server.heard, [&server](const HeardVote& heard) { return heard.vote.leader == server.vote.leader; }));
        const bool isEstablished = server.serving || leadsWithoutClients(view, server);
        if (server.state == ServerState::Leading && isEstablished && server.currentEpoch >= view.epoch) {
            view.leader = server.id;
            view.epoch = server.currentEpoch;
            view.phase = Phase::Broadcast;
        }
        std::optional<DataTree> tree = treeAt ? treeAt(server.lastCommitted) : std::nullopt;
        server.known.hasTree = tree.has_value() || m_tree != nullptr;
        if (tree) server.tree = std::move(*tree);
    }
    addLinks(view);
    if (m_tree) showTree(*m_tree, view);
    return view;
}

}  // namespace zab::real
