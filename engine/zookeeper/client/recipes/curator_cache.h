// SPDX-License-Identifier: GPL-3.0-or-later
// Curator's copy of a path and of all that is below it, kept by one persistent recursive watch (CuratorCacheImpl, PersistentWatcher).
#pragma once

#include "engine/zookeeper/ops/request.h"

#include <deque>
#include <map>
#include <string>

namespace zab {

/// A regular value. It makes no call: next() says which, and whoever makes it hands the answer to answered(). One at a time, where
/// Curator asks in the background. What it has read of a path it goes on with until an event or an answer says otherwise.
class CuratorCache {
public:
    explicit CuratorCache(std::string path = {}) : m_path(std::move(path)) {}

    /// There is a connection: the watch is added, and everything is read (again).
    void reset();
    bool idle() const { return m_asks.empty(); }
    /// The call to make now; not when idle.
    const Request& next() const { return m_asks.front(); }
    /// The answer to that call. One that was made before reset() says nothing any more. O(log znodes + children).
    void answered(const Request& request, const Reply& reply);
    /// An event of the watch: created, changed or deleted.
    void heard(WatchEventType type, const std::string& path);
    /// The data of the children of the path, by name. O(znodes).
    std::map<std::string, std::string> children() const;

private:
    struct Kept {
        std::string data;
        std::int32_t cversion = 0;
    };
    void ask(OpCode op, const std::string& path);

    std::string m_path;
    std::deque<Request> m_asks;
    std::map<std::string, Kept> m_kept;   ///< by path
};

}  // namespace zab
