// SPDX-License-Identifier: GPL-3.0-or-later
// Connect, create, write, read, watch, delete and lock: at a server, at a client and at a znode.
#pragma once

#include "engine/world/command.h"
#include "ui/widgets/shell/workbench.h"

#include <QMenu>

#include <string>

namespace zab {

class AnswerBar;

/// As a menu of the window it acts on what is selected, else at the server whose tree is shown.
/// What is asked at a server is done by a client of that server; one connects if there is none.
class CallActions : public QMenu {
    Q_OBJECT

public:
    /// Dialogs open over `stage`, and the keys count in its window.
    CallActions(const Workbench& bench, AnswerBar& answers, QWidget& stage);

    /// Adds what can be asked at that server or of that client.
    void fillFor(QMenu* menu, ActorId actor);
    /// The same for a znode of the tree that is shown.
    void fillForZnode(QMenu* menu, const std::string& path);

protected:
    void changeEvent(QEvent* event) override;

private:
    void retranslate();
    void fillForServer(QMenu* menu, ServerId server);
    void addCalls(QMenu* menu, ActorId actor, const std::string& znode);
    void addLocks(QMenu* menu, ClientId client);
    ActorId selected() const;
    ClientId newClient() const;
    ClientId clientFor(ActorId actor) const;
    void connectTo(ServerId server);
    /// Asks for what `znode`, which may be empty, does not tell.
    void ask(ActorId actor, OpCode op, const std::string& znode);
    void call(ActorId actor, const Request& request);

    Workbench m_bench;
    AnswerBar& m_answers;
    QWidget& m_stage;
    QAction *m_connect, *m_toAnswer;
    std::string m_znode;        ///< the selected one; empty = none
    std::string m_path = "/a";  ///< of the last call
    int m_writes = 0;           ///< each is offered data of its own, so that a mouse is enough
};

}  // namespace zab
