// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/tree/watches.h"

#include "engine/zookeeper/tree/paths.h"

#include <algorithm>
#include <utility>

namespace zab {

std::optional<WatchEventType> missedEvent(const DataTree& tree, WatchKind kind, const std::string& path, Zxid since) {
    const Znode* node = tree.find(path);
    switch (kind) {
    case WatchKind::Data:
        if (!node) return WatchEventType::NodeDeleted;
        if (node->mzxid > since) return WatchEventType::NodeDataChanged;
        break;
    case WatchKind::Exist:
        if (node) return WatchEventType::NodeCreated;
        break;
    case WatchKind::Child:
        if (!node) return WatchEventType::NodeDeleted;
        if (node->pzxid > since) return WatchEventType::NodeChildrenChanged;
        break;
    }
    return std::nullopt;
}

// How much of the path itself a watch is told. A recursive one hears nothing of children, so among child watches it is the least.
int WatchTable::heard(const Cow<Table>& table, WatchMode mode) const {
    if (mode == WatchMode::PersistentRecursive) return &table == &m_data ? 2 : -1;
    return mode == WatchMode::Persistent ? 1 : 0;
}

bool WatchTable::add(Cow<Table>& table, const std::string& path, SessionId session, WatchMode mode, WatchModes modes) {
    Left left{mode};
    const auto it = table->find(path);
    const auto there = it != table->end() ? std::optional(it->second.find(session)) : std::nullopt;
    const Left* const before = there && *there != it->second.end() ? &(*there)->second : nullptr;
    if (before && modes == WatchModes::Together) {
        if (heard(table, before->mode) > heard(table, mode)) left.mode = before->mode;
        left.onceToo = left.mode != WatchMode::Standard && (before->onceToo || before->mode == WatchMode::Standard || mode == WatchMode::Standard);
    }
    if (before && before->mode == left.mode && before->onceToo == left.onceToo) return false;   // registered twice is one watch
    const bool downgraded = before && left.mode == WatchMode::Standard && modes == WatchModes::NewestOnly;
    m_recursive += (left.mode == WatchMode::PersistentRecursive) - (before && before->mode == WatchMode::PersistentRecursive);
    table.edit()[path][session] = left;
    return downgraded;
}

bool WatchTable::add(WatchKind kind, const std::string& path, SessionId session, WatchModes modes) {
    return kind == WatchKind::Child ? addChild(path, session, modes) : addData(path, session, modes);
}

void WatchTable::addPersistent(const std::string& path, SessionId session, WatchMode mode, WatchModes modes) {
    add(m_data, path, session, mode, modes);
    add(m_child, path, session, mode, modes);
}

bool WatchTable::removeFrom(Cow<Table>& table, const std::string& path, SessionId session) {
    if (const auto it = table->find(path); it == table->end() || !it->second.contains(session)) return false;
    const auto it = table.edit().find(path);
    m_recursive -= it->second.at(session).mode == WatchMode::PersistentRecursive;
    it->second.erase(session);
    if (it->second.empty()) table.edit().erase(it);
    return true;
}

bool WatchTable::removeOneShot(Cow<Table>& table, const std::string& path, SessionId session) {
    const auto it = table->find(path);
    const auto at = it != table->end() ? std::optional(it->second.find(session)) : std::nullopt;
    if (!at || *at == it->second.end()) return false;
    const Left left = (*at)->second;
    if (left.mode == WatchMode::Standard) return removeFrom(table, path, session);
    if (left.onceToo) table.edit()[path][session].onceToo = false;
    return left.onceToo;
}

bool WatchTable::remove(const std::string& path, SessionId session, WatcherType type, WatchModes modes) {
    const auto take = type != WatcherType::Any && modes == WatchModes::Together ? &WatchTable::removeOneShot : &WatchTable::removeFrom;
    const bool child = type != WatcherType::Data && (this->*take)(m_child, path, session);
    const bool data = type != WatcherType::Children && (this->*take)(m_data, path, session);
    return child || data;
}

bool WatchTable::contains(const std::string& path, WatcherType type) const {
    return (type != WatcherType::Data && m_child->contains(path)) || (type != WatcherType::Children && m_data->contains(path));
}

const WatchTable::Left* WatchTable::leftIn(const Table& table, const std::string& path, SessionId session) {
    const auto sessions = table.find(path);
    if (sessions == table.end()) return nullptr;
    const auto left = sessions->second.find(session);
    return left == sessions->second.end() ? nullptr : &left->second;
}

// If a session has both persistent modes, the data table keeps the recursive one, and the child table the other.
bool WatchTable::hasPersistent(const std::string& path, SessionId session, WatchMode mode) const {
    const Left *data = leftIn(*m_data, path, session), *child = leftIn(*m_child, path, session);
    return (data && data->mode == mode) || (child && child->mode == mode);
}

bool WatchTable::removePersistent(const std::string& path, SessionId session, WatchMode mode) {
    if (!hasPersistent(path, session, mode)) return false;
    const WatchMode other = mode == WatchMode::Persistent ? WatchMode::PersistentRecursive : WatchMode::Persistent;
    const bool keepsOther = hasPersistent(path, session, other);
    for (Cow<Table>* table : {&m_data, &m_child}) {
        const Left* left = leftIn(**table, path, session);
        const bool keepsOneShot = left && (left->mode == WatchMode::Standard || left->onceToo);
        removeFrom(*table, path, session);
        if (keepsOther) add(*table, path, session, other, WatchModes::Together);
        if (keepsOneShot) add(*table, path, session, WatchMode::Standard, WatchModes::Together);
    }
    return true;
}

std::size_t WatchTable::dropFrom(Cow<Table>& table, SessionId session) {
    std::vector<std::string> paths;
    for (const auto& [path, sessions] : *table) {
        if (sessions.contains(session)) paths.push_back(path);
    }
    for (const std::string& path : paths) removeFrom(table, path, session);
    return paths.size();
}

// WatchManager.triggerWatch: the path itself, and for recursive watches everything above it. Those never hear of children.
std::map<SessionId, bool> WatchTable::take(Cow<Table>& table, const std::string& path, WatchEventType type) {
    std::map<SessionId, bool> told;
    const auto at = table->find(path);
    if (at != table->end()) {
        bool usedUp = false;
        std::map<SessionId, Left> stay;
        for (const auto& [session, left] : at->second) {
            if (left.mode != WatchMode::PersistentRecursive || type != WatchEventType::NodeChildrenChanged) told[session] = left.mode != WatchMode::Standard;
            usedUp |= left.mode == WatchMode::Standard || left.onceToo;
            if (left.mode != WatchMode::Standard) stay[session].mode = left.mode;
        }
        if (stay.empty()) table.edit().erase(path);
        else if (usedUp) table.edit()[path] = std::move(stay);
    }
    if (m_recursive == 0 || type == WatchEventType::NodeChildrenChanged) return told;
    for (std::string above(parentPath(path)); !above.empty(); above.resize(parentPath(above).size())) {
        const auto it = table->find(above);
        if (it == table->end()) continue;
        for (const auto& [session, left] : it->second)
            if (left.mode == WatchMode::PersistentRecursive) told.try_emplace(session, true);
    }
    return told;
}

std::size_t WatchTable::drop(SessionId session) { return dropFrom(m_data, session) + dropFrom(m_child, session); }

std::vector<WatchTable::Fired> WatchTable::trigger(const std::vector<TreeChange>& changes) {
    std::vector<Fired> fired;
    if (empty()) return fired;
    for (const TreeChange& change : changes) {
        std::map<SessionId, bool> told;
        if (change.type != WatchEventType::NodeChildrenChanged) {
            told = take(m_data, change.path, change.type);
            for (const auto& [session, stays] : told) fired.push_back({session, change.type, change.path, stays, change.acl});
        }
        if (change.type == WatchEventType::NodeChildrenChanged || change.type == WatchEventType::NodeDeleted) {
            for (const auto& [session, stays] : take(m_child, change.path, change.type)) {
                if (!told.contains(session)) fired.push_back({session, change.type, change.path, stays, change.acl});
            }
        }
    }
    return fired;
}

}  // namespace zab
