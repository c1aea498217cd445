// SPDX-License-Identifier: GPL-3.0-or-later
// What a server does when there is no room on its disk (ZOOKEEPER-3701 and its kin): it depends on the file, and on the thread that writes it.
#include "engine/zookeeper/zab/replica_step.h"

#include <algorithm>
#include <utility>

namespace zab {

// The log. SyncRequestProcessor is a thread of its own: it ends, and the process goes on in state ERROR until somebody looks. The
// records stay in the stream's buffer, which the next flush writes, if there ever is one.
bool Replica::logRefused(Step& s) {
    if (!m_disk.dataLogDirFull) return false;
    const auto records = static_cast<std::int64_t>(m_disk.log.unsynced());
    m_disk.log.refuse();
    const std::size_t batch = m_toFlush.size();
    m_toFlush.clear();
    if (const auto* l = std::get_if<Learning>(&m_role); l && l->stage == Learning::Stage::Persisting) {   // the learner writes this itself
        s.out.decided(RuleId::LearnerLogRefused, {records}, l->leader);
        backToLooking(s);
        return true;
    }
    if (s.config.standalone()) {   // standalone the process ends (ZooKeeperServerShutdownHandler)
        s.out.exit(false, RuleId::SyncThreadEnds, {records});
        return true;
    }
    s.out.decided(RuleId::SyncThreadEnds, {records});
    const std::size_t old = std::exchange(m_ofOldRole, 0);
    if (old >= batch && !std::holds_alternative<Ending>(m_role)) {   // the thread of the last role, with what waits for it (ZOOKEEPER-4712)
        m_syncQueue.erase(m_syncQueue.begin(), m_syncQueue.begin() + static_cast<std::ptrdiff_t>(std::min(old - batch, m_syncQueue.size())));
        logIsFree(s);
        return true;
    }
    m_inError = true;
    if (std::holds_alternative<Ending>(m_role)) roleEnded(s);
    return true;
}

// Both loops, Leader.lead and Follower.followLeader, ask now and then whether the server is still running.
void Replica::endIfInError(Step& s) {
    if (m_inError && (std::holds_alternative<Learning>(m_role) || std::holds_alternative<Leading>(m_role)))
        stepDown(s, RuleId::ServerInError, {m_lastProcessed.value});
}

// Others may have committed what this server could not write: then it is in the tree alone. Cured, the tree is read from disk again, and the
// buffer is empty. True: so it must be.
bool Replica::treeIsAhead(Step& s) {
    const bool stays = s.has(Defect::Zk4882);
    if (!stays) m_disk.log.forgetRefused();
    const Zxid written = m_disk.last();
    if (m_contentZxid <= written) return false;
    s.out.decided(stays ? RuleId::TreeAheadOfLog : RuleId::CuredTreeReadAgain, {m_contentZxid.value, written.value});
    return !stays;
}

// At NEWLEADER the learner flushes the log, also what an earlier role has left in the buffer.
bool Replica::bufferRefused(Step& s, const Learning& l) {
    if (!m_disk.log.refused()) return false;
    if (!m_disk.dataLogDirFull) {
        m_disk.sync();
        return false;
    }
    s.out.decided(RuleId::LearnerLogRefused, {static_cast<std::int64_t>(m_disk.log.unsynced())}, l.leader);
    backToLooking(s);
    return true;
}

// An epoch file. What is not promised on disk is not promised: the role ends. At the start nothing can be done without it.
bool Replica::epochRefused(Step& s, Epoch e) {
    if (!m_disk.dataDirFull) return false;
    if (std::holds_alternative<Looking>(m_role)) {
        s.out.exit(true, RuleId::EpochRefused, {e});
    } else {
        s.out.decided(RuleId::EpochRefused, {e});
        backToLooking(s);
    }
    return true;
}

// A snapshot, whoever takes it: the process ends.
bool Replica::snapshotRefused(Step& s, Zxid name) {
    if (!m_disk.dataDirFull) return false;
    s.out.exit(m_disk.snapshots.empty(), RuleId::SnapshotRefused, {name.value});
    return true;
}

}  // namespace zab
