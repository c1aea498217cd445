// SPDX-License-Identifier: GPL-3.0-or-later
// What clients are told to do: calls, recipes, services, and what happens to their processes. Private to the files of the commands.
#pragma once

#include "engine/simulator/world/command_frame.h"

#include <algorithm>
#include <utility>

namespace zab {

class ClientCommands : CommandFrame {
public:
    using CommandFrame::CommandFrame;

    Phrase operator()(const ConnectClient& c);
    Phrase operator()(const ClientCall& c);
    Phrase operator()(const CloseClient& c);
    Phrase operator()(const CrashClient& c);
    Phrase operator()(const StartRecipe& c);
    Phrase operator()(const LeaveRecipe& c);
    Phrase operator()(const UseResource& c);
    Phrase operator()(const ClientLoad& c);
    Phrase operator()(const SetTraffic& c);
    Phrase operator()(const SetCallbackTime& c);
    Phrase operator()(const FreezeClient& c);
    Phrase operator()(const StandAt& c);
    Phrase operator()(const LookupService& c);
    Phrase operator()(const RealOpen& c);
    Phrase operator()(const RealSend& c);
    Phrase operator()(const RealHangUp& c);

private:
    /// A command for a range of clients: checked for all of them before anything is done for one.
    template <class C, class Check, class Act>
    Phrase each(C c, Check check, Act act) {
        const int first = c.client.value, last = std::max(first, c.last.value);
        c.last = {};
        for (int i = first; i <= last && !m_thawing; ++i) {
            c.client = ClientId{i};
            if (auto why = check(c); !why.empty()) return why;
        }
        if (!m_thawing) begin();
        for (int i = first; i <= last; ++i) {
            c.client = ClientId{i};
            act(c);
        }
        return {};
    }
    /// What its application does next; a frozen one does it when it goes on.
    template <class C, class F>
    void tell(const C& c, F f) {
        if (!m_thawing && host(c.client).frozen) m_w.editClient(c.client).told.push_back(c);
        else onClient(c.client, f);
    }
    template <class F>
    Phrase onClient(ClientId c, F f) {
        m_w.m_effects.begin(c);
        m_w.m_input = m_command;
        Client& client = m_w.editClient(c).client;
        f(client);
        client.runRecipes(m_w.m_now, m_w.m_effects);
        m_w.carry(c, m_trace);
        return {};
    }
    void moveToSideOf(ClientId client, ServerId server);
    void make(ClientId c) { m_w.makeClients(c); }
    /// A client without a session may still provide and look up: not every registry asks for one.
    Phrase noProcess(ClientId c) const {
        if (isRealClient(c)) return say::isRealClient(c);
        if (c.value < 1 || c.value > static_cast<int>(m_w.m_clients.size())) return say::noSuchClient(c);
        const Client::State state = m_w.m_clients[static_cast<std::size_t>(c.value - 1)]->client.state();
        if (state == Client::State::Idle || state == Client::State::Dead || state == Client::State::Closed) return say::clientIsNotRunning(c);
        return {};
    }
    /// As clientCommand, but without a session it may still do this: not every registry asks for one.
    template <class C, class F>
    Phrase serviceCommand(const C& c, F f) {
        if (!m_thawing) {
            if (auto why = noProcess(c.client); !why.empty()) return why;
            begin();
            if (host(c.client).frozen) {
                m_w.editClient(c.client).told.push_back(c);
                return {};
            }
        }
        f();
        return {};
    }
    const ClientHost& host(ClientId c) const { return *m_w.m_clients[static_cast<std::size_t>(c.value - 1)]; }
    Phrase noClient(ClientId c) const {
        const bool there = c.value >= 1 && c.value <= static_cast<int>(m_w.m_clients.size());
        return there ? Phrase() : say::noSuchClient(c);
    }
    Phrase noSocket(ClientId c) const { return isRealClient(c) && noClient(c).empty() && host(c).client.isLinked() ? Phrase() : say::hasNoSocket(c); }
    Phrase noSession(ClientId c) const {
        if (isRealClient(c)) return say::isRealClient(c);
        if (auto why = noClient(c); !why.empty()) return why;
        const Client::State state = host(c).client.state();
        if (state == Client::State::Dead || state == Client::State::Closed || state == Client::State::Expired)
            return say::clientHasNoSession(c);
        return {};
    }
    template <class C, class F>
    Phrase clientCommand(const C& c, F f) {
        if (!m_thawing) {
            if (auto why = noSession(c.client); !why.empty()) return why;
            begin();
        }
        tell(c, f);
        return {};
    }
    // The application goes on where it stood: it believes that no time has passed. Then its SendThread, which stood in select, reads from the socket
    // (ClientCnxnSocketNIO.doTransport). If a packet lies there, that is only its length, and the clock is looked at before the rest; the end of the
    // stream ends the connection at once.
    void thaw(ClientHost& h) {
        std::vector<PendingInput> arrived = std::exchange(h.arrived, {});
        const auto first = std::find_if(arrived.begin(), arrived.end(), [](const PendingInput& in) { return in.kind == InputKind::Packet; });
        const bool hasEnded = first != arrived.end() && std::holds_alternative<Disconnect>(first->message);
        std::stable_partition(arrived.begin(), arrived.end(), [hasEnded](const PendingInput& in) {
            return hasEnded ? in.kind == InputKind::Packet : in.kind == InputKind::Timer && in.timer == TimerKind::ClientWake;
        });
        dueNow(std::move(arrived));
        m_thawing = true;
        for (const Command& c : std::exchange(h.told, {})) std::visit([&](const auto& one) { if constexpr (requires { (*this)(one); }) (*this)(one); }, c);
    }

    bool m_thawing = false;   ///< what comes now was said earlier
};

}  // namespace zab
