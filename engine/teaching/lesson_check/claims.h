// SPDX-License-Identifier: GPL-3.0-or-later
// What a text of a lesson names, and what its English claims of the run. Only plain forms are understood: whatever is
// past, conditional, negated, a belief or a question claims nothing, for a false alarm would teach an author to ignore
// the true ones.
#pragma once

#include "engine/core/base/my_ids.h"
#include "engine/core/base/types.h"

#include <string>
#include <string_view>
#include <vector>

namespace zab {

/// A server, a client, a zxid or an epoch in a text.
struct Mention {
    enum class Kind : std::uint8_t {
        Server,
        Client,
        Zxid,
        Epoch,
    } kind = Kind::Server;
    std::int64_t value = 0;       ///< of a zxid: Zxid::value; of a server: its myid
    std::size_t at = 0, end = 0;  ///< bytes of the text; of an epoch those of its number
    /// "S3", "C1", "2.8", "epoch 2".
    std::string name() const;
};

/// In English or Chinese, in their order. "1.5 s" and "3.9.5" are no zxids; "3.9" may be a release, and counts as one.
/// O(length).
std::vector<Mention> mentionsIn(std::string_view text);
/// What `text` names and `other` does not, each once. An epoch counts as named where its number stands, for each
/// language puts other words before it.
std::vector<Mention> mentionsMissing(std::string_view text, std::string_view other);

struct Claim {
    enum class Predicate : std::uint8_t {
        Exists,  ///< `named` does, or did
        // How things are
        Leads,
        LeadsInEpoch,
        IsCalledLeader,  ///< "the leader S3": it leads, or was the last to
        Follows,
        IsLooking,
        IsObserving,
        HasEpoch,
        EndsAt,
        HasTxn,
        HasApplied,
        HasZnode,
        HasLargestId,
        VotesFor,
        IsElected,
        IsDown,
        IsUp,
        Serves,
        HasCrashed,
        IsFrozen,
        IsCutOff,  ///< from `other`
        Holds,
        IsClientOf,
        HasRead,
        HasAnswer,
        // What happens, a moment ago or from now on
        Crashes,
        Starts,
        Returns,
        Freezes,
        Fails,  ///< in any way
        LosesNetwork,
        Connects,
        Calls,
        Releases,
    };
    /// When a claim has to be true. The values rank the deadlines, the earliest first.
    enum class Due : std::uint8_t {
        Now = 0,
        Soon = 1,  ///< it may announce what comes: before the run has gone on to its next text
        Ever = 2,
    };
    Predicate fact = Predicate::Exists;
    Due due = Due::Now;
    std::string words{};  ///< that say so
    Mention named{};
    ActorId who{};
    ServerId other{};         ///< whom it follows, votes for, is connected to, is cut off from; 0: anybody
    std::int64_t number = 0;  ///< an epoch, Zxid::value, or what was read
    std::string path{};
};

/// Of an English text that is said to a class. O(length).
std::vector<Claim> claimsIn(std::string_view text, const MyIds& myIds = {});

}  // namespace zab
