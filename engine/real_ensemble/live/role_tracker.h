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

    /// Their times are not set.
    std::vector<Observation> take(std::size_t host, const WordReply& reply);
    /// No host was asked for a while. Their next replies count as news.
    std::vector<Observation> loseSight();

    bool serves(std::size_t host) const { return m_hosts[host].sight == Sight::Serving; }
    bool leads(std::size_t host) const { return serves(host) && m_hosts[host].state == ServerState::Leading; }
    /// False if its last reply shows that connecting would be of no use.
    bool mayTakeClients(std::size_t host) const;
    bool isReachable(std::size_t host) const;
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
        std::vector<LineRef> roleLines;
        std::array<bool, 3> forbids = {};
    };

    void takeStatus(std::size_t host, const WordReply& reply);
    void takeRole(std::size_t host, ServerState state, Zxid zxid, const WordReply& reply);
    void takePosition(std::size_t host, Zxid zxid, const WordReply& reply);
    void takeMetrics(std::size_t host, const WordReply& reply);
    /// False if it was seen like that before.
    bool see(std::size_t host, Sight sight, const WordReply& reply);
    Observation& add(std::size_t host, Observed what, std::vector<LineRef> lines, const QString& text = {});

    std::vector<Known> m_hosts;
    std::vector<Observation> m_found;
};

/// `hosts` is a list for people to read.
QString notWhitelistedSentence(FourLetterWord word, const QString& hosts);

}  // namespace zab::real::live
