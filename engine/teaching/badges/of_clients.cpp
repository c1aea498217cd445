// SPDX-License-Identifier: GPL-3.0-or-later
// Badges of clients: what they do not know yet, their sessions, and what registries tell them.
#include "engine/teaching/badges/conditions.h"

#include "engine/simulator/trace/event_fields.h"

#include <algorithm>

namespace zab::badges {
namespace {

OpCode typeOf(const Txn& txn) { return bodyOf(txn).op(); }
bool changesZnode(OpCode op) { return isWrite(op) && op != OpCode::CloseSession; }

/// The CONNECTIONLOSS with which its last call, a write, has ended. The doubt lasts for ever and would hide all that is
/// done later: so it is told only until the first command under a leader.
const Event* lostReply(const BadgeInput& f, const Client& c) {
    if (!c.isAlive() || c.outstanding() > 0 || !changesZnode(c.lastCall().op()) || c.answered() != c.lastCall().op() ||
        c.lastReply().error != ErrorCode::ConnectionLoss)
        return nullptr;
    const Event* reply =
        f.trace.newest({.kinds = {EventKind::ClientReply}, .actor = c.id(), .from = f.oldestInSight()});
    if (!reply || !f.leader || f.isNews(reply->id)) return reply;
    const Event* established = f.trace.lastMoment(EventKind::LeaderEstablished, f.view.events);
    return established && f.isNews(established->id) ? reply : nullptr;
}

/// May the disk of that server hold the end of the session, later than `known`?
bool mayHaveClosed(const BadgeInput& f, const ServerView& s, SessionId session, Zxid known) {
    const auto& files = f.replica(s.id).disk().log.files();
    int left = BadgeInput::kLookBack;
    for (auto file = files.rbegin(); file != files.rend(); ++file) {
        for (std::size_t i = file->readable(); i-- > 0;) {
            const Txn& txn = *file->records[i];
            if (txn.zxid <= known) return false;
            if (--left == 0 || (txn.session == session && typeOf(txn) == OpCode::CloseSession)) return true;
        }
    }
    return s.diskSnapshot > known;
}

/// Not once the leader has decided to expire it, even if that is not committed yet.
bool staysAlive(const BadgeInput& f, SessionId session) {
    return f.lives(session) && f.world.host(f.leader->id).server.canExpire(session);
}

}  // namespace

Said noLeaderNoEnd(const BadgeInput& f) {
    if (!f.config->variants.holds(Seal::LeaderExpires)) return {};
    for (const ClientView& view : f.view.clients) {
        const Client& c = f.client(view.id);
        if (c.state() != Client::State::Dead || f.view.now <= c.lastHeard() + c.negotiated() + f.config->tickTime)
            continue;
        const ServerId witness = firstOf(
            f.those(f.up, [&](const ServerView& s) { return s.tree.sessionTimeout(c.lastSession()).has_value(); }));
        const auto closed = [&](const ServerView& s) {
            return mayHaveClosed(f, s, c.lastSession(), f.server(witness).lastProcessed);
        };
        if (witness && !any(f.those(f.all, closed))) return tell(NoLeaderNoEnd, c.id());
    }
    return {};
}

// A simulated client's write gets a verdict instead.
Said doneWithoutAnswer(const BadgeInput& f) {
    const CommittedLog& done = f.replica(f.leader->id).committedLog();
    for (const ClientView& c : f.view.clients) {
        const Event* reply = isRealClient(c.id) ? lostReply(f, f.client(c.id)) : nullptr;
        for (std::size_t back = 1; reply && back <= std::min<std::size_t>(done.size(), BadgeInput::kLookBack); ++back) {
            const Txn& txn = *done[done.size() - back];
            if (txn.session == fields::Call{*reply}.session() && txn.xid == fields::Call{*reply}.xid() &&
                changesZnode(typeOf(txn)))
                return tell(DoneWithoutAnswer, c.id);
        }
    }
    return {};
}

Said noAnswer(const BadgeInput& f) {
    for (const ClientView& c : f.view.clients)
        if (lostReply(f, f.client(c.id))) return tell(NoAnswer, c.id);
    return {};
}

Said clientAhead(const BadgeInput& f) {
    if (!f.config->variants.holds(Seal::ClientNotAhead)) return {};
    for (const ClientView& c : f.view.clients) {
        const bool triesAgain = c.nextServer || f.client(c.id).state() == Client::State::Cleaning;
        if (!triesAgain || !f.serving.has(c.server) || c.lastZxid <= f.server(c.server).lastProcessed) continue;
        const Event* attempt = f.trace.newest({{EventKind::ClientConnecting}, c.id});
        const auto isRefusal = [&c](const Event& e) {
            return e.rule == RuleId::ClientAheadRefused && e.peer == ActorId(c.id);
        };
        if (attempt &&
            f.trace.newest({{EventKind::Decided, EventKind::Ignored}, c.server, INT64_MAX, attempt->id}, isRefusal))
            return tell(ClientAhead, c.id, c.server);
    }
    return {};
}

Said registriesDiffer(const BadgeInput& f) {
    for (const CapClientView& c : f.view.cap.clients) {
        const auto was = [&](Registry registry, bool refused) {
            const LookupSample* last = f.lab.services().last(c.id, static_cast<std::int32_t>(registry));
            return last && f.view.now - last->time <= c.every * 2 &&
                   (last->outcome == LookupOutcome::Refused) == refused;
        };
        if (was(Registry::ZooKeeper, true) && was(Registry::Eureka, false)) return tell(RegistriesDiffer, c.id);
    }
    return {};
}

Said eurekaNamesTheDead(const BadgeInput& f) {
    const CapView& cap = f.view.cap;
    const auto leader = std::ranges::find(cap.servers, f.leader->id, &CapServerView::id);
    if (leader == cap.servers.end()) return {};
    for (const CapClientView& c : cap.clients) {
        if (f.client(c.id).state() == Client::State::Dead) continue;
        for (const std::string& instance : c.cache)
            if (std::ranges::count(cap.truth, instance) == 0 && std::ranges::count(leader->znodes, instance) == 0)
                return tell(EurekaNamesGone, instance);
    }
    return {};
}

Said watchLate(const BadgeInput& f) {
    for (const ClientView& c : f.view.clients) {
        if (!f.client(c.id).isAlive() || c.lastZxid >= f.leader->lastProcessed) continue;
        for (const ClientWatchView& w : c.watches) {
            const Znode* z = f.leader->tree.find(w.path);
            if (w.kind == ClientWatchView::Kind::Data && (!z || z->mzxid > c.lastZxid))
                return tell(WatchLate, c.id, w.path);
        }
    }
    return {};
}

Said refusesClients(const BadgeInput& f) {
    const auto refuses = [&](const ServerView& s) { return f.lab.world().clientFaults().refusing.contains(s.id); };
    return tellOfAll(RefusesClients, f.those(f.up, refuses));
}

Said clientFindsNobody(const BadgeInput& f) {
    for (const ClientView& c : f.view.clients) {
        const ServerSet inReach = (c.at ? f.linkedWith(c.at, f.serving) : f.serving) - setOf(c.cutFrom);
        // Of a client without any network there is more to say: what becomes of its session.
        if (c.state == ClientState::Connecting && !c.frozen && !isRealClient(c.id) && !(c.cut && c.session) &&
            !any(inReach))
            return tell(ClientFindsNobody, c.id);
    }
    return {};
}

Said sessionOverUntold(const BadgeInput& f) {
    // Not of a real program, which may be long dead. Without that rule a client may have a session that the leader does
    // not have yet.
    if (!f.config->variants.holds(Seal::ApplyOnCommit) && !f.leader->outstanding.empty()) return {};
    for (const ClientView& view : f.view.clients) {
        const Client& c = f.client(view.id);
        const bool closes = !c.pending().empty() && c.pending().back().body->request.op() == OpCode::CloseSession;
        if (c.isAlive() && !c.isReal() && c.session() && !closes && !f.lives(c.session()))
            return tell(SessionOverUntold, c.id());
    }
    return {};
}

Said deadClientStands(const BadgeInput& f) {
    for (const ClientView& view : f.view.clients) {
        const Client& c = f.client(view.id);
        if (c.state() != Client::State::Dead || !staysAlive(f, c.lastSession())) continue;
        const std::vector<std::string> znodes = f.leader->tree.ephemeralsOf(c.lastSession());
        return znodes.empty() ? tell(DeadClientSession, c.id()) : tell(DeadClientZnode, c.id(), znodes.front());
    }
    return {};
}

Said clientFrozen(const BadgeInput& f) {
    for (const ClientView& c : f.view.clients)
        if (c.frozen && staysAlive(f, c.session)) return tell(FrozenButAlive, c.id);
    return {};
}

Said clientCut(const BadgeInput& f) {
    for (const ClientView& c : f.view.clients) {
        if (c.cut && staysAlive(f, c.session)) return tell(CutButAlive, c.id);
        if (c.connected && (setOf(c.cutFrom).has(c.server) || (c.at && !f.linked(c.at, c.server))))
            return tell(ClientLinkCut, c.id, c.server);
    }
    return {};
}

Said clientDelayed(const BadgeInput& f) {
    for (const auto& [client, delay] : f.lab.world().clientFaults().delays)
        if (f.client(client).isAlive() && delay >= msec(1))
            return tell(ClientDelayed, client, static_cast<int>(delay.us / 1000));
    return {};
}

Said callbackBlocks(const BadgeInput& f) {
    for (const ClientView& c : f.view.clients)
        if (c.calling && c.waitingSize > 0 && !c.frozen)
            return tell(CallbackBlocks, c.id, static_cast<int>(c.waitingSize));
    return {};
}

}  // namespace zab::badges
