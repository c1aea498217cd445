// SPDX-License-Identifier: GPL-3.0-or-later
// Connect, create, write, read, watch, delete and lock: at a server, at a client and at a znode.
#pragma once

#include "engine/simulator/world/command.h"
#include "ui/widgets/shell/workbench.h"

#include <QObject>

class QMenu;

namespace zab {

class DataTree;
class Requests;
class Shell;

/// From the menu bar, a request acts on the selection, or else at the server whose tree is shown.
/// A request at a server is made by a client of that server. One connects if there is none.
class CallActions : public QObject {
    Q_OBJECT
public:
    CallActions(Shell& shell, Requests& requests);

    /// Adds the requests of that server or client.
    void fillFor(QMenu* menu, ActorId actor);
    /// The same for a znode of the shown tree.
    void fillForZnode(QMenu* menu, const std::string& path);
    /// The same for a znode that a view draws, as `server` has it.
    void fillForZnodeOn(QMenu* menu, ServerId server, const std::string& path);
    /// Asks for a new value, beginning with the present one. A missing znode is created.
    void edit(ServerId server, const std::string& path);

    /// The selected znode, or that of the last request.
    const std::string& path() const { return m_path; }
    /// Each write is offered its own data, so that a mouse is enough.
    std::string offeredValue() const;
    std::string takeValue();

private:
    void fillForServer(QMenu* menu, ServerId server);
    void addCalls(QMenu* menu, ActorId actor, const std::string& znode);
    void addLocks(QMenu* menu, ClientId client);
    ActorId selected() const;
    ClientId newClient() const;
    ClientId clientFor(ActorId actor) const;
    /// Asks for what `znode`, which may be empty, does not tell.
    void ask(ActorId actor, OpCode op, const std::string& znode);
    void openDialog(ActorId actor, OpCode op, const std::string& path, const std::string& data, const DataTree& tree);
    void call(ActorId actor, const Request& request);

    Shell& m_shell;
    Workbench m_bench;
    Requests& m_requests;
    std::string m_znode;  ///< the selected one; empty: none
    std::string m_path = "/a";
    int m_writes = 0;
};

}  // namespace zab
