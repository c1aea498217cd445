// SPDX-License-Identifier: GPL-3.0-or-later
// Holds the claims of a lesson's texts against its run, while that is played.
#pragma once

#include "engine/core/base/event.h"
#include "engine/core/base/phrase.h"
#include "engine/teaching/lesson_check/claims.h"

#include <map>
#include <set>

namespace zab {

class Lab;
struct Scenario;

/// A value: a copy goes on by itself, as a copy of the lab does.
class ClaimJudge {
public:
    struct Refuted {
        Claim claim;
        std::size_t tag = 0;  ///< as given to hear()
        Phrase seen;          ///< instead, at the moment of its text
    };

    explicit ClaimJudge(const Scenario& scenario);

    /// After every statement of the script. O(new events + claims that are not due yet).
    void look(const Lab& lab);
    /// The script has come to a text, and has not said it yet: what was announced before is due.
    void nextText(const Lab& lab);
    /// Claims of that text, or of what stands beside it.
    void hear(const std::vector<Claim>& claims, std::size_t tag, const Lab& lab);
    /// The script has ended: all is due.
    void finish();

    const std::vector<Refuted>& refuted() const { return m_refuted; }
    /// It exists, or did at some time so far.
    bool knows(const Mention& named) const;

private:
    struct Open {
        Refuted unless;
        EventId since = 0;  ///< what happens counts from here on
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
    std::set<Zxid> m_onDisks;                  ///< before the run
    std::map<Epoch, std::int64_t> m_counters;  ///< of every epoch that there was: the largest that was proposed
    std::map<std::pair<ActorId, Claim::Predicate>, EventId> m_newest;
    ServerId m_lastLeader;
    EventId m_read = 0, m_lastText = 0;
    EventId m_stretch = 0;  ///< the text behind which the newest command came
    bool m_wentOn = false;  ///< since the last text
    std::vector<Open> m_open;
    std::vector<Refuted> m_refuted;
};

}  // namespace zab
