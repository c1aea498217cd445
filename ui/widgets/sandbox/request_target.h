// SPDX-License-Identifier: GPL-3.0-or-later
// Which client the request buttons use and which znode, and the one button that shows and changes both.
#pragma once

#include "ui/features/plans/request_plan.h"
#include "ui/widgets/shell/workbench.h"

#include <QObject>

class QMenu;

namespace zab {

class Shell;

class RequestTarget : public QObject {
    Q_OBJECT
public:
    explicit RequestTarget(Shell& shell);

    /// Returns the selected client, or the server that is selected or has the selected item.
    ActorId selected() const;
    /// The path is empty if no znode is selected.
    std::string selectedZnode() const;
    /// Plans the requests of the acting client, which a click on a server does not change.
    RequestPlanner planner() const;
    ClientId usualClient() const { return m_acting; }
    /// Returns the selected znode, or the one that was chosen or used last. It skips deleted znodes and recipes'
    /// znodes.
    std::string path() const;
    /// Suggests a different value for each write, so that the user need not type one.
    std::string offeredValue() const;

signals:
    /// The menu has its clients and znodes, and may get further entries for the present znode.
    void menuFilled(QMenu* menu);

private:
    void followActingClient();
    QString label() const;
    void openMenu();
    void addClients(QMenu& menu);
    void addZnodes(QMenu& menu);

    Shell& m_shell;
    Workbench m_bench;
    ClientId m_acting;
    ClientId m_picked;  ///< If the user has picked the acting client, it also sets the watches.
    std::string m_chosenPath;
    EventId m_chosenAt = 0;  ///< A request from this event on takes the place of the chosen path.
};

}  // namespace zab
