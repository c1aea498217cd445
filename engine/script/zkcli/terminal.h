// SPDX-License-Identifier: GPL-3.0-or-later
// Runs zkCli commands as simulated clients. It sees only values, so the run may be in another thread.
#pragma once

#include "engine/script/language/script.h"
#include "engine/script/zkcli/exchange.h"
#include "engine/simulator/trace/trace.h"

#include <list>
#include <set>
#include <utility>

namespace zab::zkcli {

/// Takes "S2", or a host with a port as in `zab serve`; of several, the first. Returns 0 if that names no server.
ServerId serverAt(std::string_view hosts, const ClusterView& view);

/// After begin(), carry out each statement that next() returns, and pass all new events to observe(). If a statement is
/// refused or stopped, call interrupt().
class Terminal {
public:
    /// `who` names the client, and says how to connect it if that is needed.
    void begin(Invocation invocation, ConnectClient who, const ClusterView& view);
    /// Returns a command or a wait, or nothing once the zkCli command is over.
    std::optional<Statement> next(const ClusterView& view);
    /// The view must not be older than the event. Returns true if the event needs no narration.
    bool observe(const Event& e, const Trace& trace, const ClusterView& view);
    /// Sends nothing more. A reply that is still to come will be printed.
    void interrupt(const ClusterView& view);
    /// The events from `first` on were undone, so their requests will get no replies.
    void rewind(EventId first);
    /// In another run, the same ids name other clients.
    void forgetClients();

    /// The current command has sent a request, and its client can still get the reply.
    bool awaitsReply(const ClusterView& view) const;
    /// The client of the newest command; 0 if there was none.
    ClientId client() const { return m_client; }
    /// The client whose terminal would show the invocation's prompt; 0 if that must be a new terminal. If several
    /// would, `preferred` is chosen.
    ClientId clientAt(const Invocation& invocation, ClientId preferred, const ClusterView& view) const;
    bool knowsPromptOf(ClientId client) const { return m_prompts.contains(client); }
    Output takeOutput() { return std::exchange(m_output, {}); }

private:
    enum class Step : std::uint8_t { Close, Connect, Await, Linger, CheckConnection, Send, Settle };
    /// A request whose reply has not been seen yet.
    struct Sent {
        ClientId client;
        Exchange exchange;
        EventId command = kNoEvent;
        std::optional<std::int64_t> xid = {};
        bool isCurrent = true;
    };

    /// What a client's terminal shows next.
    struct Prompt {
        std::string address;  ///< as it was started, or as its first prompt showed; empty until then
        std::int64_t number = 0;
    };

    /// The clients whose terminals can show that address, newest first.
    std::vector<ClientId> clientsAt(const std::string& address, const ClusterView& view) const;
    void followPrompt(const Invocation& invocation, const ClusterView& view);
    bool runLocally(Invocation& invocation);
    void plan(const Invocation& invocation, const ClientView* client);
    std::optional<StatementBody> take(Step step, const ClusterView& view);
    std::optional<StatementBody> send();
    void receive(Sent sent, const Event& e, const ClusterView& view);
    bool hasSent() const { return !m_sent.empty() && m_sent.back().isCurrent; }
    void note(Phrase text) { m_output.push_back({std::move(text), Printed::Kind::Note}); }

    ClientId m_client;
    ConnectClient m_connect;
    std::string m_text;
    std::deque<Step> m_steps;
    std::optional<Exchange> m_exchange;  ///< while it has a request to send; in m_sent while it waits
    std::list<Sent> m_sent;
    std::map<ClientId, bool> m_printsWatches;  ///< for every client that has run a command
    std::set<ClientId> m_quitters;             ///< their next command opens a new session
    std::map<ClientId, Prompt> m_prompts;
    bool m_hasJustStarted = false;                                        ///< The newest command was zkCli.sh itself.
    std::map<ClientId, std::map<std::int64_t, std::string>> m_histories;  ///< by the numbers of their prompts
    Output m_output;
};

}  // namespace zab::zkcli
