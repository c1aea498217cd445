// SPDX-License-Identifier: GPL-3.0-or-later
// A promise may be named only if the run has put it to the test, and has not disproved it.
#pragma once

#include "engine/zookeeper/ops/create.h"
#include "tests/engine/teaching/explain/run_facts.h"

namespace zab::tests {

class PromiseCheck : RunFacts {
public:
    PromiseCheck(const Lab& lab, const ClusterView& view, const Clause& clause) : RunFacts(lab, view, clause) {}

    bool isTrue() const {
        if (m_view.variants.broken != Variants().broken || m_view.variants.defects != Variants().defects) return false;
        switch (m_clause.id) {
            case PromisesDurability:
                return find(K::Committed, {}, {}, lastTerm()) &&
                       (m_lab.checker().violations().empty() || hasDiskFailed());
            case PromisesNoReturn: return hasDroppedWrite();
            case PromisesOneOrder: return find(K::ClientReply, {}, [this](const Event& e) { return hasRaced(e); });
            case PromisesNoGoingBack:
                return find(K::Decided, {}, [](const Event& e) {
                    return e.rule == RuleId::ClientAheadRefused &&
                           fields::Ahead{e}.client() > fields::Ahead{e}.server();
                });
            case PromisesWatchOrder:
                return find(K::WatchSet, {}, [this](const Event& set) {
                    return find(K::ClientConnecting, set.peer, after(set)) != nullptr;
                });
            case PromisesEphemerals:
                return find(K::ProposalMade, {}, [this](const Event& e) { return isEndangeredEphemeral(e); });
            case NoPromiseOfFailure:
                return find(K::ClientRequest, {}, [this](const Event& e) { return isWriteInDoubt(e); });
            case NoPromiseOfFreshRead: return find(K::ReplySent, {}, [this](const Event& e) { return isStale(e); });
            case NoPromiseOfEveryChange:
                return find(K::WatchFired, {}, [this](const Event& e) { return isFollowedByChange(e); });
            case NoPromiseToHolder:
                return find(K::RecipeCreated, {}, [this](const Event& e) { return wasTakenAway(e); });
            case NoPromiseOfTimelyExpiry: return hasOutlastedTimeout();
            case NoPromiseOfSubtreeAcl:
                return find(K::ClientReply, {},
                            [](const Event& e) { return fields::Call{e}.error() == ErrorCode::NoAuth; });
            case NoPromiseOfHeadCount:
                return count([](const ServerView& s) { return isUp(s) && !s.votes(); }) > 0 &&
                       count([](const ServerView& s) { return isUp(s) && s.votes(); }) < m_view.needed;
            default: return false;
        }
    }

private:
    using enum ClauseId;

    EventId lastTerm() const { return must(find(K::LeaderEstablished, {})).id; }

    bool hasDroppedWrite() const {
        const Epoch epoch = fields::Established{m_trace.at(lastTerm())}.epoch();
        const auto wasNeverCommitted = [this](const Event& e) {
            return !find(K::TxnApplied, {}, about(fields::Write{e}.zxid())) &&
                   find(K::SnapshotLoaded, e.actor, after(e));
        };
        return find(K::LogTruncated, {}) || find(K::TxnReplayed, {}, wasNeverCommitted) ||
               find(K::ProposalMade, {},
                    [&](const Event& e) { return fields::Write{e}.zxid().epoch() < epoch && !isCommitted(e); });
    }
    /// Whether another client asked for a write to the same znode while this write was open.
    bool hasRaced(const Event& reply) const {
        const auto isWriteThere = [&](const Event& e) {
            return isWrite(fields::Call{e}.op()) && m_trace.text(e.text) == m_trace.text(reply.text);
        };
        const Event* own = find(K::ClientRequest, reply.actor, isWriteThere, reply.id);
        const auto isRival = [&](const Event& e) {
            return e.id > own->id && e.actor != reply.actor && isWriteThere(e);
        };
        return own && isWriteThere(reply) && find(K::ClientRequest, {}, isRival, reply.id);
    }
    bool isEndangeredEphemeral(const Event& proposed) const {
        const Txn* txn = txnOf(proposed);
        const auto* create = txn ? bodyOf(*txn).as<ops::CreateTxn>() : nullptr;
        return create && create->ephemeral &&
               (find(K::SessionClosed, {}, ofSession(txn->session)) || lastTerm() > proposed.id ||
                find(K::ClientConnecting, {}, after(proposed)) || m_view.experiment.hasFault());
    }
    bool isWriteInDoubt(const Event& request) const {
        return isWrite(fields::Call{request}.op()) && !find(K::ClientReply, request.actor, [&](const Event& e) {
                   return e.id > request.id && fields::Call{e}.xid() == fields::Call{request}.xid() &&
                          fields::Call{e}.zxid().value > 0;
               });
    }
    bool isStale(const Event& sent) const {
        const auto isNewer = [&sent](const Event& e) { return fields::Write{e}.zxid() > fields::Call{sent}.zxid(); };
        return !isWrite(fields::Call{sent}.op()) && find(K::TxnApplied, {}, isNewer, sent.id);
    }
    bool isFollowedByChange(const Event& fired) const {
        const Event* told = find(K::TxnApplied, fired.actor, {}, fired.id);
        return find(K::ProposalMade, {}, [&](const Event& change) {
            const bool isLater = !told || fields::Write{change}.zxid() > fields::Write{*told}.zxid();
            const Txn* txn = isLater ? txnOf(change) : nullptr;
            return txn && bodyOf(*txn).path().starts_with(m_trace.text(fired.text)) && isCommitted(change);
        });
    }
    /// Whether the client got its turn, and then lost its session or its znode without a release.
    bool wasTakenAway(const Event& created) const {
        const RecipeView* recipe = recipeIn(m_view, m_trace.text(created.text));
        const RecipePartView* part =
            recipe ? findBy(recipe->parts, created.actor.client(), &RecipePartView::client) : nullptr;
        const bool lacksZnode =
            part && part->state != RecipeState::Done && !findBy(recipe->znodes, part->znode, &RecipeZnodeView::path);
        return find(K::RecipeAcquired, created.actor, after(created)) &&
               (lacksZnode || find(K::SessionClosed, {}, ofSession(fields::Session{created}.session())));
    }
    /// Whether the present leader, if any, came at least about a session timeout after the first fault.
    bool hasOutlastedTimeout() const {
        const Event& fault = must(m_trace.find(m_view.experiment.firstFault));
        const bool hasLeader = count([this](const ServerView& s) { return isWorkingLeader(s); }) > 0;
        const SimTime end = hasLeader ? m_trace.at(lastTerm()).time : m_view.now;
        return find(K::SessionOpened, {}) && end - fault.time + sec(1) > m_lab.scenario().clientTimeout;
    }
};

}  // namespace zab::tests
