// SPDX-License-Identifier: GPL-3.0-or-later
// The door for real clients: a port for each server. What they send becomes commands, and what the lab sends them
// becomes bytes. It decides only what is a socket's matter.
#pragma once

#include "engine/core/base/phrase.h"
#include "engine/runtime/serve/client_socket.h"
#include "engine/runtime/serve/gateway_options.h"
#include "engine/simulator/world/command.h"

#include <QObject>

#include <functional>
#include <map>
#include <memory>
#include <set>

class QTcpServer;

namespace zab {

struct PendingInput;

/// Lives in its host's thread. On arrived() the host calls feed(), lets the lab run with deliver() as its tap, and then
/// flush().
class Gateway : public QObject {
    Q_OBJECT
public:
    /// How it reaches the run.
    struct Run {
        std::function<const World&()> world;
        std::function<void(const Command&)> execute;
        std::function<void()> settle;  ///< after a handful of commands: the host may carry out what is due
    };
    Gateway(GatewayOptions options, Run run);
    ~Gateway() override;

    /// Takes the ports of so many servers. Empty, or why not.
    Phrase open(int servers);
    GatewayState state() const;
    void setAnswersPings(bool answers) { m_options.answersPings = answers; }

    /// Why a person may not give this command: it would speak for a client that is connected. Empty if they may.
    Phrase refusal(const Command& command) const;

    /// Handles what has arrived. While the run is rewound, `mayExecute` is false, and the gateway answers only pings.
    void feed(bool mayExecute = true);
    void deliver(const PendingInput& packet);
    /// Sends what was delivered. Unless the run is rewound, it also opens and closes ports as servers start and stop.
    void flush(bool isPresent = true);
    /// For a run that goes on faster than the clients ping, as in a step: pings in their place, if it answers their
    /// pings. O(sockets).
    void keepAlive(const std::function<void(const Command&)>& execute);
    /// A server that serves has not answered a greeting yet: clients wait only seconds for that. O(sockets).
    bool isAnybodyGreeting() const;
    /// The run that they knew is gone; they may come again.
    void dropClients();
    /// The same, for somebody has done something else in their past.
    void leaveTheirBranch() { m_hasLeftTheirBranch = m_hasLeftTheirBranch || !m_ofClient.empty(), dropClients(); }

signals:
    /// There is something for feed().
    void arrived();
    /// The port of a server that has started again is taken by now; it is tried again.
    void portLost(int port);

private:
    struct Port : PortFacts {
        QTcpServer* listener = nullptr;
        std::uint32_t process = 0;
        bool isLost = false;
        std::map<std::string, int> fromAddress;
    };
    Port& portOf(ServerId server) { return m_ports[static_cast<std::size_t>(server.value - 1)]; }
    bool listen(Port& port);
    void follow(Port& port);
    void accept(Port& port, qintptr descriptor);
    void settle();
    void wake(ClientSocket& socket);
    void touch(ClientSocket& socket);
    /// False: there is more, which has to wait.
    bool read(ClientSocket& socket, bool mayExecute);
    void greet(ClientSocket& socket, std::string_view frame);
    void request(ClientSocket& socket, std::string_view frame);
    bool answersPing(ClientSocket& socket, std::string_view frame, bool mayExecute);
    void pingIfDue(ClientSocket& socket,
                   const std::function<void(const Command&)>& execute);  ///< in the client's place
    void tellWord(ClientSocket& socket);
    ClientSocket* socketOf(ClientId client) const;
    ClientId numberFor(SessionId session) const;
    bool isLinked(ClientId client, ConnectionId connection) const;
    void remove(ClientSocket& socket);
    void sweep();

    GatewayOptions m_options;
    Run m_run;
    bool m_hasLeftTheirBranch = false;
    std::vector<Port> m_ports;
    std::map<const ClientSocket*, std::unique_ptr<ClientSocket>> m_sockets;
    std::vector<ClientSocket*> m_ofClient;  ///< by number, from the first real one
    std::set<ClientSocket*> m_burdens;      ///< what sweep() looks at: not greeted yet, ending, or holding much
    std::vector<ClientSocket*> m_ready, m_dirty;
    std::vector<std::pair<ClientId, ConnectionId>> m_gone;  ///< the lab has not heard of it yet
};

}  // namespace zab
