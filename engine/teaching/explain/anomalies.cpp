// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/teaching/explain/anomalies.h"

#include "engine/core/base/phrases.h"
#include "engine/simulator/verdicts/replies.h"
#include "engine/teaching/explain/questions.h"

namespace zab::why {
namespace {

using Found = std::optional<AnomalyFound>;

Subject subjectOfEvent(const Event& e) { return {.kind = Subject::Kind::Event, .event = e.id}; }

/// A ClientReply that tells how a znode is, or that it is missing.
bool isReadResult(const Event& e) {
    const fields::Call call{e};
    return readsZnode(call.op()) && (call.error() == ErrorCode::Ok || call.error() == ErrorCode::NoNode);
}

/// The same read of the same session before this one.
const Event* previousRead(const Explainer& q, const Event& reply) {
    return q.last(K::ClientReply, reply.actor, &reply, [&](const Event& e) {
        return isReadResult(e) && e.text == reply.text && fields::Call{e}.op() == fields::Call{reply}.op() &&
               fields::Call{e}.session() == fields::Call{reply}.session();
    });
}

/// The newest write in (after, upTo] that changes what this read returns.
TxnRef changeOfRead(const Explainer& q, const Event& reply, Zxid after, Zxid upTo) {
    return lastCommitted(q, after, upTo, changing(q.textOf(reply), isGetChildren(fields::Call{reply}.op())));
}

Found anomalyOfRead(const Explainer& q, Anomaly anomaly, const Event& reply) {
    if (!isReadResult(reply)) return {};
    if (anomaly == Anomaly::StaleRead) {
        const Event* sent = sendingOf(q.trace, reply);
        if (!sent || freshnessOf(*sent, q.trace, q.world, q.lab.checker()).missed == Zxid()) return {};
        return AnomalyFound{reply.id, {subjectOfEvent(reply)}};
    }
    const Event* before = previousRead(q, reply);
    if (!before) return {};
    const Zxid then = fields::Call{*before}.zxid(), now = fields::Call{reply}.zxid();
    if (anomaly == Anomaly::BackwardRead) {
        const TxnRef undone = changeOfRead(q, reply, now, then);
        if (!undone) return {};
        return AnomalyFound{reply.id,
                            {subjectOfEvent(reply)},
                            say::readWentBack(reply.actor, q.textOf(reply), undone->zxid, before->peer, reply.peer)};
    }
    const Event* notified = q.trace.newest({{K::ClientWatchEvent}, reply.actor, reply.id, before->id},
                                           [&](const Event& e) { return e.text == reply.text; });
    const TxnRef seen = notified ? changeOfRead(q, reply, then, now) : nullptr;
    const TxnRef missed = seen ? changeOfRead(q, reply, then, Zxid{seen->zxid.value - 1}) : nullptr;
    if (!missed || missed->session == fields::Call{reply}.session()) return {};  // it knows what it wrote
    return AnomalyFound{reply.id,
                        {subjectOfEvent(*notified)},
                        say::skippedWrite(reply.actor, q.textOf(reply), then, now, missed->zxid)};
}

/// The reply that the write's client has got, or else its request. nullptr if no client has asked for it.
const Event* callOf(const Explainer& q, const Write& w) {
    const fields::Proposal proposal{{*w.proposed}};
    const ClientId client = q.ownerOf(proposal.session());
    if (!client || proposal.xid() == 0) return nullptr;
    return q.trace.newest({{K::ClientRequest, K::ClientReply}, client}, [&](const Event& e) {
        const fields::Call call{e};
        return call.xid() == proposal.xid() && (call.session() == proposal.session() || !call.session());
    });
}

Found anomalyOfWrite(const Explainer& q, Anomaly anomaly, const Write& w, const Event& at) {
    const bool hasFate = anomaly == Anomaly::UnacknowledgedWrite ? w.isCommitted : w.isLost();
    const Event* call = hasFate && w.proposed ? callOf(q, w) : nullptr;
    if (!call || (w.txn && bodyOf(*w.txn).error() != ErrorCode::Ok)) return {};
    const Subject write{.kind = Subject::Kind::Write, .zxid = w.zxid};
    if (anomaly == Anomaly::LostWrite) {
        const ServerId logged = firstOf(w.disksBefore(q, q.trace.size()));
        return logged ? Found({at.id, {write}, say::loggedWriteIsLost(w.zxid, logged)}) : Found();
    }
    if (call->kind != K::ClientReply) return {};
    const bool isOk = fields::Call{*call}.error() == ErrorCode::Ok;
    if (anomaly == Anomaly::UnacknowledgedWrite)
        return !isOk && w.txn ? Found({at.id, {subjectOfEvent(*call), write}}) : Found();
    return isOk ? Found({at.id,
                         {write},
                         say::acknowledgedWriteIsLost(call->actor, w.zxid, w.disksBefore(q, call->id).count())})
                : Found();
}

/// Looks at the writes whose fate the event may have settled. A new leader settles all that it inherits or lacks.
Found anomalyOfWrites(const Explainer& q, Anomaly anomaly, const Event& e) {
    if (e.kind == K::ClientReply) return anomalyOfWrite(q, anomaly, writeBehind(q, e), e);
    if (e.kind != K::LeaderEstablished) return anomalyOfWrite(q, anomaly, Write(q, e), e);
    Found found;
    q.trace.newest({{K::ProposalMade}, {}, e.id}, [&](const Event& proposed) {
        const Write write(q, proposed);
        if (write.committed && write.isCommitted) return true;  // so are all older ones
        if (write.successor && write.successor->id == e.id) found = anomalyOfWrite(q, anomaly, write, e);
        return found.has_value();
    });
    return found;
}

bool isAnomalyOfRead(Anomaly anomaly) {
    return anomaly == Anomaly::StaleRead || anomaly == Anomaly::BackwardRead || anomaly == Anomaly::MissedValue;
}

}  // namespace
}  // namespace zab::why

namespace zab {

std::optional<AnomalyFound> findAnomaly(const Lab& lab, Anomaly anomaly, EventId since) {
    using K = EventKind;
    const bool isOfRead = why::isAnomalyOfRead(anomaly);
    const std::vector<K> kinds = isOfRead
                                     ? std::vector{K::ClientReply}
                                     : std::vector{K::ClientReply, K::Committed, K::FsyncDone, K::LeaderEstablished};
    std::optional<AnomalyFound> found;
    lab.trace().newest({kinds, {}, lab.trace().size(), since}, [&](const Event& e) {
        const why::Explainer q(lab);
        found = isOfRead ? why::anomalyOfRead(q, anomaly, e) : why::anomalyOfWrites(q, anomaly, e);
        return found.has_value();
    });
    return found;
}

}  // namespace zab
