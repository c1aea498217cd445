// SPDX-License-Identifier: GPL-3.0-or-later
// Where a request is held up, and why its reply was what it was.
#include "engine/simulator/world/command_traits.h"
#include "engine/teaching/explain/questions.h"

#include <algorithm>

namespace zab::why {
namespace {

/// The write that a leader has made of the request; not valid if there is none.
Write writeOf(const Explainer& q, const Event* request, SessionId session) {
    const auto isIt = [&](const Event& e) {
        return fields::Proposal{{e}}.session() == session &&
               fields::Proposal{{e}}.xid() == fields::Call{*request}.xid();
    };
    const Event* proposed =
        request ? q.trace.newest({{K::ProposalMade}, {}, q.trace.size(), request->id}, isIt) : nullptr;
    return proposed ? Write(q, *proposed) : Write();
}

/// The newest thing of that kind that the server has done with the request.
const Event* stepOf(const Explainer& q, EventKind kind, ServerId s, const Event& request, SessionId session) {
    return q.trace.newest({{kind}, s, q.trace.size(), request.id}, [&](const Event& e) {
        return fields::Call{e}.xid() == fields::Call{request}.xid() && fields::Call{e}.session() == session;
    });
}

Facts whereRequestIs(const Explainer& q, ClientId c, const Event* request, const Write& write) {
    const ServerId s = q.client(c).server(), leader = q.replica(s).leader();
    const auto lastStep = [&](EventKind kind) { return stepOf(q, kind, s, *request, q.client(c).session()); };
    const Facts toServer = q.apart(c, only(s));
    if (const Event* sent = lastStep(K::ReplySent)) return fact(sent, ReplyInFlight, c, s) + toServer + q.timeoutOf(c);
    const Event* received = lastStep(K::RequestReceived);
    if (!received) return fact(request, RequestInFlight, c, s) + toServer + q.timeoutOf(c);
    if (!toServer.empty()) return toServer + q.timeoutOf(c);
    if (!q.serving.has(s) && !q.server(s).isReadOnly())
        return whyRoleEnded(q, lastLooking(q, s)).first(2) + fact(HasNotNoticed, c);
    if (write && !write.isCommitted) return write.fate(q);
    if (write && q.server(s).applied() < write.zxid) return whyBehind(q, s, write.zxid);
    if (const std::optional<Clause> obstacle = obstacleOf(q, c); obstacle && obstacle->id == BehindWrite)
        return Facts(nullptr, *obstacle) + Write(q, std::get<Zxid>(obstacle->values.back()), leader).fate(q);
    if (const Event* forwarded = lastStep(K::RequestForwarded); forwarded && leader)
        return fact(forwarded, AwaitsLeader, s, leader) + q.apart(s, only(leader)) + q.timeoutOf(c);
    return fact(received, StillWorking, s);
}

/// Nothing unless a fault has held the write up.
Answers aboutDelay(const Explainer& q, const Event* request, const Event& reply, const Write& write) {
    if (!request || !write.proposed || reply.time - request->time < sec(1)) return {};
    const ServerId s = reply.peer.server(), leader = write.proposed->actor.server();
    Facts cause =
        q.faultsBefore(reply, reply.actor, only(s), request) + q.faultsBefore(reply, s, only(leader), request);
    if (cause.empty()) cause = faultsOfQuorum(q, leader, reply);
    if (cause.empty()) return {};
    const Event* repair = q.trace.newest({{K::Command}, {}, reply.id, request->id}, [&q](const Event& e) {
        return q.trace.command(e) && traitsOf(*q.trace.command(e), q.lab.scenario()).role == CommandRole::Repair;
    });
    const std::string op(opName(fields::Call{reply}.op()));
    return q.answer(clauseOf(WhyLate, reply.actor, op, reply.time - request->time),
                    cause.first() + (repair ? fact(repair, Acted) : Facts()) + write.fate(q).first());
}

/// `sent` is the ReplySent of a sync.
Facts howSyncEnded(const Explainer& q, const Event& sent) {
    const ClientId c = sent.peer.client();
    const ServerId s = sent.actor.server();
    const fields::Call call{sent};
    const Event* request = requestOf(q, c, call.xid(), &sent);
    if (const Event* forwarded = request ? stepOf(q, K::RequestForwarded, s, *request, call.session()) : nullptr)
        return fact(&sent, Synced, c, s, forwarded->peer);
    const bool hasSameRole = q.last(K::StateChanged, s, &sent) == q.last(K::StateChanged, s);
    return q.leading(s) && hasSameRole ? fact(&sent, SyncedAtLeader, c, s) : fact(&sent, ReadLocally, s, call.zxid());
}

Facts howItSucceeded(const Explainer& q, const Event& sent, const Write& write) {
    if (write) return write.origin(q) + write.fate(q).first() + fact(&sent, RepliedAfterApply, sent.actor, write.zxid);
    const fields::Call call{sent};
    return call.op() == OpCode::Sync ? howSyncEnded(q, sent) : fact(&sent, ReadLocally, sent.actor, call.zxid());
}

/// Names the session's own request that the read waited for, and a sync that came just before it.
Facts whatPrecededRead(const Explainer& q, const Event& sent) {
    const ReadWait wait = waitOfRead(sent, q.trace);
    Facts facts;
    if (wait.behind)
        facts = fact(&sent, ReadWaited, sent.peer, std::string(opName(fields::Call{*wait.behind}.op())), wait.length);
    const auto isOwn = [&sent](const Event& e) { return fields::Call{e}.session() == fields::Call{sent}.session(); };
    const Event* previous = wait.behind ? wait.behind : q.last(K::ReplySent, sent.actor, &sent, isOwn);
    if (previous && fields::Call{*previous}.op() == OpCode::Sync && fields::Call{*previous}.error() == ErrorCode::Ok)
        facts += howSyncEnded(q, *previous);
    return facts.attached();
}

Answers aboutRead(const Explainer& q, const Event& reply, const Event& sent) {
    const ClientId c = reply.actor.client();
    const ServerId s = sent.actor.server();
    const fields::Call call{reply};
    const std::string& path = q.textOf(reply);
    const bool isOfChildren = isGetChildren(call.op());
    const auto goalOf = [&](Zxid zxid) {
        return Goal{Goal::Kind::ReadNew, c, zxid, path, static_cast<std::int64_t>(call.op())};
    };
    if (const Zxid missed = freshnessOf(sent, q.trace, q.world, q.lab.checker()).missed; missed != Zxid()) {
        const Write write(q, missed);
        const Event* decision = write.committed ? write.committed : write.successor;
        Facts cause = decision ? q.faultsBefore(sent, s, only(decision->actor.server()), write.proposed) : Facts();
        if (cause.empty()) cause = fact(decision, CommitCameLater, s, write.zxid);
        return q.answer(
            clauseOf(WhyOldRead, c, path),
            whatPrecededRead(q, sent) + fact(&sent, ReadLackedWrite, s, write.zxid) + cause + write.origin(q),
            goalOf(write.zxid));
    }
    const auto isChange = changing(path, isOfChildren && call.error() == ErrorCode::Ok);
    Facts facts =
        call.error() == ErrorCode::Ok ? Facts() : Facts(&reply, rejectionOf(c, call.op(), path, s, call.error()));
    facts += whatPrecededRead(q, sent) + fact(&sent, ReadLocally, s, call.zxid());
    const Event* heard = q.trace.newest({{K::ClientReply, K::ClientWatchEvent}, c, reply.id});
    if (heard && heard->kind == K::ClientWatchEvent && !q.textOf(*heard).empty() && !isOfRecipe(q.client(c), path))
        facts += fact(heard, NotifiedFirst, c, q.textOf(*heard)).attached();
    const TxnRef later = lastCommitted(q, call.zxid(), Zxid{INT64_MAX}, isChange);
    if (const TxnRef source = lastCommitted(q, {}, call.zxid(), isChange);
        source && !Write(q, source).isReplacedOn(q, s) && (!later || call.error() == ErrorCode::Ok))
        facts += call.error() == ErrorCode::NoNode ? whyDeleted(q, source, path).last(1) : Write(q, source).origin(q);
    if (later)
        facts +=
            fact(Write(q, later).committed, deletes(*later, path) ? DeletedSince : ChangedSince, path, later->zxid);
    return q.answer(clauseOf(WhyRead, c, path), facts, later ? goalOf(later->zxid) : Goal());
}

}  // namespace

const Event* requestOf(const Explainer& q, ActorId c, std::int64_t xid, const Event* before) {
    return q.last(K::ClientRequest, c, before, [xid](const Event& e) { return fields::Call{e}.xid() == xid; });
}

Facts whyUnanswered(const Explainer& q, const Event& reply) {
    const ClientId c = reply.actor.client();
    const fields::Call call{reply};
    const Event* request = requestOf(q, c, call.xid(), &reply);
    if (call.error() == ErrorCode::SessionExpired) {
        const SessionId session = call.session() ? call.session() : q.client(c).lastSession();
        if (Facts ended = whySessionEnded(q, c, session); !ended.empty()) return ended;
        if (const Event* gaveUp = q.lastBy(RuleId::CuratorEndsSession, c, &reply)) return decided(gaveUp);
    }
    // The attempts that have failed since it lost its connection are no further cause.
    const Event* lost = nullptr;
    q.trace.newest({{K::ClientDisconnected, K::ClientRefused, K::ClientConnected}, c, reply.id},
                   [&lost](const Event& e) {
                       if (e.kind != K::ClientConnected) lost = &e;
                       return e.kind == K::ClientConnected;
                   });
    Facts cause = lost ? whyDisconnected(q, *lost) : Facts();
    const auto isRequest = [&](const Event& e) {
        return e.message == MessageType::ClientRequest && fields::Packet{e}.xid() == call.xid();
    };
    if (request && !q.trace.newest({{K::PacketSent}, c, reply.id, request->id}, isRequest))
        return cause.first(2) + fact(&reply, NeverSent, c, call.error());
    if (!isWrite(call.op())) return cause;
    const Write write = writeOf(q, request, call.session());
    const bool hasEffect = write.isCommitted && write.txn && bodyOf(*write.txn).error() == ErrorCode::Ok;
    if (hasEffect)
        return cause.first(2) +
               fact(write.committed ? write.committed : write.successor, CommittedUntold, write.zxid, c);
    if (write.isLost()) return cause.first(2) + fact(write.successor, Lost, write.zxid, write.successor->actor);
    Facts fate;
    const bool isInFlight = q.expects([&](const PendingInput& in) {
        return in.kind == InputKind::Packet && in.from == c && messageType(in.message) == MessageType::ClientRequest &&
               q.linked(c, in.to);
    });
    const bool wasProposed = write.zxid != Zxid();
    if (request && !wasProposed && !isInFlight) {
        const bool hasArrived = q.trace.newest({{K::PacketDelivered}, {}, INT64_MAX, request->id},
                                               [&](const Event& e) { return e.peer == c && isRequest(e); });
        fate = fact(request, hasArrived ? NeverProposed : NeverArrived, c).attached();
    }
    return cause.first(2) + fate + fact(OutcomeUnknown, call.error());
}

Write writeBehind(const Explainer& q, const Event& e) {
    const ClientId c = e.actor.client();
    const fields::Call call{e};
    const Event* request = e.kind == K::ClientRequest ? &e : requestOf(q, c, call.xid(), &e);
    return isWrite(call.op()) ? writeOf(q, request, call.session() ? call.session() : q.client(c).session()) : Write();
}

Answers aboutOpenRequest(const Explainer& q, ClientId c) {
    const Client& client = q.client(c);
    if (client.outstanding() == 0 || client.state() == Client::State::Dead) return {};
    const bool isSent = !client.pending().empty();
    const std::int32_t xid = (isSent ? client.pending() : client.outgoing()).front().body->xid;
    const Event* request = requestOf(q, c, xid, nullptr);
    if (!request) return {};  // the library's own, such as setWatches
    const Clause question = clauseOf(WhyWaiting, c);
    const Goal reply{Goal::Kind::Reply, c, {}, {}, xid};
    if (q.isFrozen(c)) return q.answer(question, troubleOf(q, c), reply);
    if (client.state() != Client::State::Connected)
        return q.answer(question, whyNotConnected(q, c).first(2) + (isSent ? Facts() : fact(request, RequestQueued, c)),
                        reply);
    const Write write = writeOf(q, request, client.session());
    const bool isOpen = write && !write.isCommitted && !write.isLost();
    return q.answer(question, whereRequestIs(q, c, request, write),
                    isOpen ? Goal{Goal::Kind::Commit, c, write.zxid} : reply) +
           aboutWrite(q, write);
}

Answers aboutReply(const Explainer& q, const Event* reply) {
    if (!reply) return {};
    const ClientId c = reply->actor.client();
    const fields::Call call{*reply};
    const Clause failed = clauseOf(WhyError, c, call.error()),
                 succeeded = clauseOf(WhySucceeded, c, std::string(opName(call.op())));
    const Event* request = requestOf(q, c, call.xid(), reply);
    const Write write = writeBehind(q, *reply);
    const Event* sent = sendingOf(q.trace, *reply);
    if (const Facts injected = injectedError(q, *reply, request); !injected.empty()) return q.answer(failed, injected);
    if (call.error() == ErrorCode::ConnectionLoss || (call.error() == ErrorCode::SessionExpired && !sent))
        return q.answer(failed, whyUnanswered(q, *reply)) + aboutWrite(q, write);
    if (sent && readsZnode(call.op()) && (call.error() == ErrorCode::Ok || call.error() == ErrorCode::NoNode))
        return aboutRead(q, *reply, *sent);
    if (call.error() != ErrorCode::Ok) {
        Answers answers = q.answer(failed, whyFailed(q, *reply, request));
        if (write.proposed) answers.front().facts.push_back({clauseOf(CheckedByLeader), write.proposed->id});
        return answers;
    }
    if (!sent) return q.answer(succeeded, {});
    Answers answers = aboutDelay(q, request, *reply, write) + q.answer(succeeded, howItSucceeded(q, *sent, write));
    const auto isOfSameKind = [&call](const Client::Call& open) { return open.body->request.op() == call.op(); };
    for (Answer& answer : answers)
        answer.isHidden = std::ranges::any_of(q.client(c).pending(), isOfSameKind) ||
                          std::ranges::any_of(q.client(c).outgoing(), isOfSameKind);
    return answers;
}

}  // namespace zab::why
