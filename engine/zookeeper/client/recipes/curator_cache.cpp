// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/zookeeper/client/recipes/curator_cache.h"

#include "engine/zookeeper/client/recipes/recipe_context.h"
#include "engine/zookeeper/ops/watches.h"
#include "engine/zookeeper/tree/paths.h"

namespace zab {

void CuratorCache::ask(OpCode op, const std::string& path) {
    m_asks.push_back(op == OpCode::AddWatch ? ops::AddWatch{op, path, WatchMode::PersistentRecursive} : Request(op, path));
}

void CuratorCache::reset() {
    m_asks.clear();
    ask(OpCode::AddWatch, m_path);
}

void CuratorCache::heard(WatchEventType type, const std::string& path) {
    if (type == WatchEventType::NodeDeleted) m_kept.erase(path);
    else ask(OpCode::GetData, path);
}

void CuratorCache::answered(const Request& request, const Reply& reply) {
    if (idle() || !(request == next())) return;
    m_asks.pop_front();
    const bool ok = reply.error == ErrorCode::Ok;
    if (request.op() == OpCode::AddWatch) {   // rebuild: the root first, then whatever else is known
        ask(OpCode::GetData, m_path);
        for (const auto& [path, kept] : m_kept)
            if (path != m_path) ask(OpCode::GetData, path);
    } else if (!ok) {
        m_kept.erase(request.path());
    } else if (request.op() == OpCode::GetChildren) {
        for (const std::string& name : reply.children) ask(OpCode::GetData, joined(request.path(), name));
    } else {
        const auto [at, added] = m_kept.try_emplace(request.path());
        const bool sameChildren = !added && at->second.cversion == reply.stat.cversion;
        at->second = {reply.data, reply.stat.cversion};
        if (!sameChildren) ask(OpCode::GetChildren, request.path());
    }
}

std::map<std::string, std::string> CuratorCache::children() const {
    std::map<std::string, std::string> all;
    for (const auto& [path, kept] : m_kept)
        if (path != m_path && parentPath(path) == m_path) all.emplace(nameIn(path), kept.data);
    return all;
}

}  // namespace zab
