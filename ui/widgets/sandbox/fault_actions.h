// SPDX-License-Identifier: GPL-3.0-or-later
// Faults. Each acts on the selection; if that does not fit, a menu asks which server or link.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/world/command.h"

#include <QObject>

#include <functional>

class QMenu;

namespace zab {

class Shell;

class FaultActions : public QObject {
    Q_OBJECT
public:
    explicit FaultActions(Shell& shell);

private:
    void addServerFaults();
    void addClientFaults();
    void addLinkFaults();
    void addPartition();
    void promptForSides();
    void addPacketFaults();
    void onServer(bool mustRun, const std::function<Command(const ServerView&)>& make);
    void onClient(const std::function<Command(const ClientView&)>& make);
    void cutLink();
    void askForLink();
    void popUp(QMenu* menu);

    Shell& m_shell;
};

}  // namespace zab
