// SPDX-License-Identifier: GPL-3.0-or-later
// The client as the ground that its recipes stand on: it makes their calls, and tells them what came of them.
#include "engine/zookeeper/client/client.h"

#include <algorithm>
#include <utility>

namespace zab {

bool Client::startRecipe(SimTime now, const RecipeOptions& options, Effects& out) {
    return m_recipes.start(now, m_id, m_session, options, out);
}

bool Client::leaveRecipe(SimTime now, const std::string& path, Effects& out) { return m_recipes.leave(now, m_id, m_session, path, out); }

// The library around the handle is told of its states. True: the session has expired.
bool Client::hearEvents(SimTime now) {
    bool expired = false;
    for (ClientEvent& e : m_events.takeCalled()) {
        const LinkState link = e.state == KeeperState::SyncConnected ? LinkState::Up : e.state == KeeperState::Disconnected || e.state == KeeperState::ConnectedReadOnly ? LinkState::Down : LinkState::Over;
        if (e.type == WatchEventType::None) m_suspended = link == LinkState::Down ? now : kNever;
        expired |= e.state == KeeperState::Expired;
        m_recipes.heard({e.type, link, std::move(e.path)});
    }
    return expired;
}

// ConnectionStateManager.checkSessionExpiration: after the session's timeout in SUSPENDED, Curator does not wait for a server's word.
// Whoever is not told of it, because callbacks before it take too long, gets a new handle after another timeout.
bool Client::endSessionByClock(SimTime now, Effects& out) {
    if (!m_recipes.curator() || now < lostAt()) return false;
    const SimTime suspended = now - std::exchange(m_suspended, now);
    if (!isAlive() || m_closing) return m_state == State::Expired;
    out.decided(RuleId::CuratorEndsSession, {m_session.value, suspended.us, m_negotiated.us});
    if (m_state == State::Connected || m_state == State::Connecting) out.send(m_server, m_connection, Disconnect{});
    endForGood(now, State::Expired, 1, out);
    tell(now, KeeperState::Expired, out);
    return hearEvents(now);
}

// After every input: answers and callbacks lead to calls, and calls that are refused at once to answers.
void Client::runRecipes(SimTime now, Effects& out) {
    const bool expired = hearEvents(now);
    const bool hasJob = m_traffic.state() != TrafficJob::State::Off;
    const SimTime jobAt = hasJob ? runTraffic(now, out) : kNever;
    if ((m_recipes.empty() && !hasJob) || m_state == State::Dead) return;
    if ((expired || endSessionByClock(now, out)) && !m_stopped) {
        out.decided(RuleId::LibraryOpensSession, {m_session.value});
        connect(now, {}, m_wanted, out);
    }
    makeCalls(now, out);
    while (m_recipes.hasWork()) {
        m_recipes.work(now, m_id, m_session, out);
        makeCalls(now, out);
    }
    const SimTime at = std::min({m_recipes.deadline(), m_recipes.curator() ? lostAt() : kNever, jobAt});
    if (at == m_recipeTimer) return;
    m_recipeTimer = at;
    out.timer(TimerKind::ClientRecipe, at);
}

void Client::makeCalls(SimTime now, Effects& out) {
    for (Recipes::Wanted& w : m_recipes.takeCalls()) {
        const Request request = w.request;
        const CallManner manner{false, w.recipe};   // whoever watches is named after its recipe
        m_recipes.sent(m_nextXid, std::move(w));
        call(now, request, out, manner);
    }
}

}  // namespace zab
