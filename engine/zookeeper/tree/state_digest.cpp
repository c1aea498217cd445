// SPDX-License-Identifier: GPL-3.0-or-later
// What of a tree, its shadow records and its watches can matter later. Every member is named.
#include "engine/zookeeper/tree/data_tree.h"
#include "engine/zookeeper/tree/prep.h"
#include "engine/zookeeper/tree/watches.h"

namespace zab {

namespace {

void addHead(StateDigest& d, const ZnodeHead& head) {
    const auto& [czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, children, length, content, owner, acl] = head;
    d.add(czxid, mzxid, pzxid, version, cversion, aversion, children, length, content, owner);
    if (!acl.isOpen()) d.add(std::string_view(juteOf(acl)));
    (void)ctime, (void)mtime;   // time
}

}  // namespace

void DataTree::addTo(StateDigest& d) const {
    const auto& [nodes, ephemerals, containers, sessions, digest, sessionsDigest, bytes, quotas] = *this;
    d.add(nodes.size());
    if (d.isBrief()) return d.add(digest, sessionsDigest);
    nodes.forEach([&d](const PathKey& key, const Entry& entry) {
        if (key.path == kConfigPath) return;   // it follows from the replica's list of servers
        d.add(std::string_view(key.path), std::string_view(entry.data), entry.isNull);
        addHead(d, entry);
    });
    d.add(sessions.size());
    sessions.forEach([&d](std::int64_t id, std::int32_t timeout) { d.add(id, timeout); });
    d.add(ephemerals.size(), containers.size());
    (void)bytes, (void)quotas;   // they follow from the znodes
}

void Prep::addTo(StateDigest& d) const {
    const auto& [records, sessions, queue, head, digest] = *this;
    d.add(records.size());
    records.forEach([&d](const PathKey& key, const Record& record) {
        d.add(std::string_view(key.path), record.zxid, record.future.has_value());
        if (record.future) addHead(d, *record.future);
    });
    (void)digest;   // it follows from them, and has times in it
    d.add(sessions.size());
    sessions.forEach([&d](std::int64_t id, const SessionMark& mark) { d.add(id, mark.zxid, mark.closing); });
    d.add(queue.size() - head);
    for (std::size_t i = head; i < queue.size(); ++i) d.add(queue[i].zxid, queue[i].key, queue[i].ofSession);
}

void WatchTable::addTo(StateDigest& d) const {
    const auto& [data, child, recursive] = *this;
    for (const Table* table : {&*data, &*child}) {
        d.add(table->size());
        for (const auto& [path, sessions] : *table) {
            d.add(std::string_view(path), sessions.size());
            for (const auto& [session, left] : sessions) {
                const auto& [mode, onceToo] = left;
                d.add(session, mode);
                if (onceToo) d.add(onceToo);
            }
        }
    }
    d.add(recursive);
}

}  // namespace zab
