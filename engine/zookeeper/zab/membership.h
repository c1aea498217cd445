// SPDX-License-Identifier: GPL-3.0-or-later
// The list of servers as reconfig changes it (QuorumVerifier, §3.11).
#pragma once

#include "engine/zookeeper/zab/config.h"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace zab {

/// One line "server.4=host:2888:3888:participant;host:2181".
struct MemberLine {
    std::string host;
    int quorumPort = 0, electionPort = 0;
    bool observer = false;
    std::string forClients;  ///< "host:port"; empty: the line names none
    bool operator==(const MemberLine&) const = default;
};

struct Membership {
    std::map<std::int64_t, MemberLine> members;  ///< by myid
    Zxid version;  ///< of the transaction that has made it; 0: as in the files of the beginning

    bool isVoter(std::int64_t id) const { return members.contains(id) && !members.at(id).observer; }
    /// Returns the content of /zookeeper/config.
    std::string text() const;
    /// That zoo.cfg with this list. Whom the lab does not have it leaves out.
    EnsembleConfig in(EnsembleConfig config) const;
    /// Takes in one line, in the place of an older one of that server. False: it is none, or has the address of
    /// another.
    bool read(std::string_view line);

    static Membership of(const EnsembleConfig& config);
    /// Of text(); nothing if it is none.
    static std::optional<Membership> fromText(std::string_view text);
    /// The line that the lab gives one of its own servers.
    static MemberLine usualLine(const EnsembleConfig& config, ServerId server, bool observer);
};
using MembershipRef = std::shared_ptr<const Membership>;

}  // namespace zab
