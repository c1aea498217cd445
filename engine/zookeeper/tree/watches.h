// SPDX-License-Identifier: GPL-3.0-or-later
// One server's watches: path -> sessions (connections) that wait (§7.1). Lives and dies with the connection.
#pragma once

#include "engine/core/base/cow.h"
#include "engine/zookeeper/tree/data_tree.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace zab {

enum class WatchKind : std::uint8_t { Data, Exist, Child };
/// What a watch has missed that was left at `since`, or nothing: then it is set again (DataTree.setWatches, §7.3).
std::optional<WatchEventType> missedEvent(const DataTree& tree, WatchKind kind, const std::string& path, Zxid since);

/// ZOOKEEPER-4466, cured in 3.9: a manager knows one mode for a connection and a path, and the newer takes the place of the older.
enum class WatchModes : std::uint8_t { Together, NewestOnly };

/// Two managers, for data and for children. All calls: O(log paths), drop O(paths),
/// trigger with recursive watches O(depth log paths).
class WatchTable {
public:
    /// What a connection has left at a path. Of several modes that one which is told most stands for all of them.
    struct Left {
        WatchMode mode = WatchMode::Standard;
        bool onceToo = false;   ///< a one-shot watch beside a persistent one
    };
    using Table = std::map<std::string, std::map<SessionId, Left>, std::less<>>;

    /// getData, and exists whether found or not. True: a persistent watch of the connection is one-shot from now on (NewestOnly).
    bool addData(const std::string& path, SessionId session, WatchModes modes = {}) { return add(m_data, path, session, WatchMode::Standard, modes); }
    bool addChild(const std::string& path, SessionId session, WatchModes modes = {}) { return add(m_child, path, session, WatchMode::Standard, modes); }   ///< getChildren
    bool add(WatchKind kind, const std::string& path, SessionId session, WatchModes modes = {});
    void addPersistent(const std::string& path, SessionId session, WatchMode mode, WatchModes modes = {});   ///< addWatch: in both managers
    /// removeWatches; false: none was there. Of one kind alone it leaves the persistent ones, unless modes are NewestOnly.
    bool remove(const std::string& path, SessionId session, WatcherType type, WatchModes modes = {});
    bool contains(const std::string& path, WatcherType type) const;                   ///< checkWatches: in 3.8 anybody's watch will do
    /// `mode` is one of the two persistent ones. The session's other watches on the path stay.
    bool removePersistent(const std::string& path, SessionId session, WatchMode mode);
    bool hasPersistent(const std::string& path, SessionId session, WatchMode mode) const;
    std::size_t drop(SessionId session);                        ///< the connection is gone; how many watches went with it
    struct Fired {
        SessionId session;
        WatchEventType type;
        std::string path;
        bool stays = false;   ///< a persistent one
        Acl acl = {};         ///< who may not read is not told
    };
    /// The watches that an applied transaction fires, in order, the one-shot ones being removed; a deletion reaches a session once.
    std::vector<Fired> trigger(const std::vector<TreeChange>& changes);
    void addTo(StateDigest& d) const;   ///< all that can matter (state_digest.cpp)
    bool empty() const { return m_data->empty() && m_child->empty(); }
    const Table& dataWatches() const { return *m_data; }
    const Table& childWatches() const { return *m_child; }

private:
    static const Left* leftIn(const Table& table, const std::string& path, SessionId session);
    int heard(const Cow<Table>& table, WatchMode mode) const;
    bool add(Cow<Table>& table, const std::string& path, SessionId session, WatchMode mode, WatchModes modes);
    bool removeFrom(Cow<Table>& table, const std::string& path, SessionId session);
    bool removeOneShot(Cow<Table>& table, const std::string& path, SessionId session);
    std::size_t dropFrom(Cow<Table>& table, SessionId session);
    std::map<SessionId, bool> take(Cow<Table>& table, const std::string& path, WatchEventType type);   ///< session -> stays

    Cow<Table> m_data;
    Cow<Table> m_child;
    std::int64_t m_recursive = 0;   ///< recursive ones in both
};

}  // namespace zab
