// SPDX-License-Identifier: GPL-3.0-or-later
// The gateway opens a port for each server. It turns real clients' bytes into commands, and the simulator's packets
// into bytes. It decides only matters of the sockets.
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

class World;

struct PendingInput;

/// Lives in its host's thread. On arrived() the host calls feed(), lets the lab run with deliver() as its tap, and then
/// flush().
class Gateway : public QObject {
    Q_OBJECT
public:
    /// The gateway reaches the run through these callbacks.
    struct Run {
        std::function<const World&()> world;
        std::function<void(const Command&)> execute;
        /// This is called every few commands, so that the host can run what is due. It returns false if the host ran
        /// out of time before it had caught up.
        std::function<bool()> settle;
    };
    Gateway(GatewayOptions options, Run run);
    ~Gateway() override;

    /// Opens a port for each server. Returns the error, or an empty phrase on success.
    Phrase open(int servers);
    GatewayState state() const;
    void setAnswersPings(bool answers) { m_options.answersPings = answers; }

    /// Refuses a user's command that would act for a connected real client. Returns an empty phrase for any other.
    Phrase refusal(const Command& command) const;

    /// Handles what has arrived. While the run is rewound, `mayExecute` is false, and the gateway answers only pings.
    void feed(bool mayExecute = true);
    void deliver(const PendingInput& packet);
    /// Sends what was delivered. Unless the run is rewound, it also opens and closes ports as servers start and stop.
    void flush(bool isPresent = true);
    /// Pings on the clients' behalf if `answersPings` is set, because simulated time can outrun their own pings, as in
    /// a step. O(sockets).
    void keepAlive(const std::function<void(const Command&)>& execute);
    /// Returns whether a serving server still owes a handshake reply, for which clients wait only seconds. O(sockets).
    bool isAnybodyGreeting() const;
    /// Disconnects all clients, because the run that they knew is gone. They may reconnect.
    void dropClients();
    /// Disconnects all clients, because the run has branched off before replies that they have received.
    void leaveTheirBranch() { m_hasLeftTheirBranch = m_hasLeftTheirBranch || !m_ofClient.empty(), dropClients(); }

signals:
    /// There is something for feed().
    void arrived();
    /// Another program has taken the port of a restarted server. The gateway keeps trying to open it.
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
    /// Returns false if some input has to wait for a later turn.
    bool read(ClientSocket& socket, bool mayExecute);
    void greet(ClientSocket& socket, std::string_view frame);
    void request(ClientSocket& socket, std::string_view frame);
    bool answersPing(ClientSocket& socket, std::string_view frame, bool mayExecute);
    void pingIfDue(ClientSocket& socket,
                   const std::function<void(const Command&)>& execute);  ///< Pings on the client's behalf.
    void tellWord(ClientSocket& socket);
    ClientSocket* socketOf(ClientId client) const;
    ClientId numberFor(SessionId session) const;
    bool isLinked(ClientId client, ConnectionId connection) const;
    void remove(ClientSocket& socket);
    void sweep();

    GatewayOptions m_options;
    Run m_run;
    bool m_hasLeftTheirBranch = false;
    bool m_isRunBehind = false;
    std::vector<Port> m_ports;
    std::map<const ClientSocket*, std::unique_ptr<ClientSocket>> m_sockets;
    std::vector<ClientSocket*> m_ofClient;  ///< Index 0 belongs to the first real client id.
    std::set<ClientSocket*> m_burdens;      ///< sweep() checks these: they lack a handshake, are ending, or are large.
    std::vector<ClientSocket*> m_ready, m_dirty;
    std::vector<std::pair<ClientId, ConnectionId>> m_gone;  ///< The simulator has yet to learn that these closed.
};

}  // namespace zab
