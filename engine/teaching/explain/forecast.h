// SPDX-License-Identifier: GPL-3.0-or-later
// Plays a copy of the world ahead, and notes what matters for one answer.
#pragma once

#include "engine/simulator/facts/reach.h"
#include "engine/simulator/verdicts/clauses.h"
#include "engine/teaching/explain/explanation.h"

#include <optional>

namespace zab::why {

class Forecast {
public:
    /// The forecast records what happens to the leaders, and to the servers and clients in `named`.
    Forecast(World world, Trace trace, Goal goal, std::vector<ActorId> named);
    /// Call this only before play(). It returns false if the world refuses the command.
    bool apply(const Command& command);
    /// Plays a few milliseconds' worth of inputs. True once it is over.
    bool play();

    /// How long it took to reach the goal; 0 if a state held all along.
    std::optional<SimTime> reachedAfter() const;
    /// What became of the goal, if there is one.
    std::optional<Clause> outcome() const;
    /// The few things that mattered most, and the outcome, in order. It may be empty.
    std::vector<Clause> story() const;
    /// The first change of any server's role, or that there was none.
    Clause roles() const;

private:
    bool isState() const {
        using Kind = Goal::Kind;
        return m_goal.kind == Kind::AnyLeader || m_goal.kind == Kind::Leads || m_goal.kind == Kind::Serves ||
               m_goal.kind == Kind::Connected;
    }
    const Client& clientOf(ActorId actor) const;
    void readEvents();
    void noteNews(const Event& e);
    void noteClientNews(const Event& e);
    void judgeEvent(const Event& e);
    /// `since`: the first event of this step.
    void judgeState(EventId since);
    /// The leader under which the goal's state holds now; 0 if it does not hold.
    ServerId leaderOfGoal() const;
    Clause stateReached(ServerId leader, EventId since) const;
    Clause missed() const;
    bool isOver() const;
    template <class... Values>
    Clause now(ClauseId id, const Values&... values) const {
        return clauseOf(id, m_world.now() - m_start, values...);
    }
    Clause leads(ServerId s) const;
    void note(Clause news);

    World m_world;
    Trace m_trace;
    Goal m_goal;
    std::vector<ActorId> m_named;
    std::vector<std::pair<ActorId, std::int64_t>> m_awaited;  ///< the oldest open request of each named client
    SimTime m_start, m_horizon, m_settling;
    EventId m_read = 0;
    std::uint64_t m_lastInput = 0;
    std::vector<Clause> m_news;
    std::optional<Clause> m_firstRoleChange, m_outcome;
    bool m_hadRole = false;  ///< the server that is asked about was not LOOKING at the start
    ServerId m_leader;       ///< This is the last result of leaderOfGoal().
    SimTime m_reached = kNever;
};

}  // namespace zab::why
