// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the replies to four-letter words into observations: one for each change. Servers are named by host index.
#pragma once

#include "engine/real_ensemble/live/word_reply.h"
#include "engine/real_ensemble/observed/observation.h"

#include <array>

namespace zab::real::live {

class RoleTracker {
public:
    explicit RoleTracker(std::size_t hosts) : m_hosts(hosts) {}

    /// The returned observations have no times yet.
    std::vector<Observation> take(std::size_t host, const WordReply& reply);
    /// Call it after take(). With leaderServes=no, a leader replies like a server that has no role.
    std::vector<Observation> inferLeader(bool seesAllVoters);
    /// Call this after a gap in polling, so that each host's next reply counts as a change.
    std::vector<Observation> loseSight();

    bool serves(std::size_t host) const { return m_hosts[host].sight == Sight::Serving; }
    bool leads(std::size_t host) const { return serves(host) && m_hosts[host].state == ServerState::Leading; }
    bool isReadOnly(std::size_t host) const { return m_hosts[host].sight == Sight::ReadOnly; }
    /// Returns false if the host's last reply shows that it does not serve the ensemble's current tree.
    bool mayHaveQuorum(std::size_t host) const { return serves(host) || m_hosts[host].sight == Sight::Secretive; }
    bool anyMayHaveQuorum(std::size_t except) const;
    bool isReachable(std::size_t host) const;
    /// Whether the host accepts connections but has never replied, like a port that waits for a TLS handshake.
    bool mayNeedTls(std::size_t host) const { return m_hosts[host].isSilent && !m_hosts[host].hasReplied; }
    /// For some time, learners have served clients while no host has led and some host has not served.
    bool mayHideLeader() const;
    bool forbids(std::size_t host, FourLetterWord word) const {
        return m_hosts[host].forbids.at(static_cast<std::size_t>(word));
    }

private:
    enum class Sight : std::uint8_t { None, Down, Unreachable, Secretive, Foreign, NotServing, ReadOnly, Serving };
    struct Known {
        Sight sight = Sight::None;
        ServerState state = ServerState::Looking;
        MyId leader = kNoServer;
        Epoch epoch = 0;
        Certainty certainty = Certainty::Logged;  ///< of the leader and the epoch
        std::optional<Zxid> zxid;
        std::int64_t clients = -1;
        std::optional<int> syncedFollowers;
        std::vector<LineRef> roleLines;  ///< from the reply that told its role, or that it does not serve
        std::int64_t steadyReplies = 0;  ///< replies to srvr since any host last changed
        bool isSilent = false, hasReplied = false;
        std::array<bool, 3> forbids = {};
    };

    /// A learner that serves; nullptr if there is none, or if a host leads.
    const Known* learnerWithoutLeader() const;
    std::optional<std::size_t> onlyPossibleLeader() const;
    void takeStatus(std::size_t host, const WordReply& reply);
    void takeRole(std::size_t host, ServerState state, Zxid zxid, const WordReply& reply);
    void takePosition(std::size_t host, Zxid zxid, const WordReply& reply);
    void takeMetrics(std::size_t host, const WordReply& reply);
    /// Returns false if the host was already in that state.
    bool see(std::size_t host, Sight sight, const WordReply& reply);
    Observation& add(std::size_t host, Observed what, std::vector<LineRef> lines, const QString& text = {});

    std::vector<Known> m_hosts;
    std::optional<std::size_t> m_hiddenLeader;
    std::vector<Observation> m_found;
};

/// `hosts` is a list for people to read.
QString notWhitelistedSentence(FourLetterWord word, const QString& hosts);

}  // namespace zab::real::live
