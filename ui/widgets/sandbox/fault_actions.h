// SPDX-License-Identifier: GPL-3.0-or-later
// Faults. Each acts on the selection; if that does not fit, a menu asks which server or link.
#pragma once

#include "engine/simulator/lab/cluster_view.h"
#include "engine/simulator/world/command.h"
#include "ui/models/lens/lens.h"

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
    struct Target {
        Selection selection;
        QString name;
        Command command;
    };

    void addServerFaults();
    void addClientFaults();
    void addLinkFaults();
    void addPartition();
    void promptForSides();
    void addPacketFaults();
    void onServer(bool mustRun, const std::function<Command(const ServerView&)>& make);
    void onClient(const std::function<Command(const ClientView&)>& make);
    /// Acts on the selected target, and otherwise asks which one. If there is none, it says `nobody`.
    void chooseAmong(const std::vector<Target>& targets, const QString& nobody);
    void cutLink();
    void askForLink();
    void popUp(QMenu* menu);

    Shell& m_shell;
};

}  // namespace zab
