// SPDX-License-Identifier: GPL-3.0-or-later
// The client as the process of a TrafficJob.
#include "engine/zookeeper/client/client.h"

#include <limits>

namespace zab {

SimTime Client::runTraffic(SimTime now, Effects& out) {
    const RecipePart* turn = m_recipes.find(kTrafficLock);
    const bool takesTurns =
        turn && (turn->state != RecipeState::Done || !turn->znode.empty()) && !m_recipes.hasGivenUp(kTrafficLock);
    if (m_traffic.state() == TrafficJob::State::Stopping) {
        m_traffic.setState(TrafficJob::State::Off);
        m_recipes.die(out);  // the end of the session removes their znodes
        if (isAlive() && !m_closing) close(now, out);
        return kNever;
    }
    const bool starts = m_traffic.state() == TrafficJob::State::Starting;
    m_traffic.setState(TrafficJob::State::Running);
    if (starts && (!isAlive() || m_closing || m_state == State::Idle)) connect(now, {}, {}, out);
    if (m_state != State::Connected || m_closing) return kNever;
    if (!takesTurns && now >= m_traffic.nextTick()) {
        RecipeOptions lock;
        lock.path = kTrafficLock;
        lock.hold = msec(1500);
        lock.times = std::numeric_limits<std::int32_t>::max();
        startRecipe(now, lock, out);
    }
    for (Request& request : m_traffic.takeCalls(now, m_session, m_watches.child().contains(TrafficJob::kWorkers)))
        call(now, std::move(request), out);
    return m_traffic.nextTick();
}

}  // namespace zab
