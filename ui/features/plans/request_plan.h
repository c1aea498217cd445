// SPDX-License-Identifier: GPL-3.0-or-later
// The commands behind the one-click requests: who asks, and what must be there first so that the request succeeds.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/world/command.h"

#include <QString>

namespace zab {

struct RequestPlan {
    /// Groups of commands. Each group must be done before the next, and all of them before `request`.
    std::vector<std::vector<Command>> preparation;
    Command request;
    std::optional<Command> rival = {};  ///< It is sent at the same moment, by another client.
};

/// The clients and the znode that a plan creates, such as "adds C2, /a"; empty if it creates neither.
QString additionsOf(const RequestPlan& plan, const ClusterView& view);
/// Says who acts on which znode, and which of them are new: "By C1 on /a. This request adds /a."
QString tipOf(const RequestPlan& plan, const ClusterView& view);
/// Names the client of a call in a menu: "by C1", or "by a new client".
QString senderOf(const RequestPlan& plan, const ClusterView& view);

/// The path of the first lock or election that one click starts.
std::string usualPathOf(RecipeKind kind);

/// Makes a setData or a delete expect that version, where -1 means any. Other requests stay as they are.
Request expecting(const Request& request, std::int32_t version);

/// `at` is the client that must act, or the server that the request must go through. Without either, `usual` acts for
/// as long as it can.
class RequestPlanner {
public:
    RequestPlanner(const ClusterView& view, ActorId at, ClientId usual = {}) : m_view(view), m_at(at), m_usual(usual) {}

    /// Returns the client that write() and read() choose, which may be a new one.
    ClientId actingClient();
    /// Creates the znode and its parents if they are missing.
    RequestPlan write(const std::string& path, const std::string& data);
    /// The acting client and one on another server write at the same moment.
    RequestPlan race(const std::string& path, std::int32_t version = -1);
    RequestPlan read(const std::string& path);
    /// The selected client watches. Without a selection, a client other than the writer does, so that the user sees the
    /// notification travel.
    RequestPlan watch(const std::string& path);
    /// One more client asks for the newest lock. A new lock gets a holder and a waiter first, so that there is a line.
    /// An election of clients has the same line.
    RequestPlan lock(RecipeKind kind = RecipeKind::Lock);
    RequestPlan addClient();
    /// Sends the request without creating missing parents. It may connect a client.
    RequestPlan call(const Request& request);
    RequestPlan callByNewClient(const Request& request);
    /// The request is made by a client that does not own its znode.
    RequestPlan callByOutsider(const Request& request);

    /// The newest tree that a running server has.
    const DataTree& tree() const;

    /// The holder of the newest lock releases it; nothing if no lock is held.
    static std::optional<Command> release(const ClusterView& view);
    /// The id for one more simulated client.
    static ClientId newClient(const ClusterView& view);
    /// Whether the client is simulated, and neither it nor its session has ended or is ending.
    static bool takesCalls(const ClientView& client);
    /// Whether the client takes calls, and is connected or may soon be.
    static bool canAct(const ClientView& client);

private:
    /// 0 if none is selected, or if no request can be sent through it.
    ServerId selectedServer() const;
    ClientId selectedClient() const;
    /// Returns a client that is neither the writer nor the owner of the watched ephemeral znode, because the watcher
    /// should see that owner's crash.
    ClientId watcher(const std::string& path);
    /// A connected client that is not one of `taken`; a new one if there is none.
    ClientId client(const std::vector<ClientId>& taken, bool followsSelection);
    /// A client on another server than that of `first`; a new one if there is none.
    ClientId rivalOf(ClientId first);
    ConnectClient connectNew(ServerId server, ServerId avoided = {});
    /// The write sets the value, or creates the znode if it is missing.
    ClientCall writeBy(ClientId by, const std::string& path, const std::string& data) const;
    /// Creates the missing ones of `path` and its parents.
    void ensure(ClientId by, std::string_view path);

    const ClusterView& m_view;
    ActorId m_at;
    ClientId m_usual;
    std::vector<Command> m_connects, m_creates;
};

}  // namespace zab
