// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the claims in a lesson's captions against the run while it plays.
#pragma once

#include "engine/core/base/event.h"
#include "engine/core/base/phrase.h"
#include "engine/teaching/lesson_check/claims.h"

#include <map>
#include <set>

namespace zab {

class Lab;
struct Scenario;

/// The judge is a value, so a copy can follow a copy of the lab independently.
class ClaimJudge {
public:
    struct Refuted {
        Claim claim;
        std::size_t tag = 0;  ///< as given to hear()
        Phrase seen;          ///< This is what was true instead when the caption was shown.
    };

    explicit ClaimJudge(const Scenario& scenario);

    /// Call this after every statement of the script. O(new events + claims that are not due yet).
    void look(const Lab& lab);
    /// Call this just before a caption is shown. Claims that earlier captions announced are now due.
    void nextText(const Lab& lab);
    /// Adds the claims of that caption, or of a text that accompanies it.
    void hear(const std::vector<Claim>& claims, std::size_t tag, const Lab& lab);
    /// Call this at the end of the script, when all remaining claims are due.
    void finish();

    const std::vector<Refuted>& refuted() const { return m_refuted; }
    /// Whether the named server, client, zxid or epoch exists, or existed earlier in the run.
    bool knows(const Mention& named) const;

private:
    struct Open {
        Refuted unless;
        EventId since = 0;  ///< Only events from this one on can fulfill the claim.
    };
    void read(const Event& e);
    bool happened(ActorId who, Claim::Predicate fact, EventId since) const;
    Phrase against(const Claim& claim, EventId since, const Lab& lab) const;
    Phrase againstServer(const Claim& claim, EventId since, const Lab& lab) const;
    Phrase againstClient(const Claim& claim, const Lab& lab) const;
    void refute(Claim::Due upTo);

    int m_servers;
    MyIds m_myIds;
    std::set<ClientId> m_clients;
    std::set<Zxid> m_onDisks;                  ///< These zxids were on the disks before the run began.
    std::map<Epoch, std::int64_t> m_counters;  ///< This has the largest proposed counter of each epoch so far.
    std::map<std::pair<ActorId, Claim::Predicate>, EventId> m_newest;
    ServerId m_lastLeader;
    EventId m_read = 0, m_lastText = 0;
    EventId m_stretch = 0;  ///< This is the last caption before the newest command.
    bool m_wentOn = false;  ///< The run has moved on since the last caption.
    std::vector<Open> m_open;
    std::vector<Refuted> m_refuted;
};

}  // namespace zab
