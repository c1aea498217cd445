// SPDX-License-Identifier: GPL-3.0-or-later
// Finds what a lesson's caption names, and what its English wording claims about the run. Only plain statements count.
// Past, conditional and negated sentences, beliefs and questions claim nothing, because false alarms would teach
// authors to ignore real ones.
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
    std::int64_t value = 0;       ///< This is Zxid::value for a zxid, and the myid for a server.
    std::size_t at = 0, end = 0;  ///< These are byte offsets in the text. For an epoch, they cover only the number.
    /// "S3", "C1", "2.8", "epoch 2".
    std::string name() const;
};

/// Returns the mentions in an English or Chinese text, in order. "1.5 s" and "3.9.5" are not zxids. "3.9" counts as a
/// zxid, although it may be a release. O(length).
std::vector<Mention> mentionsIn(std::string_view text);
/// Returns what `text` names and `other` does not, each once. An epoch counts as named wherever its number appears,
/// because each language puts different words before it.
std::vector<Mention> mentionsMissing(std::string_view text, std::string_view other);

struct Claim {
    enum class Predicate : std::uint8_t {
        Exists,  ///< `named` exists, or existed earlier.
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
        Soon = 1,  ///< The claim may announce an event, which must happen before the run reaches its next caption.
        Ever = 2,
    };
    Predicate fact = Predicate::Exists;
    Due due = Due::Now;
    std::string words{};  ///< These words of the text make the claim.
    Mention named{};
    ActorId who{};
    ServerId other{};         ///< whom it follows, votes for, is connected to, is cut off from; 0: anybody
    std::int64_t number = 0;  ///< an epoch, Zxid::value, or what was read
    std::string path{};
};

/// Returns the claims in an English caption. O(length).
std::vector<Claim> claimsIn(std::string_view text, const MyIds& myIds = {});

}  // namespace zab
