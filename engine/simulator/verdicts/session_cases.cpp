// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a client gets a session, and whether it keeps it.
#include "engine/simulator/verdicts/cases.h"
#include "engine/zookeeper/ops/sessions.h"

#include <algorithm>

namespace zab::verdicts {
namespace {

const std::vector<std::string>& ephemeralsClosedBy(const Txn& close) {
    return bodyOf(close).as<ops::CloseSessionTxn>()->paths;
}

}  // namespace

void ConnectCase::see(const Event& e, const Hearing&) {
    if (e.kind == EventKind::ClientConnected && e.actor == ActorId(m_client)) m_connected = e.time;
}

Ruling ConnectCase::judge(const Hearing& h) const {
    const Client& client = h.client(m_client);
    const auto closed = [this](ClauseId id, auto... more) {
        return Ruling::closed(Topic::Ensemble, clauseOf(id, m_client, more...));
    };
    if (client.state() == Client::State::Expired) return closed(ClauseId::LearnedOfExpiry);
    if (!client.isAlive()) return closed(ClauseId::Abandoned);
    if (client.state() != Client::State::Connected) return Ruling::waiting(h, m_client);
    if (h.isSettling(m_connected)) return {};
    if (m_wanted && client.server() != m_wanted) return closed(ClauseId::ConnectedElsewhere, client.server(), m_wanted);
    return closed(client.session() == m_session ? ClauseId::KeptSession : ClauseId::Connected, client.server());
}

SessionCase::SessionCase(ClientId client, const Hearing& h, SessionId session)
    : m_client(client), m_session(session), m_since(h.world.now()) {
    const Client& c = h.client(client);
    if (!session && c.state() != Client::State::Expired)
        m_session = c.isAlive() && !c.isReal() ? c.session() : c.lastSession();
}

void SessionCase::see(const Event& e, const Hearing& h) {
    if (e.kind == EventKind::Command) m_since = e.time;
    if (e.kind == EventKind::ClientSessionExpired || e.rule == RuleId::CuratorEndsSession)
        m_clientKnows = m_clientKnows || e.actor == ActorId(m_client);
    if (e.kind == EventKind::ProposalMade && fields::Proposal{{e}}.session() == m_session && m_ended == kNever) {
        const TxnRef txn = h.proposed(e);
        // A deposed leader expires sessions too, but cannot commit that.
        if (txn && bodyOf(*txn).op() == OpCode::CloseSession && txn->zxid.epoch() >= h.record.epoch) m_close = txn;
    }
    if (!m_close) return;
    m_fired.see(e, h, m_close->zxid);
    if (e.kind != EventKind::RecipeAcquired || fields::Acquired{e}.isAgain() || m_handover) return;
    const std::string& path = h.trace.text(e.text);
    const RecipePart* part = h.client(e.actor.client()).recipes().find(path);
    const auto wasInLine = [&](const std::string& znode) { return parentPath(znode) == path; };
    if (part && isChain(part->kind) && std::ranges::any_of(ephemeralsClosedBy(*m_close), wasInLine))
        m_handover = clauseOf(ClauseId::PassedOn, e.actor, path);
}

Ruling SessionCase::judge(const Hearing& h) {
    if (!m_session) return Ruling::closed(Topic::Ensemble, clauseOf(ClauseId::NoSession, m_client));
    const Server* leader = h.workingLeader ? &h.world.host(h.workingLeader).server : nullptr;
    if (m_ended == kNever && leader && !leader->tree().sessionTimeout(m_session)) m_ended = h.world.now();
    if (m_ended != kNever) return judgeEnded(h);
    if (!leader)
        return h.isUnsettled ? Ruling() : Ruling::parked(Topic::Ensemble, clauseOf(ClauseId::CannotExpire, m_client));
    const Client& client = h.client(m_client);
    const bool isBack = client.state() == Client::State::Connected && client.session() == m_session &&
                        !h.isFrozen(m_client) && client.lastHeard() > m_since && !client.isClosing();
    // Until the leader hears of the client again, the session may still expire.
    if (isBack && h.linkedWith(m_client, h.inService()).has(client.server()) && leader->canExpire(m_session) &&
        leader->expiryOf(m_session) > h.world.host(h.workingLeader).clock.at(m_since) + client.negotiated())
        return Ruling::closed(Topic::Ensemble, clauseOf(ClauseId::KeptSession, m_client, client.server()));
    return h.overdue.us > 0 ? Ruling::closed(Topic::Ensemble, clauseOf(ClauseId::StillOpen, h.overdue, m_client))
                            : Ruling();
}

Clause SessionCase::ending() const {
    constexpr std::size_t kLongestName = 24;  // a recipe's znode has a UUID in its name
    const std::vector<std::string>& paths = ephemeralsClosedBy(*m_close);
    const int count = static_cast<int>(paths.size());
    if (m_close->xid != 0) return clauseOf(ClauseId::Closed, m_client, count);
    if (count != 1) return clauseOf(count == 0 ? ClauseId::Expired : ClauseId::ExpiredWithMany, m_client, count);
    const std::string parent(parentPath(paths.front()));
    return paths.front().size() - parent.size() > kLongestName
               ? clauseOf(ClauseId::ExpiredWithChild, m_client, parent)
               : clauseOf(ClauseId::ExpiredWithZnode, m_client, paths.front());
}

Ruling SessionCase::judgeEnded(const Hearing& h) const {
    const Client& client = h.client(m_client);
    if (!m_close) {  // it ended before the action, so what is left to see is whether the client finds out
        const bool cannotAsk = !client.isAlive() || client.isReal() || h.isFrozen(m_client) || h.isStranded(m_client);
        if (!m_clientKnows && !cannotAsk && client.session() == m_session && h.overdue.us == 0) return {};
        return Ruling::closed(client.recipes().empty() ? Topic::Ensemble : Topic::Lock,
                              clauseOf(m_clientKnows ? ClauseId::LearnedOfExpiry : ClauseId::SessionGone, m_client));
    }
    const auto passesOn = [&](const std::string& znode) {
        return h.isLineMoving(std::string(parentPath(znode)), m_ended);
    };
    if (h.isSettling(m_ended) || (!m_handover && std::ranges::any_of(ephemeralsClosedBy(*m_close), passesOn)))
        return {};
    Ruling ruling = Ruling::closed(ephemeralsClosedBy(*m_close).empty() ? Topic::Ensemble : Topic::Znode, ending());
    if (m_handover) ruling.clauses.push_back(*m_handover);
    else m_fired.addTo(ruling);
    if (m_handover || ruling.clauses.front().id == ClauseId::ExpiredWithChild) ruling.topic = Topic::Lock;
    for (std::size_t i = 0; i < client.recipes().size(); ++i) {
        const RecipePart& part = client.recipes().part(i);
        if (isChain(part.kind) && part.state == RecipeState::Holding && part.session == m_session && client.isAlive())
            ruling.clauses.push_back(clauseOf(ClauseId::StillBelieves, m_client, part.path));
    }
    return ruling;
}

}  // namespace zab::verdicts
