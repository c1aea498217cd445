// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the clauses that say whether something was deleted, was lost or has survived.
#pragma once

#include "engine/zookeeper/ops/multi.h"
#include "engine/zookeeper/ops/sessions.h"
#include "tests/engine/teaching/explain/run_facts.h"

namespace zab::tests {

class LossCheck : RunFacts {
public:
    LossCheck(const Lab& lab, const ClusterView& view, const Clause& clause) : RunFacts(lab, view, clause) {}

    /// Returns nothing for a clause of another kind.
    std::optional<bool> isTrue() const {
        switch (m_clause.id) {
            case ZnodeDeleted: return isMissing() && deletion();
            case ZnodeLost: return isMissing() && !deletion() && wasSeen();
            case ZnodeIsBack: return wasUndone(OpCode::Delete, &Znode::czxid);
            case ValueWentBack:
                return wasUndone(OpCode::SetData, &Znode::mzxid) && anyLeader([this](const ServerView& s) {
                           return s.tree.find(text(1)) && s.tree.find(text(1))->data == text(2);
                       });
            case LostCommitted: return !m_lab.checker().violations().empty() && wasLeftOut();
            case OldSessionLost:
            case SessionLost: return hasLostSession({});
            case LeaderLacksSession: return hasLostSession(actor(2));
            case SessionSurvived: return hasSessionSurvived();
            default: return {};
        }
    }

    std::optional<bool> isTailTrue(const Clause& tail) const {
        switch (tail.id) {
            case BecauseCleanedUp: return bodyOf(must(deletion())).op() == OpCode::DeleteContainer;
            case BecauseEphemeral: return bodyOf(must(deletion())).op() == OpCode::CloseSession;
            case BecauseDiskForgot: return hasDiskFailed();
            default: return {};
        }
    }

private:
    using enum ClauseId;
    enum class Effect : std::uint8_t { None, Creates, Deletes };

    bool anyLeader(const IsServer& is) const {
        return count([&](const ServerView& s) { return isWorkingLeader(s) && is(s); }) > 0;
    }
    bool isMissing() const {
        return anyLeader([this](const ServerView& s) { return !s.tree.find(text(1)); });
    }
    Effect effectOf(const TxnBody& body) const {
        if (body.error() != ErrorCode::Ok) return Effect::None;
        if (const auto* close = body.as<ops::CloseSessionTxn>())
            return std::ranges::count(close->paths, text(1)) > 0 ? Effect::Deletes : Effect::None;
        if (const auto* multi = body.as<ops::MultiTxn>()) {
            Effect last = Effect::None;
            for (const TxnBody& part : multi->parts)
                if (effectOf(part) != Effect::None) last = effectOf(part);
            return last;
        }
        if (body.path() != text(1)) return Effect::None;
        if (isCreate(body.op())) return Effect::Creates;
        return body.op() == OpCode::Delete || body.op() == OpCode::DeleteContainer ? Effect::Deletes : Effect::None;
    }
    /// Returns the committed transaction that has deleted the znode since it was last created, or nullptr.
    const Txn* deletion() const {
        const Event* last = find(K::ProposalMade, {}, [this](const Event& e) {
            const Txn* txn = txnOf(e);
            return txn && effectOf(bodyOf(*txn)) != Effect::None && isCommitted(e);
        });
        return last && effectOf(bodyOf(must(txnOf(*last)))) == Effect::Deletes ? txnOf(*last) : nullptr;
    }
    /// The logs may be gone, so the requests must show that the znode existed. They lack a sequential znode's number.
    bool wasSeen() const {
        return find(K::ClientRequest, {}, [this](const Event& e) {
            const std::string& path = m_trace.text(e.text);
            return !path.empty() && text(1).starts_with(path);
        });
    }
    /// Whether a request of that kind succeeded after the write that the leader's znode goes back to.
    bool wasUndone(OpCode op, Zxid Znode::* stamp) const {
        return anyLeader([&](const ServerView& s) {
            const Znode* znode = s.tree.find(text(1));
            return znode && find(K::ReplySent, {}, [&](const Event& e) {
                       const fields::Call call{e};
                       return call.op() == op && call.error() == ErrorCode::Ok && m_trace.text(e.text) == text(1) &&
                              call.zxid() > znode->*stamp;
                   });
        });
    }
    bool wasLeftOut() const {
        return find(K::LeaderEstablished, {}, [this](const Event& term) {
            const Zxid last = fields::Established{term}.lastZxid();
            const bool lacksIt = last < zxid(1) || !find(K::LogAppended, term.actor, about(zxid(1)), term.id);
            const auto adopts = [this](const Event& e) { return fields::Established{e}.lastZxid() == zxid(1); };
            return lacksIt &&
                   (find(K::Committed, {}, about(zxid(1))) || find(K::LeaderEstablished, {}, adopts, term.id));
        });
    }
    bool hasLostSession(ActorId leader) const {
        return find(K::ClientConnected, actor(1), [&](const Event& connected) {
            const SessionId session = fields::Session{connected}.session();
            if (m_clause.id == OldSessionLost && session == client().lastSession) return false;
            return anyLeader([&](const ServerView& s) {
                return (leader == ActorId() || leader == s.id) && !s.tree.sessionTimeout(session) &&
                       !find(K::SessionClosed, s.id, ofSession(session));
            });
        });
    }
    bool hasSessionSurvived() const {
        const SessionId session = client().session;
        return client().connected && anyLeader([&](const ServerView& s) {
                   const EventId term = must(find(K::LeaderEstablished, s.id)).id;
                   return s.tree.sessionTimeout(session) && find(K::SessionOpened, {}, ofSession(session), term) &&
                          must(find(K::ClientConnected, actor(1))).id > term;
               });
    }
};

}  // namespace zab::tests
