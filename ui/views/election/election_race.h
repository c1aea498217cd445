// SPDX-License-Identifier: GPL-3.0-or-later
// Who is compared with whom at this step, and which field decides.
#pragma once

#include "ui/views/election/election_facts.h"

#include <array>

namespace zab {

inline constexpr std::size_t kVoteFields = 3;

/// A server's epoch, zxid and myid, and how they compare with those of its rivals.
struct Candidacy {
    std::optional<VoteView> has = {};
    bool isRival = false, isBest = false;
    bool mayJoin = false;  ///< The server is within reach of an open election that it could still win.
    std::optional<VoteComparison::Field> decides = {};  ///< The field that decides between this server and its rivals.
    /// The field on which the server lost, if that comes before the deciding field.
    std::optional<VoteComparison::Field> lostBy = {};
};

struct ElectionRace {
    std::map<ServerId, Candidacy> candidates;
    /// The field that decides, unless the sides of a partition have a race each.
    std::optional<VoteComparison::Field> decides = {};
    std::array<QString, kVoteFields> verdicts = {};  ///< "equal", "decides", "not needed"
    std::optional<Round> round = {};
    bool isVoting = false;  ///< servers that have just decided still show their ballots
    /// The election that the step is about cannot elect anybody unless something changes.
    bool isHopeless = false;
    QString remark = {};          ///< A note about what the rows cannot show.
    EventId decision = kNoEvent;  ///< The event of the comparison that is shown.
};

ElectionRace electionRaceOf(const ViewInput& in);

}  // namespace zab
