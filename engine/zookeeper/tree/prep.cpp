// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/tree/prep.h"

namespace zab {

Prep::Future Prep::futureOf(const DataTree& tree, const PathRef& ref) const {
    if (const Record* record = m_records.find(ref)) return record->future;
    const ZnodeHead* node = tree.find(ref);
    return node ? Future(*node) : std::nullopt;
}

void Prep::change(const DataTree& tree, const PathRef& ref, Zxid zxid, Future future) {
    const std::uint64_t before = digest(tree);
    const auto [record, isNew] = m_records.tryEmplace(ref);
    const std::uint32_t share = future ? future->digest(ref.path) : 0;
    m_digest = before - (isNew ? tree.shareOf(ref) : record->share) + share;
    *record = {zxid, std::move(future), share};
    m_queue.push_back({zxid, ref.rank, false});
}

std::set<std::string> Prep::ephemeralsOf(const DataTree& tree, SessionId session) const {
    std::set<std::string> paths;
    for (std::string& path : tree.ephemeralsOf(session)) paths.insert(std::move(path));
    m_records.forEach([&](const PathKey& key, const Record& record) {
        if (record.future && session && record.future->ephemeralOwner == session) paths.insert(key.path);
        else paths.erase(key.path);
    });
    return paths;
}

void Prep::markSession(SessionId session, Zxid zxid, bool closing) {
    m_sessions.insertOrAssign(session.value, {zxid, closing});
    m_queue.push_back({zxid, static_cast<std::uint64_t>(session.value), true});
}

void Prep::allOrNothing(const std::function<bool()>& changes) {
    const auto records = m_records;
    const std::size_t queued = m_queue.size();
    const std::uint64_t digest = m_digest;
    if (changes()) return;
    m_records = records;
    m_queue.resize(queued);
    m_digest = digest;
}

bool Prep::isExpired(const DataTree& tree, SessionId session) const {
    if (!session) return false;  // the lab itself asks
    if (const SessionMark* m = m_sessions.find(session.value)) return m->closing;
    return !tree.sessionTimeout(session);
}

void Prep::applied(Zxid zxid) {
    if (empty()) return;
    for (; m_head < m_queue.size() && m_queue[m_head].zxid <= zxid; ++m_head) {
        if (m_queue[m_head].ofSession)
            forgetSession(m_queue[m_head]);
        else
            forgetPath(m_queue[m_head]);
    }
    if (empty()) {
        m_queue.clear();
        m_head = 0;
    } else if (m_head >= 64 && m_head * 2 > m_queue.size()) {
        m_queue.erase(m_queue.begin(), m_queue.begin() + static_cast<std::ptrdiff_t>(m_head));
        m_head = 0;
    }
}

void Prep::forgetPath(const Change& change) {
    const PathRef first({}, change.key);
    for (auto it = m_records.lowerBound(first); it != m_records.end() && it->first.rank == change.key; ++it) {
        if (it->second.zxid != change.zxid) continue;  // changed again since
        m_records.erase(it->first);
        return forgetPath(change);  // two paths of one rank: hardly ever
    }
}

void Prep::forgetSession(const Change& change) {
    const auto id = static_cast<std::int64_t>(change.key);
    const SessionMark* m = m_sessions.find(id);
    if (m && m->zxid == change.zxid) m_sessions.erase(id);
}

void Prep::clear() { *this = Prep(); }

}  // namespace zab
