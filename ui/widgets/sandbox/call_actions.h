// SPDX-License-Identifier: GPL-3.0-or-later
// Connect, create, write, read, watch, delete and lock: at a server, at a client and at a znode.
#pragma once

#include "engine/simulator/world/command.h"
#include "ui/drawing/scene/shapes.h"
#include "ui/features/plans/request_plan.h"
#include "ui/widgets/shell/workbench.h"

#include <QObject>
#include <QPointer>

class QMenu;

namespace zab {

class CardPopover;
class Requests;
class RequestTarget;
class SecondTry;
class Shell;

/// From the menu bar, a request acts on the selection, or else it is made by the acting client.
/// A request at a server is made by a client of that server. One connects if there is none.
class CallActions : public QObject {
    Q_OBJECT
public:
    CallActions(Shell& shell, Requests& requests, SecondTry& sender, RequestTarget& target);

    /// Adds the requests of that server or client.
    void fillFor(QMenu* menu, ActorId actor);
    /// The same for a znode of the shown tree.
    void fillForZnode(QMenu* menu, const std::string& path);
    /// The same for a znode that a view draws, as `server` has it.
    void fillForZnodeOn(QMenu* menu, ServerId server, const std::string& path);
    /// A recipe's znode can only be deleted.
    void fillForRecipeZnode(QMenu* menu, const std::string& path);
    /// Asks for a new value, beginning with the present one. A missing znode is created.
    void edit(ServerId server, const std::string& path);
    /// Shows the usual requests of a znode or a client as buttons at its card. A server has them while a link is cut.
    void showButtons(const HitTarget& card);

private:
    void showServerButtons(const HitTarget& card);
    /// The box is empty, and closes when the selection changes.
    CardPopover* makeButtonBox(const HitTarget& card);
    /// Appends to `text` the name of the client that would send the request for this znode.
    QString withSender(const QString& text, ActorId actor, OpCode op, const std::string& znode) const;
    /// Returns `actor`, or none if the acting client should make a request at that server's znode.
    ActorId senderAt(ActorId actor, const std::string& znode) const;
    RequestPlan planFor(ActorId actor, const Request& request) const;
    void fillForServer(QMenu* menu, ServerId server);
    void addCalls(QMenu* menu, ActorId actor, const std::string& znode);
    /// Adds the requests that expect a version. They are disabled if the znode does not exist.
    void addConditionalCalls(QMenu* menu, ActorId actor, const std::string& znode);
    void addLines(QMenu* menu, ClientId client, RecipeKind kind);
    /// Sends the request, or opens an editor if more input is needed. `znode` may be empty.
    void ask(ActorId actor, OpCode op, const std::string& znode);
    /// Opens the request editor at the card of `znode`, or else at the actor's card.
    void openEditor(ActorId actor, const Request& request, const std::string& znode);
    void call(ActorId actor, const Request& request);
    void stayInTree();
    void leaveTreeAfterItsAction();

    Shell& m_shell;
    Workbench m_bench;
    Requests& m_requests;
    SecondTry& m_sender;
    RequestTarget& m_target;
    std::optional<std::int64_t> m_actionInTree;  ///< the step at which the action that holds the Tree view began
    QPointer<CardPopover> m_buttons, m_editor;
};

}  // namespace zab
