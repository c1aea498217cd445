// SPDX-License-Identifier: GPL-3.0-or-later
// From disk to memory: restore, replay, the start-up checks and refusals (§1.3, §3.10, chapter 15).
#include "engine/core/base/check.h"
#include "engine/core/base/digest.h"
#include "engine/zookeeper/zab/replica_step.h"

#include <utility>

namespace zab {

std::uint64_t extendHistory(std::uint64_t history, const Txn& txn) {
    Digest d;
    d.add(history);
    d.add(txn.zxid.value);
    d.add(txn.session.value);   // whose it is: after all has been wiped, a zxid may be another transaction
    d.add(txn.payload ? txn.payload->digest() : 0);
    return d.value();
}

void Replica::start(const EnsembleConfig& file, SimTime now, Effects& out) {
    readLists(file);
    const EnsembleConfig& config = m_active ? *m_active : file;
    Step s{config, now, out};
    m_loaded = false;
    m_observer = config.member(m_self).observer && !config.standalone();
    if (badList(s)) return;
    if (!loadDatabase(s) || (!config.standalone() && !checkEpochs(s))) return;   // a server alone has no epoch files
    out.note(EventKind::ServerStarted, {m_lastProcessed.value, acceptedEpoch(), currentEpoch(), static_cast<std::int64_t>(m_history)});
    if (config.standalone()) return runAlone(s);
    m_currentVote = ownVote(s);
    enterLooking(s);
}

// QuorumPeerConfig.parseDynamicConfig, and then who reads it. One voter alone runs standalone, whoever it is.
bool Replica::badList(Step& s) {
    if (s.config.standalone()) return false;
    if (const std::int64_t voters = s.config.voterCount(); voters < (s.config.standaloneEnabled ? 2 : 1)) s.out.exit(true, RuleId::StartObserversAlone, {voters});
    else if (!s.config.member(m_self).listed && !s.config.reconfigEnabled) s.out.exit(true, RuleId::StartNotInList, {m_self.value});
    else return false;
    return true;
}

bool Replica::loadDatabase(Step& s) {
    m_committedLog.clear();
    if (!restoreTree(s)) return false;
    m_loaded = replayLog(s);
    return m_loaded;
}

bool Replica::restoreTree(Step& s) {
    const bool mayBeEmpty = std::exchange(m_disk.initialize, false) || s.config.dbAutocreate || s.config.standalone();
    const SnapshotFile* file = m_disk.newestValidSnapshot();
    if (!file) {
        if (m_disk.log.last().value != 0 || !m_disk.log.empty()) {
            s.out.exit(true, RuleId::StartLogWithoutSnapshot, {m_disk.log.last().value});
            return false;
        }
        s.out.hand(output::Restore{nullptr});
        m_contentZxid = {};
        m_history = 0;
        if (!mayBeEmpty) {   // it looks like a server that has lost what it had
            s.out.decided(RuleId::StartEmptyNotTrusted, {m_self.value});
            m_lastProcessed = Zxid{-1};
            return true;
        }
        if (snapshotRefused(s, Zxid{})) return false;
        m_disk.addSnapshot({Zxid{}, picture(s), false});
        file = m_disk.newestValidSnapshot();
        s.out.note(EventKind::SnapshotTaken, {0, 0, 0});
    }
    s.out.hand(output::Restore{file->content});
    m_lastProcessed = file->name;
    m_contentZxid = file->content->contentZxid;
    m_history = file->content->history;
    s.out.note(EventKind::SnapshotLoaded, {file->name.value, static_cast<std::int64_t>(m_history), m_contentZxid.value});
    return true;
}

// FileTxnSnapLog.fastForwardFromEdits: every record counts, committed or not; also used when a role ends (ZOOKEEPER-2845).
bool Replica::replayLog(Step& s) {
    if (!emptyFileRead(s)) return false;
    const Zxid from = m_lastProcessed.next();
    TxnLog written;
    if (m_disk.log.refused()) (written = m_disk.log).lose(0);   // what only the process has is in no file
    const TxnLog& log = m_disk.log.refused() ? written : m_disk.log;
    bool begun = false;   // skipped are only the records before the first one wanted
    for (TxnLog::Reader reader(log, from); !reader.atEnd(); reader.next()) {
        if (reader.damaged()) {
            s.out.exit(true, RuleId::StartDamagedRecord, {reader.txn()->zxid.value});
            return false;
        }
        begun = begun || reader.txn()->zxid >= from;
        if (!begun) continue;
        applyTxn(s, reader.txn(), false);
        rememberCommitted(s.config, reader.txn());
    }
    const auto& files = log.files();
    if (!m_loaded && !files.empty() && files.back().torn)
        s.out.decided(RuleId::StartTornRecord, {files.back().records.back()->zxid.value});
    return true;
}

// FileTxnLog.FileTxnIterator.goToNextLog: a file without a header, which a full disk has left.
bool Replica::emptyFileRead(Step& s) {
    const std::optional<Zxid> name = m_disk.log.emptyFile();
    if (!name) return true;
    if (s.has(Defect::Zk2332)) {
        s.out.exit(true, RuleId::StartEmptyLogFile, {name->value});
        return false;
    }
    m_disk.log.deleteEmptyFile();
    s.out.decided(RuleId::EmptyLogFileDeleted, {name->value});
    return true;
}

bool Replica::checkEpochs(Step& s) {
    const Epoch ofZxid = m_lastProcessed.epoch();
    const auto refuse = [&](RuleId rule, std::array<std::int64_t, 6> operands) {
        s.out.exit(true, rule, operands);
        return false;
    };
    if (!s.holds(Seal::EpochPromise) && m_disk.currentEpoch) {
        // As before 3.4.0 (ZOOKEEPER-335). Were only acceptedEpoch lost, the server would refuse to start (chapter 15 no. 10).
        s.out.decided(RuleId::WithoutEpochPromise, {acceptedEpoch(), currentEpoch(), ofZxid});
        m_disk.acceptedEpoch.reset();
        m_disk.currentEpoch.reset();
    }
    if (!m_disk.currentEpoch) {
        s.out.decided(RuleId::StartEpochFileMade, {ofZxid});
        if (epochRefused(s, ofZxid)) return false;
        keepEpoch(s, File::CurrentEpoch, ofZxid);
    }
    if (ofZxid > currentEpoch()) {
        if (!m_disk.currentEpochTmp) return refuse(RuleId::StartCurrentEpochBehind, {currentEpoch(), m_lastProcessed.value});
        s.out.decided(RuleId::StartEpochFromTmp, {*m_disk.currentEpochTmp});
        if (epochRefused(s, *m_disk.currentEpochTmp)) return false;
        keepEpoch(s, File::CurrentEpoch, *m_disk.currentEpochTmp);
    }
    if (!m_disk.acceptedEpoch) {
        s.out.decided(RuleId::StartEpochFileMade, {ofZxid});
        if (epochRefused(s, ofZxid)) return false;
        keepEpoch(s, File::AcceptedEpoch, ofZxid);
    }
    if (acceptedEpoch() < currentEpoch()) return refuse(RuleId::StartAcceptedEpochBehind, {acceptedEpoch(), currentEpoch()});
    return true;
}

// AtomicFileOutputStream: into a .tmp, fsync, and only then it gets its name. The snapshot that SNAP has brought is fsynced as well, no other is.
void Replica::write(Step& s, File file, Epoch e, void (Replica::*then)(Step&)) {
    if (file == File::Snapshot ? snapshotRefused(s, m_lastProcessed) : epochRefused(s, e)) return;
    if (file == File::CurrentEpoch) m_disk.currentEpochTmp = e;
    m_writing = Writing{file, e, then};
    s.out.writeFile();
}

void Replica::fileWritten(const EnsembleConfig& config, SimTime now, Effects& out) {
    Step s{config, now, out};
    ZAB_CHECK(m_writing);
    const Writing done = *std::exchange(m_writing, std::nullopt);
    if (done.file == File::Snapshot) keepSnapshot(s);
    else keepEpoch(s, done.file, done.epoch);
    (this->*done.then)(s);
}

void Replica::keepEpoch(Step& s, File file, Epoch e) {
    const bool current = file == File::CurrentEpoch;
    m_disk.writeEpoch(current, e);
    s.out.note(current ? EventKind::CurrentEpochWritten : EventKind::AcceptedEpochWritten, {e});
}

bool Replica::takeSnapshot(Step& s) {
    if (snapshotRefused(s, m_lastProcessed)) return false;
    keepSnapshot(s);
    return true;
}

SnapshotRef Replica::picture(Step& s) const {
    auto snapshot = std::make_shared<Snapshot>(Snapshot{m_contentZxid, m_history});
    s.out.hand(output::Picture{snapshot});
    return snapshot;
}

void Replica::keepSnapshot(Step& s) {
    m_disk.addSnapshot({m_lastProcessed, picture(s), false});
    if (s.config.snapRetainCount > 0) m_disk.purge(static_cast<std::size_t>(s.config.snapRetainCount));
    s.out.note(EventKind::SnapshotTaken, {m_lastProcessed.value, static_cast<std::int64_t>(m_history), m_contentZxid.value});
}

void Replica::snapshotDone(const EnsembleConfig& config, Zxid name, Effects& out) {
    Step s{config, SimTime{}, out};
    if (otherThreadCame(s, name) || snapshotRefused(s, name)) return;
    m_snapshotRunning = false;
    if (name > m_lastProcessed) {
        if (!config.variants.has(Defect::Zk1549)) {
            out.ignored(RuleId::CuredSnapshotDropped, {name.value, m_lastProcessed.value});
            return;
        }
        out.decided(RuleId::TruncKeepsSnapshot, {name.value, m_lastProcessed.value});
    }
    m_disk.addSnapshot({name, picture(s), false});
    if (config.snapRetainCount > 0) m_disk.purge(static_cast<std::size_t>(config.snapRetainCount));
    out.note(EventKind::SnapshotTaken, {name.value, static_cast<std::int64_t>(m_history), m_contentZxid.value});
}

void Replica::applyTxn(Step& s, const TxnRef& txn, bool serving) {
    if (txn->zxid > m_contentZxid) {   // else a fuzzy snapshot holds it already: applied again, counted once
        m_history = extendHistory(m_history, *txn);
        m_contentZxid = txn->zxid;
    }
    if (txn->zxid > m_lastProcessed) m_lastProcessed = txn->zxid;
    s.out.hand(output::Apply{txn, serving, m_lastProcessed, m_history});
}

void Replica::rememberCommitted(const EnsembleConfig& config, const TxnRef& txn) {
    // The eviction test comes before the append and lets the log reach its limit plus one (§1.4).
    if (m_committedLog.size() > static_cast<std::size_t>(std::max(500, config.commitLogCount))) m_committedLog.pop_front();
    m_committedLog.push_back(txn);
}

}  // namespace zab
