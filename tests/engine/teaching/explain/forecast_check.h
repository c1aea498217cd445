// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a line of a forecast by playing the whole Lab on, as the window would.
#pragma once

#include "tests/engine/teaching/explain/run_facts.h"

namespace zab::tests {

class ForecastCheck : RunFacts {
public:
    /// `lab` has been played from the event `start` up to the time that the clause names, and `view` is of its end.
    ForecastCheck(const Lab& lab, const ClusterView& view, const Clause& clause, EventId start)
        : RunFacts(lab, view, clause), m_start(start) {}

    bool isTrue() const { return m_clause.id < KeepsLeading ? happensOnTime() : holdsThatLong(); }

private:
    using enum ClauseId;

    bool comes(K kind, ActorId who, const Is& is = {}) const {
        const Event* e = find(kind, who, [&](const Event& one) { return !is || is(one); });
        return e && e->id >= m_start;
    }
    bool comesNow(K kind, ActorId who, const Is& is = {}) const {
        return comes(kind, who, [&](const Event& e) { return e.time == m_view.now && (!is || is(e)); });
    }
    Is atPath(std::size_t n) const {
        return [this, n](const Event& e) { return m_trace.text(e.text) == text(n); };
    }
    static bool looks(const Event& e) { return fields::State{e}.state() == ServerState::Looking; }
    bool isInService(const ServerView& s) const {
        const ServerView* leader = serverIn(m_view, s.leader);
        return isUp(s) && s.serving && leader && isWorkingLeader(*leader) && !isCut(s.id, s.leader);
    }
    bool isServed(const ClientView& c) const {
        return c.connected && !c.frozen && isInService(must(serverIn(m_view, c.server))) && !isCut(c.id, c.server);
    }
    bool isOnNoLeader(const std::string& path) const {
        return count([&](const ServerView& s) { return isWorkingLeader(s) && !s.tree.find(path); }) > 0;
    }

    bool happensOnTime() const {
        const auto hasError = [](ErrorCode error) {
            return [error](const Event& e) { return fields::Call{e}.error() == error; };
        };
        const auto isPeer = [this](const Event& e) { return e.peer == actor(3); };
        switch (m_clause.id) {
            case WillStartLeading:
            case WillLead: return comesNow(K::LeaderEstablished, actor(2));
            case WillHaveQuorum: return isWorkingLeader(server(2));
            case WillStepDown: return comesNow(K::QuorumLost, actor(2));
            case WillLook: return comesNow(K::StateChanged, actor(2), looks);
            case WillChoose: return comesNow(K::StateChanged, actor(2)) && server(2).leader == actor(3);
            case WillServe: return comesNow(K::ServerServing, actor(2)) && server(2).leader == actor(3);
            case WillCommit: return comesNow(K::Committed, {}, about(zxid(2)));
            case WillSurvive: return comesNow(K::LeaderEstablished, actor(3)) && server(3).lastLogged >= zxid(2);
            case WillBeLost:
                return comesNow(K::LeaderEstablished, actor(3)) && !findBy(server(3).log, zxid(2), &LogCell::zxid);
            case WillApply: return server(2).lastProcessed >= zxid(3);
            case WillGet: return comesNow(K::ClientReply, actor(2), hasError(get<ErrorCode>(3)));
            case WillSucceed: return comesNow(K::ClientReply, actor(2), hasError(ErrorCode::Ok));
            case WillReadNew:
                return comesNow(K::ClientReply, actor(2),
                                [this](const Event& e) { return fields::Call{e}.zxid() >= zxid(3); });
            case WillDisconnect: return comesNow(K::ClientDisconnected, actor(2), isPeer);
            case WillConnect: return comesNow(K::ClientConnected, actor(2), isPeer);
            case WillCloseToo:
            case WillExpire:
                return comesNow(K::SessionExpired, {}, [this](const Event& e) {
                    return fields::Session{e}.session() == client(2).lastSession;
                });
            case WillLearn: return comesNow(K::ClientSessionExpired, actor(2));
            case WillAcquire: return comesNow(K::RecipeAcquired, actor(2), atPath(3));
            case WillDelete:
                return isOnNoLeader(text(2)) && (comesNow(K::TxnApplied, {}) || comesNow(K::LeaderEstablished, {}));
            case WillNotify: return comesNow(K::ClientWatchEvent, actor(2), atPath(3));
            case WillArrive: return comesNow(K::PacketDelivered, actor(2));
            default: return false;
        }
    }

    bool holdsThatLong() const {
        const auto isLeader = [this](const ServerView& s) { return isWorkingLeader(s); };
        switch (m_clause.id) {
            case ServesAlone: return m_view.servers.size() == 1 && isInService(server(2));
            case KeepsLeading: return isWorkingLeader(server(2)) && !comes(K::StateChanged, actor(2));
            case KeepsServing: return isInService(server(2)) && !comes(K::StateChanged, actor(2));
            case KeepsSession: return isServed(client(2)) && !comes(K::ClientDisconnected, actor(2));
            case DependsOnRealClients:
                return std::ranges::any_of(m_view.clients, [](const ClientView& c) { return !c.address.empty(); });
            case NoRoleChanges: return !comes(K::StateChanged, {});
            case WontElect: return count(isLeader) == 0;
            case WontLead: return !isWorkingLeader(server(2));
            case StaysOff: return !isRunning(server(2));
            case WontServe: return !isInService(server(2));
            case WontConnect: return !isServed(client(2));
            case WontKeepSession:
                return !isServed(client(2)) || comes(K::ClientConnecting, actor(2), [](const Event& e) {
                    return !fields::Session{e}.session();
                }) || !fields::Session{must(find(K::ClientConnecting, actor(2)))}.session();
            case WontCommit:
                return !comes(K::Committed, {}, about(zxid(2))) &&
                       !comes(K::LeaderEstablished, {},
                              [this](const Event& e) { return fields::Established{e}.lastZxid() >= zxid(2); });
            case WontApply:
                return !comes(K::TxnApplied, actor(2), about(zxid(3))) &&
                       !(isUp(server(2)) && server(2).serving && server(2).lastProcessed >= zxid(3));
            case WontReply: return !comes(K::ClientReply, actor(2));
            case WontReadNew:
                return !comes(K::ClientReply, actor(2), [this](const Event& e) {
                    return atPath(3)(e) && !isForwarded(fields::Call{e}.op()) && fields::Call{e}.zxid() >= zxid(4);
                });
            case WontLearn: return !comes(K::ClientSessionExpired, actor(2));
            case WontAcquire: return !comes(K::RecipeAcquired, actor(2), atPath(3));
            case WontDelete: return !isOnNoLeader(text(2));
            case WontNotify: return !comes(K::ClientWatchEvent, actor(2), atPath(3));
            case WontArrive:
                return !comes(K::PacketDelivered, actor(2),
                              [this](const Event& e) { return fields::Packet{e}.number() == number(3); });
            default: return false;
        }
    }

    EventId m_start;
};

}  // namespace zab::tests
