// SPDX-License-Identifier: GPL-3.0-or-later
// Which server id each given host has, and which members of the ensemble were not given.
#pragma once

#include "engine/real_ensemble/live/hosts.h"
#include "engine/real_ensemble/live/word_reply.h"
#include "engine/real_ensemble/observed/observation.h"

#include <map>

namespace zab::real::live {

class ServerRoster {
public:
    explicit ServerRoster(std::vector<HostAddress> addresses);

    /// Takes the replies to conf and srvr. True if an id, or what is known of it, has changed.
    bool take(std::size_t host, const WordReply& reply);
    /// Works like take(), but reads only the membership from the reply.
    bool takeMembers(const WordReply& reply);

    MyId idOf(std::size_t host) const { return m_naming.ids[host]; }
    /// Returns the servers sorted by id.
    std::vector<ObservedServer> servers() const;
    /// Whether servers() are the members of the ensemble, and not just the hosts that the user gave.
    bool knowsVoters() const { return m_naming.knowsVoters; }
    /// Whether there is a list of members, and a host for each voter in it. The hosts' ids may be guessed.
    bool hasHostForEachVoter() const;
    /// Where each id comes from, and which servers are not watched.
    std::vector<Observation> introductions() const;
    /// Warns about hosts that were numbered by their position in the list, or that have the same id.
    QStringList warnings() const;

private:
    struct Member {
        QString host, clientHost;
        quint16 clientPort = 0;
        bool isObserver = false;
        std::vector<LineRef> lines;
    };
    struct Told {
        MyId id = kNoServer;
        bool isObserver = false, isStandalone = false;
        std::vector<LineRef> lines;
    };
    struct Naming {
        std::vector<MyId> ids;               ///< by host
        std::vector<Certainty> certainties;  ///< Each id has one. Unknown means that the host got the first free id.
        std::map<MyId, bool> observes;       ///< whether each server is an observer
        bool knowsVoters = false;
        bool operator==(const Naming&) const = default;
    };

    bool rename() { return std::exchange(m_naming, naming()) != m_naming; }
    MyId memberAt(const HostAddress& address) const;
    Naming naming() const;
    bool hasGuessed() const;

    std::vector<HostAddress> m_addresses;
    std::vector<Told> m_told;
    std::map<MyId, Member> m_members;
    Naming m_naming;
};

}  // namespace zab::real::live
