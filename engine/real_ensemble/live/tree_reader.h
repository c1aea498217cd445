// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a live ensemble's tree through one session, and keeps that session alive through elections and restarts.
#pragma once

#include "engine/real_ensemble/live/read_session.h"
#include "engine/real_ensemble/live/role_tracker.h"
#include "engine/real_ensemble/live/tree_walk.h"

#include <QElapsedTimer>

namespace zab::real::live {

class TreeReader {
public:
    struct Surroundings {
        RateLimiter& limiter;
        const QElapsedTimer& clock;
        Millis timeoutMs;
        const RoleTracker& roles;
        /// The observation's `server` is a host index, and its time is not set.
        std::function<void(Observation)> tell;
        /// /zookeeper/config lists the members as conf does, and needs no whitelist.
        std::function<void(const WordReply&)> tellMembers;
    };

    TreeReader(const Hosts& hosts, Surroundings surroundings);

    /// Does what is due, as far as the rate limit allows.
    void advance();
    void want(const std::string& path) { m_walk.want(path); }
    /// A server has begun to serve, so earlier failures say nothing about the next attempt.
    void retrySoon() { m_failures = 0, m_connectAt = 0; }
    /// Returns one warning for each kind of obstacle that still exists.
    QStringList warnings() const;

private:
    void connect(Millis now);
    void leaveReadOnlyServer();
    void ask(Millis now);
    std::optional<ZnodeRead> nextRead(Millis now);
    void publish(Millis now);
    void onConnected(bool isNewSession);
    void onReply(const ZnodeReply& reply);
    void takeMembers(const Reply& reply);
    void onDisconnected();
    void tell(const TreeWalk::Obstacle& obstacle, const ZnodeReply& reply);
    void note(const QString& text, const QString& request, const QString& reply);
    QString hostText() const { return m_hosts.addresses[m_session.host()].text(); }

    Hosts m_hosts;
    Surroundings m_around;
    TreeWalk m_walk;
    std::map<TreeWalk::Obstacle::Kind, TreeWalk::Obstacle> m_obstacles;
    int m_deniedCount = 0, m_failures = 0;
    std::optional<Millis> m_connectedAt;
    std::optional<Zxid> m_membersZxid;  ///< at which the members were last read from outside the chroot
    bool m_wasReadOnly = false;
    std::size_t m_nextHost = 0;
    std::int64_t m_bytesHeard = 0;
    Millis m_connectAt = 0, m_heardAt = 0, m_sentAt = 0, m_publishedAt = 0, m_membersAt = 0;
    ReadSession m_session;
};

}  // namespace zab::real::live
