// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a fact about writes, znodes and clients.
#pragma once

#include "engine/teaching/explain/explanation.h"
#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/sessions.h"
#include "tests/engine/teaching/explain/run_facts.h"

namespace zab::tests {

class DataFactCheck : protected RunFacts {
public:
    DataFactCheck(const Lab& lab, const ClusterView& view, const Fact& fact)
        : RunFacts(lab, view, fact.clause), m_event(lab.trace().find(fact.event)) {}

protected:
    using enum ClauseId;

    std::optional<bool> ofData() const {
        for (const auto check : {&DataFactCheck::ofRules, &DataFactCheck::ofOpenWrites, &DataFactCheck::ofPastWrites,
                                 &DataFactCheck::ofZnodes, &DataFactCheck::ofSurprises, &DataFactCheck::ofWatches,
                                 &DataFactCheck::ofConnections, &DataFactCheck::ofSessions, &DataFactCheck::ofRequests})
            if (const std::optional<bool> result = (this->*check)()) return *result && isWordingTrue();
        return {};
    }
    bool is(K kind, ActorId who = {}) const {
        return m_event && m_event->kind == kind && (who == ActorId() || m_event->actor == who);
    }
    bool isRule(RuleId rule, ActorId who) const { return m_event && m_event->rule == rule && m_event->actor == who; }
    const Replica& replica(std::size_t n) const { return m_lab.world().host(actor(n).server()).server.replica(); }
    bool hasPacket(ActorId from, ActorId to, MessageType type, std::optional<Zxid> zxid = {}) const {
        return std::ranges::any_of(m_view.packets, [&](const PacketView& p) {
            return p.from == from && p.to == to && p.type == type && (!zxid || p.zxid == zxid);
        });
    }
    bool wasAppliedBy(ActorId s, Zxid zxid, EventId before) const {
        return find(K::TxnApplied, s, about(zxid), before) != nullptr;
    }

    const Event* m_event;

private:
    const Txn* loggedAt(ServerId s, Zxid zxid) const {
        for (const LogFile& file : m_lab.world().host(s).server.replica().disk().log.files())
            for (std::size_t i = 0; i < file.readable(); ++i)
                if (file.records[i]->zxid == zxid) return file.records[i].get();
        return nullptr;
    }
    /// With ZOOKEEPER-1549, a snapshot holds writes that are newer than its name and than the server's last zxid.
    Zxid newestLoadedBy(const ServerView& s) const {
        const SnapshotFile* snapshot = m_lab.world().host(s.id).server.replica().disk().newestValidSnapshot();
        return std::max(s.lastProcessed, snapshot ? snapshot->content->contentZxid : Zxid());
    }
    /// Returns the proposal that the fact cites, if that has this zxid.
    const Event* citedProposal(Zxid zxid) const {
        const Event* proposed = proposalOf(m_event);
        return proposed && about(zxid)(*proposed) ? proposed : nullptr;
    }
    const Txn* txnOf(Zxid zxid) const {
        const Event* proposed = citedProposal(zxid);
        return proposed ? RunFacts::txnOf(*proposed) : findTxn(zxid);
    }
    bool isCommitted(Zxid zxid) const {
        if (const Event* proposed = citedProposal(zxid)) return RunFacts::isCommitted(*proposed);
        const Txn* txn = txnOf(zxid);
        return find(K::Committed, {}, about(zxid)) || (txn && m_lab.checker().wasCommitted(zxid, txn->digest));
    }
    static bool touches(const TxnBody& body, const std::string& path) {
        const auto isNear = [&](const std::string& own) {
            return own == path || (!own.empty() && parentPath(own) == path);
        };
        if (const auto* multi = body.as<ops::MultiTxn>())
            return std::ranges::any_of(multi->parts, [&](const TxnBody& part) { return touches(part, path); });
        const auto* close = body.as<ops::CloseSessionTxn>();
        return close ? std::ranges::any_of(close->paths, isNear) : isNear(body.path());
    }
    /// A write that only a snapshot has left cannot be looked at.
    bool hasChanged(Zxid zxid, const std::string& path) const {
        const Txn* txn = txnOf(zxid);
        return !txn || (isCommitted(zxid) && touches(bodyOf(*txn), path));
    }
    bool isWriteOf(ActorId c, const std::function<bool(const TxnBody&)>& fits) const {
        const Txn* txn = txnOf(zxid(1));
        return txn ? hasHad(c, txn->session) && fits(bodyOf(*txn))
                   : hasHad(c, fields::Proposal{{must(citedProposal(zxid(1)))}}.session());
    }
    const ProposalView* proposal(Zxid zxid) const {
        for (const ServerView& s : m_view.servers)
            if (const ProposalView* found = findBy(s.outstanding, zxid, &ProposalView::zxid)) return found;
        return nullptr;
    }
    bool anyZnode(const std::string& path, const std::function<bool(const Znode&)>& fits) const {
        return count([&](const ServerView& s) { return s.tree.find(path) && fits(*s.tree.find(path)); }) > 0;
    }
    bool hasWatch(std::initializer_list<ClientWatchKind> kinds) const {
        const ClientWatches& watches = m_lab.world().clients().at(actor(1).client().value - 1)->client.watches();
        return std::ranges::any_of(kinds, [&](ClientWatchKind kind) { return watches.of(kind).contains(text(2)); });
    }
    bool isSessionLive(const ClientView& c) const {
        return count([&](const ServerView& s) { return isRunning(s) && s.tree.sessionTimeout(c.lastSession); }) > 0 ||
               count(isRunning) == 0;
    }
    int workingLeaders() const {
        return count([this](const ServerView& s) { return isWorkingLeader(s); });
    }

    /// Another wording says all that the usual one does, and this besides.
    bool isWordingTrue() const {
        switch (m_clause.id) {
            case DeletedSince:
                return !isCreate(bodyOf(must(txnOf(zxid(2)))).op()) &&
                       bodyOf(must(txnOf(zxid(2)))).op() != OpCode::SetData;
            case OnlyOnList:
            case TriesAgain: return client().hosts == std::vector{server(2).id};
            case ResumedSession: return must(find(K::ClientConnected, actor(1), {}, must(m_event).id)).peer == actor(2);
            case WriteClosesOld:
                return fields::Proposal{{must(citedProposal(zxid(1)))}}.session() != client(2).lastSession;
            case WriteWouldClose: return !isCommitted(zxid(1));
            case WatchFiredBelow:
                return find(K::ClientRequest, actor(1), [this](const Event& e) {
                    return fields::Call{e}.op() == OpCode::AddWatch &&
                           parentPath(text(2)).starts_with(m_trace.text(e.text));
                });
            default: return true;
        }
    }

    /// These state a rule of ZooKeeper, which must apply to the run.
    std::optional<bool> ofRules() const {
        switch (m_clause.id) {
            case AdoptsHistory:
                return find(K::LeaderEstablished, {},
                            [](const Event& e) { return fields::Established{e}.lastZxid().counter() > 0; });
            case AnyServerWillDo: return find(K::ClientConnected, {});
            case StaysUntilSilent: return std::ranges::any_of(m_view.clients, &ClientView::connected);
            case ListedUntilExpiry:
                return find(K::LookupJudged, {}, [this](const Event& e) {
                    return e.rule == RuleId::LookupStale && fields::StaleList{e}.gone() > 0 &&
                           find(K::ServiceEnded, {}, {}, e.id);
                });
            case EurekaHasNoLeader: return m_view.cap.eureka;
            case CheckedByLeader: {
                const Txn* txn = RunFacts::txnOf(must(proposalOf(m_event)));
                return !txn || bodyOf(*txn).error() != ErrorCode::Ok;
            }
            default: return {};
        }
    }

    std::optional<bool> ofOpenWrites() const {
        const auto isOnDisk = [this](Zxid z) {
            return [this, z](const ServerView& s) { return loggedAt(s.id, z) != nullptr; };
        };
        switch (m_clause.id) {
            case HasAcks: {
                const ProposalView* p = proposal(zxid(2));
                return p && std::ssize(p->acks) == get<ServerSet>(1).count() &&
                       (!p->lists.empty() || p->needed == number(3)) &&
                       each([p](const ServerView& s) { return std::ranges::count(p->acks, s.id) > 0; });
            }
            case HasNoAcks: return proposal(zxid(1)) && proposal(zxid(1))->acks.empty();
            case WaitsForOlder:
                return proposal(zxid(2)) && std::ssize(must(proposal(zxid(1))).acks) >= must(proposal(zxid(1))).needed;
            case BehindWrite: return proposal(zxid(2)) != nullptr;
            case NotFollowing:
                return each([this](const ServerView& s) {
                    return s.state != ServerState::Following || s.leader != actor(2) || s.resigning;
                });

            case ProposalInFlight:
                return each(
                    [this](const ServerView& s) { return hasPacket(s.leader, s.id, MessageType::Proposal, zxid(2)); });
            case StillLogging:
                return each(
                    [this](const ServerView& s) { return m_lab.world().host(s.id).server.replica().fsyncing(); });
            case AckInFlight:
                return each([this](const ServerView& s) { return hasPacket(s.id, s.leader, MessageType::Ack); });
            case Fsync: return each([this](const ServerView& s) { return s.fsyncLatency == get<SimTime>(2); });
            case Undecided:
                return !isCommitted(zxid(1)) && !find(K::LeaderEstablished, {}, [this](const Event& e) {
                    return fields::Established{e}.epoch() > zxid(1).epoch();
                });
            case LoggedBy:
            case StillHolds: return each(isOnDisk(zxid(2)));
            case LoggedByNobody:
                return count([&](const ServerView& s) { return isOnDisk(zxid(1))(s) && s.lastSynced >= zxid(1); }) == 0;
            case OutOfService: return !server(1).serving;
            case InOldEpoch: return server(1).leader != actor(2) && isWorkingLeader(server(2));
            case CommitInFlight: return isCommitted(zxid(2)) && server(1).lastProcessed < zxid(2);
            case NotAppliedYet: return server(1).pipeline.final.size > 0;
            default: return {};
        }
    }

    std::optional<bool> ofPastWrites() const {
        const auto hasAcked = [this](const ServerView& s) {
            const EventId proposed = must(proposalOf(m_event)).id;
            return find(
                       K::AckCounted, m_event->actor,
                       [&](const Event& e) {
                           return e.peer == s.id && e.id > proposed && about(fields::Write{*m_event}.zxid())(e);
                       },
                       m_event->id) != nullptr;
        };
        const auto isOp = [](OpCode op) { return [op](const TxnBody& body) { return body.op() == op; }; };
        const auto isLaterTerm = [this] {
            return is(K::LeaderEstablished, actor(2)) && (fields::Established{*m_event}.epoch() > zxid(1).epoch() ||
                                                          find(K::ProposalMade, {}, about(zxid(1)), m_event->id));
        };
        switch (m_clause.id) {
            case WriteIs:
                return isWriteOf(actor(2), [this](const TxnBody& body) {
                    return opName(body.op()) == text(3) && body.path() == text(4);
                });
            case WriteOpens: return isWriteOf(actor(2), isOp(OpCode::CreateSession));
            case WriteClosesOld:
            case WriteWouldClose:
            case WriteCloses: return isWriteOf(actor(2), isOp(OpCode::CloseSession));
            case WriteFails:
                return isWriteOf(actor(2), [this](const TxnBody& body) { return body.error() == get<ErrorCode>(3); });
            case HadQuorum:
                return is(K::Committed) && about(zxid(2))(*m_event) && each(hasAcked) &&
                       fields::Acks{{*m_event}}.count() == number(3) && number(4) == m_view.voters;
            case CommittedBy: return is(K::Committed) && about(zxid(1))(*m_event) && each(hasAcked, 2);
            case AckNotNeeded: return is(K::Committed) && !hasAcked(server(2));
            case SurvivedHandover:
            case Survived: return isLaterTerm() && isCommitted(zxid(1));
            case LostInHandover:
            case Lost: return isLaterTerm() && (!isCommitted(zxid(1)) || !m_lab.checker().violations().empty());
            case NeverCommitted: return is(K::ProposalMade, actor(2)) && !find(K::Committed, actor(2), about(zxid(1)));
            case CommittedUntold:
                return isCommitted(zxid(1)) && isWriteOf(actor(2), [](const TxnBody&) { return true; });
            default: return {};
        }
    }

    std::optional<bool> ofZnodes() const {
        switch (m_clause.id) {
            case BuiltIn: return text(1) == "/" || text(1).starts_with("/zookeeper");
            case LastApplied: return must(server(1).tree.find(text(2))).mzxid == zxid(3);
            case LoadedUncommitted: return !isCommitted(zxid(2)) && newestLoadedBy(server(1)) >= zxid(2);
            case LacksWrite:
                return m_lab.world().host(actor(1).server()).server.applied() < zxid(3) && hasChanged(zxid(3), text(2));
            case IsContainer:
                return anyZnode(text(1),
                                [this](const Znode& z) { return z.isContainer() && z.numChildren == number(2); });
            case IsPersistent: return anyZnode(text(1), [](const Znode& z) { return !z.ephemeralOwner; });
            case BelongsTo:
                return anyZnode(text(1), [this](const Znode& z) { return z.ephemeralOwner == client(2).lastSession; });
            case BelongsToOldSession:
                return anyZnode(text(1), [this](const Znode& z) {
                    return z.ephemeralOwner != client(2).lastSession && hasHad(actor(2), z.ephemeralOwner);
                });
            case DeletedBy: return hasChanged(zxid(2), text(1)) && !isCreate(bodyOf(must(txnOf(zxid(2)))).op());
            case NeverCreated:
                return !find(K::Committed, {}, [this](const Event& e) {
                    const Txn* txn = txnOf(fields::Write{e}.zxid());
                    return txn && isCreate(bodyOf(*txn).op()) && bodyOf(*txn).path() == text(1);
                });
            case CreateFailed:
                return is(K::ClientReply, actor(1)) && isCreate(fields::Call{*m_event}.op()) &&
                       fields::Call{*m_event}.error() == get<ErrorCode>(2);
            case DeletedSince:
            case ChangedSince: return hasChanged(zxid(2), text(1));
            default: return {};
        }
    }

    /// The reasons for errors, and for numbers that surprise people.
    std::optional<bool> ofSurprises() const {
        const auto creates = [](const std::string& path) {
            return [path](const TxnBody& body) { return isCreate(body.op()) && body.path() == path; };
        };
        const EnsembleConfig& config = m_lab.world().config();
        switch (m_clause.id) {
            case CreatedEarlier: {
                const Txn* txn = txnOf(zxid(3));
                return txn && hasHad(actor(1), txn->session) && creates(text(2))(bodyOf(*txn));
            }
            case CountsChildren: return anyZnode(text(1), [this](const Znode& z) { return z.cversion > number(2); });
            case ContainerUnused:
                return anyZnode(text(1), [](const Znode& z) { return z.isContainer() && z.pzxid == z.czxid; });
            case HasTtl:
                return anyZnode(text(1), [this](const Znode& z) { return msec(z.ttlMs()) == get<SimTime>(2); });
            case WatchWasNotSet: return isRule(RuleId::ClientKeepsNoWatch, actor(1));
            case EventIsQueued:
                return !m_lab.world().clients().at(actor(1).client().value - 1)->client.events().waiting().empty();
            case CallbackIsRunning: return is(K::CallbackStarted, actor(1)) || is(K::ReplyCallbackStarted, actor(1));
            case FrozenUnaware: return client().frozen && client().alive && !client().expired;
            case TimeoutRaised: return get<SimTime>(2) < get<SimTime>(3) && get<SimTime>(3) == config.minSession();
            case TimeoutCut: return get<SimTime>(2) > get<SimTime>(3) && get<SimTime>(3) == config.maxSession();
            case RefusedAhead: return isRule(RuleId::ClientAheadRefused, actor(2)) && zxid(3) > zxid(4);
            case WatchLost:
                return find(K::WatchSet, {}, [this](const Event& e) {
                    const SessionId session = fields::Session{e}.session();
                    return e.peer == actor(1) && m_trace.text(e.text) == text(2) &&
                           (session != client().session || find(K::SessionClosed, {}, ofSession(session)));
                });
            case OutlivedOwner:
                return find(K::ClientRequest, actor(2), [this](const Event& e) {
                    return isCreate(fields::Call{e}.op()) && m_trace.text(e.text) == text(1);
                });
            case Overtook: return is(K::ProposalMade) && hasHad(actor(1), fields::Proposal{{*m_event}}.session());
            case NobodyCouldExpire:
                return find(K::LeaderEstablished, {},
                            [this](const Event& e) { return e.time + sec(1) >= get<SimTime>(1); });
            case UsedOldSession:
                return find(K::RecipeCreated, actor(1),
                            [this](const Event& e) { return fields::Session{e}.session() != client().lastSession; });
            default: return {};
        }
    }

    std::optional<bool> ofWatches() const {
        using enum ClientWatchKind;
        const auto firedAt = [this](Zxid z) {
            return is(K::WatchFired) && m_event->peer == actor(1) &&
                   find(K::TxnApplied, m_event->actor,
                        [&](const Event& e) { return e.time == m_event->time && about(z)(e); }) &&
                   hasChanged(z, m_trace.text(m_event->text));
        };
        switch (m_clause.id) {
            case WatchFiredBelow:
            case WatchFiredAt: return firedAt(zxid(3)) && m_trace.text(m_event->text) == text(2);
            case WatchSpent: return firedAt(zxid(2)) && m_event->rule == RuleId::WatchTriggered;
            case WatchIsSpent:
                return (!hasWatch({Data, Exist}) || !hasWatch({Child})) &&
                       find(K::WatchFired, {},
                            [this](const Event& e) { return e.peer == actor(1) && m_trace.text(e.text) == text(2); });
            case NotSetAgain: return hasChanged(zxid(3), text(2)) && (!hasWatch({Data, Exist}) || !hasWatch({Child}));
            case NoWatch: return client().watchCount == 0;
            case WatchesDataOnly: return hasWatch({Data, Exist});
            case WatchesChildrenOnly: return hasWatch({Child});
            case WatchStillSet:
                return std::ranges::any_of(server(1).watches, [this](const WatchView& w) {
                    return w.path == text(3) && std::ranges::count(w.sessions, client(2).session) > 0;
                });
            case NotificationInFlight:
                return is(K::WatchFired, actor(2)) && !find(K::ClientWatchEvent, actor(1), [this](const Event& e) {
                           return e.id > m_event->id && e.text == m_event->text;
                       });
            case WatchNeedsConnection: return client().watchCount > 0;
            default: return {};
        }
    }

    std::optional<bool> ofConnections() const {
        const auto isOfServer = [this] { return m_event->peer == actor(2); };
        const auto hasEnded = [&] {
            return (is(K::ClientDisconnected, actor(1)) || is(K::ClientRefused, actor(1))) && isOfServer();
        };
        const auto isTrying = [this] { return client().alive && !client().connected; };
        switch (m_clause.id) {
            case NeverConnected: return !find(K::ClientConnecting, actor(1));
            case OnlyOnList:
            case PickedFromList: return is(K::ClientConnecting, actor(1)) && isOfServer();
            case ToldToConnect:
                return is(K::Command) && std::get<ConnectClient>(must(m_trace.command(*m_event))).server == actor(2);
            case ServesReadOnly:
                return client().state == ClientState::ReadOnly && client().server == actor(2) && !server(2).serving;
            case ResumedSession:
            case TookSessionAlong:
                return is(K::ClientConnected, actor(1)) && isOfServer() &&
                       find(
                           K::ClientConnected, actor(1),
                           [this](const Event& e) { return fields::Session{e}.session() == client().session; },
                           m_event->id);
            case ClientGaveUp:
            case SilentBehindRequest: return isRule(RuleId::ClientHeardNothing, actor(1)) && isOfServer();
            case ConnectionEnded: return is(K::ClientDisconnected, actor(1)) && isOfServer();
            case ClosedItsClients:
                return hasEnded() && find(K::StateChanged, actor(2), [](const Event& e) {
                           return fields::State{e}.state() == ServerState::Looking;
                       });
            case TriesAgain:
            case TriesNext: return client().nextServer == actor(2) && client().retryAt - m_view.now == get<SimTime>(3);
            case AwaitsConnection: return isTrying() && client().server == actor(2);
            case NobodyServes: return count([](const ServerView& s) { return isUp(s) && s.serving; }) == 0;
            case NoServer:
                return isTrying() && count([this](const ServerView& s) {
                                         return isUp(s) && s.serving && !isCut(s.id, actor(1));
                                     }) == 0;
            case ServerCutOff: return isCut(actor(1), actor(2));
            case ServerFrozen: return server(2).life == ServerLife::Frozen;
            case SessionLacksAcks: return isTrying() && number(2) < number(3);
            case SessionNeedsLeader: return isTrying() && (isCut(actor(2), actor(3)) || !isUp(server(3)));
            default: return {};
        }
    }

    std::optional<bool> ofSessions() const {
        const auto isOwn = [this] { return hasHad(actor(1), fields::Session{*m_event}.session()); };
        switch (m_clause.id) {
            case NeedsFullTimeout:
                return m_lab.world().clients().at(actor(1).client().value - 1)->client.negotiated() == get<SimTime>(2);
            case KeepsPinging: return client().alive && !client().frozen && isSessionLive(client());
            case LeaderCannotTell: return workingLeaders() > 0 && isSessionLive(client());
            case TimeoutRestarted: return is(K::LeaderEstablished, actor(1)) && isWorkingLeader(server(1));
            case CannotExpire: return client().lastSession && (workingLeaders() == 0 || hasConnectionThatEnds());
            case OldNotHeard:
            case DecidedToExpire:
            case NotHeard: return is(K::SessionExpired, actor(2)) && isOwn();
            case ExpiryNotCommitted:
                return isSessionLive(client()) &&
                       !m_lab.world().host(actor(2).server()).server.canExpire(client().lastSession);
            case ExpiryIsOpen:
                return find(K::SessionExpired, {}, ofSession(client().lastSession)) &&
                       !find(K::SessionClosed, {},
                             [this](const Event& e) { return fields::Session{e}.session() == client().lastSession; });
            case DoesNotKnow: return client().alive && !client().expired;
            case ClosedItself:
                return find(K::ClientRequest, actor(1),
                            [](const Event& e) { return fields::Call{e}.op() == OpCode::CloseSession; }) != nullptr;
            default: return {};
        }
    }
    /// The view counts a follower that does not know yet that its leader has closed their connection.
    bool hasConnectionThatEnds() const {
        return std::ranges::any_of(
            m_view.packets, [](const PacketView& p) { return p.type == MessageType::Disconnect && p.to.isServer(); });
    }

    std::optional<bool> ofRequests() const {
        const fields::Call call{m_event ? *m_event : m_trace.at(m_trace.firstKept())};
        const auto isSame = [&](const Event& e) { return fields::Call{e}.xid() == call.xid() && e.id > m_event->id; };
        const auto failsWith = [&](ErrorCode error) { return is(K::ClientReply, actor(1)) && call.error() == error; };
        switch (m_clause.id) {
            case IsRequest:
            case IsReply:
                return is(K::ClientRequest, actor(1)) && opName(call.op()) == text(2) &&
                       m_trace.text(m_event->text) == text(3);
            case RequestInFlight:
                return is(K::ClientRequest, actor(1)) && !find(K::RequestReceived, actor(2), [&](const Event& e) {
                           return isSame(e) && e.peer == actor(1);
                       });
            case ReplyInFlight: return is(K::ReplySent, actor(2)) && !find(K::ClientReply, actor(1), isSame);
            case AwaitsLeader: return is(K::RequestForwarded, actor(1)) && m_event->peer == actor(2);
            case StillWorking:
                return is(K::RequestReceived, actor(1)) && !find(K::ReplySent, actor(1), [&](const Event& e) {
                           return isSame(e) && e.peer == m_event->peer;
                       });
            case NeverSent:
                return failsWith(get<ErrorCode>(2)) && !find(K::RequestReceived, {}, [&](const Event& e) {
                           return fields::Call{e}.xid() == call.xid() && fields::Call{e}.session() == call.session() &&
                                  e.peer == actor(1) && fields::Call{e}.op() == call.op() && e.id < m_event->id;
                       });
            case NoParent:
            case NoZnode:
            case ZnodeExists:
            case HasChildren:
            case EphemeralParent:
            case OtherVersion: return failsWith(get<ErrorCode>(4)) && m_event->peer == actor(3);
            case Rejected: return failsWith(get<ErrorCode>(3));
            case RepliedAfterApply: return is(K::ReplySent, actor(1)) && wasAppliedBy(actor(1), zxid(2), m_event->id);
            case ReadLocally: return is(K::ReplySent, actor(1)) && call.zxid() == zxid(2);
            case ReadLackedWrite:
                return is(K::ReplySent, actor(1)) && call.zxid() < zxid(2) &&
                       hasChanged(zxid(2), m_trace.text(m_event->text)) &&
                       !find(
                           K::Committed, {},
                           [this](const Event& e) { return about(zxid(2))(e) && e.id > m_event->id; });
            case CommitCameLater: return isCommitted(zxid(2));
            case SyncedAtLeader:
                return is(K::ReplySent, actor(2)) && call.op() == OpCode::Sync && m_event->peer == actor(1) &&
                       fields::State{must(find(K::StateChanged, actor(2), {}, m_event->id))}.state() ==
                           ServerState::Leading;
            case Synced: return is(K::ReplySent, actor(2)) && call.op() == OpCode::Sync;
            default: return {};
        }
    }
};

}  // namespace zab::tests
