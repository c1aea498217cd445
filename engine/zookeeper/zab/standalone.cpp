// SPDX-License-Identifier: GPL-3.0-or-later
// A server alone (ZooKeeperServerMain): no election, no epoch of its own, and what is on its disk is committed (chapter 4).
#include "engine/zookeeper/zab/replica_step.h"

namespace zab {

void Replica::runAlone(Step& s) {
    if (!takeSnapshot(s)) return;
    m_role = Leading{};
    auto& l = std::get<Leading>(m_role);
    l.epoch = m_lastProcessed.epoch();   // numbers go on where the log ends
    l.epochDecided = l.epochAcked = l.established = true;
    l.lastProposed = l.lastCommitted = m_lastCommitted = m_lastProcessed;
    s.out.decided(RuleId::StandaloneServes, {m_self.value});
    s.out.note(EventKind::StateChanged, {static_cast<std::int64_t>(ServerState::Leading), m_self.value});
    setPhase(s, Phase::Broadcast);
    s.out.note(EventKind::LeaderEstablished, {l.epoch, m_contentZxid.value, static_cast<std::int64_t>(m_history)}, m_self);   // its only peer is itself
    m_serving = true;
    s.out.hand(output::StartServing{ServerState::Leading});
}

void Replica::writtenAlone(Step& s) {
    const Zxid zxid = std::get<Leading>(m_role).outstanding.front().txn->zxid;
    s.out.note(EventKind::Committed, {zxid.value, 1, 1}, m_self, RuleId::StandaloneCommits);
    commit(s, 0);
}

}  // namespace zab
