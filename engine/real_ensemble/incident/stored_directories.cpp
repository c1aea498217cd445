// SPDX-License-Identifier: GPL-3.0-or-later
// Merges the servers' transaction logs into one history, in two passes so that memory does not grow with the files.
#include "engine/real_ensemble/incident/stored_directories.h"

#include "engine/real_ensemble/incident/stored_times.h"
#include "engine/real_ensemble/incident/stored_trees.h"
#include "engine/zookeeper/ops/sessions.h"
#include "engine/zookeeper/server/payloads.h"

namespace zab::real {
namespace stored {
namespace {

/// Counts every transaction, and keeps the newest.
class Collector {
public:
    Collector(const std::vector<Directory>& directories, const Verdicts& verdicts, const StoredLimits& limits,
              Trees& trees)
        : m_directories(directories), m_verdicts(verdicts), m_limits(limits), m_trees(trees) {}

    void add(const TxnRef& txn, const LineRef& file) {
        if (!m_verdicts.droppedBy(txn->zxid)) {
            count(*txn);
            m_trees.append(txn);
        }
        m_kept.emplace_back(txn, file);
        m_bytes += txn->payload->sizeBytes();
        while (std::ssize(m_kept) > m_limits.transactions || m_bytes > m_limits.transactionBytes) {
            m_history.treeLimit = std::ssize(m_kept) > m_limits.transactions
                                      ? TreeLimit{TreeLimit::Kind::Transactions, m_limits.transactions}
                                      : TreeLimit{TreeLimit::Kind::TransactionBytes, m_limits.transactionBytes};
            m_trees.forgetBefore(m_kept.front().first->zxid);
            m_bytes -= m_kept.front().first->payload->sizeBytes();
            m_kept.pop_front();
            ++m_history.omitted;
        }
    }

    StoredHistory finish(std::map<Zxid, SessionDetail>& details) {
        if (m_trees.limit().kind != TreeLimit::Kind::None) m_history.treeLimit = m_trees.limit();
        m_history.lastSnapshot = m_trees.lastSnapshot();
        m_history.transactions.reserve(m_kept.size());
        for (const auto& [txn, file] : m_kept) {
            m_history.transactions.push_back(describe(*txn, file));
            const TxnBody& body = bodyOf(*txn);
            if (const auto* opening = body.as<ops::CreateSessionTxn>())
                details[txn->zxid] = {opening->timeoutMs, false};
            if (body.op() == OpCode::CloseSession) details[txn->zxid] = {0, txn->xid == 0};
        }
        for (const Directory& directory : m_directories) {
            addOnce(m_history.servers, directory.server);
            m_history.folders.insert(m_history.folders.end(), directory.folders.begin(), directory.folders.end());
        }
        return std::move(m_history);
    }

private:
    static void addOnce(std::vector<MyId>& sorted, MyId server) {
        if (server != kNoServer && (sorted.empty() || sorted.back() != server)) sorted.push_back(server);
    }

    void count(const Txn& txn) {
        std::vector<EpochTransactions>& epochs = m_history.epochs;
        if (epochs.empty() || epochs.back().epoch != txn.zxid.epoch()) epochs.emplace_back().epoch = txn.zxid.epoch();
        epochs.back().last = txn.zxid;
        const OpCode op = bodyOf(txn).op();
        ++epochs.back().kinds[std::string(opName(isCreate(op) ? OpCode::Create : op))];
        if (!m_verdicts.isCommitted(txn.zxid)) ++epochs.back().undecided;
    }

    [[nodiscard]] StoredTransaction describe(const Txn& txn, const LineRef& file) const {
        StoredTransaction stored;
        stored.zxid = txn.zxid;
        stored.at = txn.timeMs;
        stored.op = bodyOf(txn).op() == OpCode::Error ? OpCode::None : bodyOf(txn).op();
        stored.path = bodyOf(txn).path();
        stored.session = txn.session;
        stored.file = file;
        if (const Handover* handover = m_verdicts.droppedBy(txn.zxid)) {
            stored.committed = false;
            stored.certainty = handover->evidence.certainty;
        } else if (m_verdicts.isCommitted(txn.zxid)) {
            stored.certainty = Certainty::Logged;
        }
        for (const Directory& directory : m_directories)
            if (directory.holds(txn.zxid)) addOnce(stored.holders, directory.server);
        return stored;
    }

    const std::vector<Directory>& m_directories;
    const Verdicts& m_verdicts;
    const StoredLimits& m_limits;
    Trees& m_trees;
    StoredHistory m_history;
    std::deque<std::pair<TxnRef, LineRef>> m_kept;
    std::int64_t m_bytes = 0;
};

/// Since ZooKeeper 3.5 every snapshot lists the members. A large one is not worth loading only for that.
Slices<> readMembersFromSnapshot(const std::vector<Directory>& directories, Members& members, Reading& reading) {
    constexpr std::int64_t kMostBytes = std::int64_t{8} << 20;
    const File* newest = nullptr;
    for (const Directory& directory : directories)
        for (const File& file : directory.snapshots)
            if (file.bytes <= kMostBytes && (!newest || file.name > newest->name)) newest = &file;
    if (!newest) co_return;
    const std::optional<DataTree> tree = co_await reading.snapshot(*newest);
    if (const Znode* config = tree ? tree->find(kConfigPath) : nullptr) members.read(std::string(config->data));
}

/// A server takes a snapshot after a random number of transactions, from half of snapCount to all of it.
std::int64_t estimateSnapCount(const std::vector<Directory>& directories) {
    constexpr std::size_t kLeastGaps = 8;  // starts and SNAPs also leave snapshots
    std::vector<std::int64_t> gaps;
    for (const Directory& directory : directories) {
        for (std::size_t i = 1; i < directory.snapshots.size(); ++i) {
            const Zxid from = directory.snapshots[i - 1].name, to = directory.snapshots[i].name;
            if (from.epoch() == to.epoch() && from.counter() > 0) gaps.push_back(to.counter() - from.counter());
        }
    }
    if (gaps.size() < kLeastGaps) return 0;
    std::ranges::sort(gaps);
    return gaps[gaps.size() / 2] * 4 / 3;
}

/// Adds the servers that no log mentions. Their files do not show their roles.
void addUnmentionedServers(Incident& incident, const std::vector<Directory>& directories, const Members& members) {
    for (const Directory& directory : directories) {
        const auto place = std::ranges::lower_bound(incident.servers, directory.server, {}, &ServerHistory::id);
        if (directory.server == kNoServer || (place != incident.servers.end() && place->id == directory.server))
            continue;
        ServerHistory& server = *incident.servers.emplace(place);
        server.id = directory.server;
        server.isObserver = members.observers.contains(server.id);
        server.identity = directory.identity;
        Interval& unknown = server.intervals.emplace_back();
        unknown.from = incident.begin;
        unknown.to = incident.end;
    }
}

Slices<> readAndAdd(Incident& incident, const std::vector<std::string>& folders, StoredLimits limits,
                    Reading& reading) {
    Members members;
    std::vector<Directory> directories = findDirectories(folders, incident, members, reading);
    if (directories.empty()) co_return;
    co_await scanLogs(directories, reading);
    if (members.voters.empty()) co_await readMembersFromSnapshot(directories, members, reading);
    const Verdicts verdicts = judge(directories, members, incident);
    const auto trees = std::make_shared<Trees>();
    co_await trees->load(directories, verdicts, limits, reading);
    Collector collector(directories, verdicts, limits, *trees);
    co_await visitMerged(directories, reading,
                         [&](const TxnRef& txn, const LineRef& file) { collector.add(txn, file); });

    std::map<Zxid, SessionDetail> details;
    StoredHistory history = collector.finish(details);
    history.snapCount = estimateSnapCount(directories);
    history.treeAt = [trees](Zxid zxid) { return trees->at(zxid); };
    refineNeverCommitted(incident, directories, verdicts);
    refineTimes(incident, history.transactions, details);
    if (const DataTree* oldest = trees->oldest())
        for (SessionHistory& session : incident.sessions)
            if (session.timeoutMs == 0) session.timeoutMs = oldest->sessionTimeout(session.id).value_or(0);
    addUnmentionedServers(incident, directories, members);
    incident.stored = std::make_shared<const StoredHistory>(std::move(history));
}

}  // namespace
}  // namespace stored

Slices<> addDataDirectories(Incident& incident, std::vector<std::string> folders, ReadProgress progress,
                            std::vector<ReadProblem>& warnings, StoredLimits limits) {
    stored::Reading reading(progress, warnings);
    try {
        co_await stored::readAndAdd(incident, folders, limits, reading);
    } catch (const stored::Reading::Canceled&) {
        warnings.push_back({ReadProblem::Kind::Canceled, {}, {}});
    }
}

}  // namespace zab::real
