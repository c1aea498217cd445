// SPDX-License-Identifier: GPL-3.0-or-later
// Watches a running ensemble, and keeps what it has seen. It lives in its owner's thread and never blocks it.
#pragma once

#include "engine/real_ensemble/live/role_tracker.h"
#include "engine/real_ensemble/live/server_roster.h"
#include "engine/real_ensemble/live/tree_reader.h"
#include "engine/real_ensemble/live/word_probe.h"
#include "engine/real_ensemble/observed/observed_input.h"

namespace zab::real::live {

struct WatchOptions {
    int requestsPerSecond = 50;
    int pollMs = 500;      ///< between two srvr to one host; longer with more than five hosts
    int timeoutMs = 3000;  ///< for any reply
    std::int64_t mostBytes = std::int64_t{256} << 20;  ///< of history, estimated
};

class Watcher : public QObject {
    Q_OBJECT
public:
    /// Starts watching immediately.
    explicit Watcher(Hosts hosts, WatchOptions options = {}, QObject* parent = nullptr);

    const Hosts& hosts() const { return m_hosts; }
    /// Returns everything that the signals have reported so far, in O(observations).
    ObservedInput seen() const;
    /// The user has selected or opened this znode.
    void want(const std::string& path);
    /// Returns sentences that say what keeps the watcher from seeing everything.
    QStringList warnings() const;
    /// Returns the number of observations reported so far.
    std::size_t size() const { return m_told; }
    bool hasReachedAServer() const { return m_hasReached; }
    std::int64_t requests() const { return m_limiter.requests(); }

    bool isWatching() const { return m_tick.isActive(); }
    /// Closes the session and all connections. What was seen stays.
    void stop();

signals:
    /// seen() has to be shown from its start: at first, and whenever the servers or their ids have changed.
    void began();
    void grew(const std::vector<zab::real::Observation>& observations);
    /// The history has reached its limit, and watching has stopped.
    void filled();

private:
    struct Poll {
        std::unique_ptr<WordProbe> probe;
        Millis srvrAt = 0, mntrAt = 0;
        bool needsConf = false, hasReplied = false;
    };

    void tick();
    void noteOwnPause();
    void poll(std::size_t host, Millis now);
    void onReply(std::size_t host, const WordReply& reply);
    void digest(std::size_t host, const WordReply& reply);
    void begin();
    void keep(Observation observation, std::optional<WallTime> at = {});
    Observation named(Observation observation) const;

    Hosts m_hosts;
    WatchOptions m_options;
    QElapsedTimer m_clock;
    RateLimiter m_limiter;
    RoleTracker m_roles;
    ServerRoster m_roster;
    std::vector<Poll> m_polls;
    std::unique_ptr<TreeReader> m_reader;
    /// Replies wait here up to a second for the other hosts, so that the ids and the leader are known from the start.
    std::vector<std::pair<std::size_t, WordReply>> m_firstReplies;
    std::vector<Observation> m_history;  ///< names servers by host index, because their ids may be learned later
    std::size_t m_told = 0;
    std::int64_t m_bytes = 0;
    WallTime m_beganAt, m_tickedAt = 0;
    bool m_hasBegun = false, m_isRenamed = true, m_hasReached = false;
    QTimer m_tick;
};

}  // namespace zab::real::live
