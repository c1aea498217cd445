// SPDX-License-Identifier: GPL-3.0-or-later
// Who is compared with whom at this step, and which field decides.
#pragma once

#include "ui/views/election/election_facts.h"

#include <array>

namespace zab {

inline constexpr std::size_t kVoteFields = 3;

/// A server's epoch, zxid and myid, and what they are worth.
struct Candidacy {
    std::optional<VoteView> has = {};
    bool isRival = false, isBest = false;
    bool mayJoin = false;  ///< it is within reach of an open election, which it could still win
    std::optional<VoteComparison::Field> decides = {};  ///< among its rivals
    std::optional<VoteComparison::Field> lostBy = {};   ///< if it was out before that field
};

struct ElectionRace {
    std::map<ServerId, Candidacy> candidates;
    /// The field that decides, unless the sides of a partition have a race each.
    std::optional<VoteComparison::Field> decides = {};
    std::array<QString, kVoteFields> verdicts = {};  ///< "equal", "decides", "not needed"
    std::optional<Round> round = {};
    bool isVoting = false;        ///< servers that have just decided still show their ballots
    bool isHopeless = false;      ///< as things stand, the race that the step is about elects nobody
    QString remark = {};          ///< what the rows cannot show
    EventId decision = kNoEvent;  ///< of the one comparison that is shown
};

ElectionRace electionRaceOf(const ViewInput& in);

}  // namespace zab
