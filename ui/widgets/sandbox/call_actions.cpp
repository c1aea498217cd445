// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/call_actions.h"

#include "engine/zookeeper/tree/paths.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/drawing/theme/icons.h"
#include "ui/features/plans/side_plan.h"
#include "ui/models/lens/lens.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/sandbox/request_editor.h"
#include "ui/widgets/sandbox/request_target.h"
#include "ui/widgets/sandbox/requests.h"
#include "ui/widgets/sandbox/second_try.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/menu_commands.h"
#include "ui/words/text/event_text.h"

#include <QBoxLayout>
#include <QMenu>
#include <QShortcut>

#include <algorithm>
#include "engine/simulator/lab/client_handle.h"

namespace zab {
namespace {

struct CallEntry {
    OpCode op;
    const char *icon, *key, *text, *atZnode, *verb, *tip;
};
constexpr CallEntry kCallEntries[] = {
    {OpCode::Create, "duplicate", "", QT_TRANSLATE_NOOP("zab::CallActions", "Create…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Add a child to %1…"), QT_TRANSLATE_NOOP("zab::CallActions", "Create"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Adds a persistent, ephemeral, sequential, container, or TTL child znode")},
    {OpCode::SetData, "disk", "W", QT_TRANSLATE_NOOP("zab::CallActions", "Write…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Edit %1…"), QT_TRANSLATE_NOOP("zab::CallActions", "Write"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Edits the value of a znode (setData)")},
    {OpCode::GetData, "tree", "R", QT_TRANSLATE_NOOP("zab::CallActions", "Read…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Read %1"), QT_TRANSLATE_NOOP("zab::CallActions", "Read"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Reads the value of a znode from the client's own server (getData)")},
    {OpCode::Exists, "observer", "", QT_TRANSLATE_NOOP("zab::CallActions", "Watch data…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Watch the data of %1"), QT_TRANSLATE_NOOP("zab::CallActions", "Watch data"),
     QT_TRANSLATE_NOOP("zab::CallActions",
                       "Sets a data watch, which fires when the znode is created, changed, or deleted (exists)")},
    {OpCode::GetChildren, "observer", "", QT_TRANSLATE_NOOP("zab::CallActions", "Watch children…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Watch the children of %1"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Watch children"),
     QT_TRANSLATE_NOOP("zab::CallActions",
                       "Sets a child watch, which fires when a child is created or deleted (getChildren)")},
    {OpCode::Delete, "drop", "", QT_TRANSLATE_NOOP("zab::CallActions", "Delete…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Delete %1"), QT_TRANSLATE_NOOP("zab::CallActions", "Delete"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Removes a znode that has no children")},
    {OpCode::Sync, "deliver", "", QT_TRANSLATE_NOOP("zab::CallActions", "Sync"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Sync %1"), QT_TRANSLATE_NOOP("zab::CallActions", "Sync"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Makes the client's server catch up with the leader before the next read")},
};

const CallEntry& callEntry(OpCode op) { return *std::ranges::find(kCallEntries, op, &CallEntry::op); }

bool setsWatch(OpCode op) { return op == OpCode::Exists || op == OpCode::GetChildren; }

Command anyCallOf(OpCode op) { return ClientCall{{}, Request(op, "/", setsWatch(op))}; }

/// Returns the tree of the actor's server if that server is running, or else the most up-to-date tree.
const DataTree& treeSeenBy(const ClusterView& view, ActorId actor) {
    const ClientView* client = clientIn(view, actor);
    const ServerId own = client ? client->server : actor.server();
    const auto rank = [own](const ServerView& s) { return std::tuple(isRunning(s), s.id == own, s.lastProcessed); };
    return std::ranges::max_element(view.servers, {}, rank)->tree;
}

QString pathInMenu(const std::string& path) { return spokenPath(path).replace(QLatin1Char('&'), QLatin1String("&&")); }

bool takesCalls(const ClusterView& view, ActorId actor) {
    if (actor.isServer()) return isRunning(view.servers[actor.value - 1]);
    const ClientView* client = clientIn(view, actor.client());
    return client && isHandleAlive(*client);
}

/// nullptr if that server is not running.
const DataTree* treeOn(const ClusterView& view, ServerId server) {
    const ServerView* found = serverIn(view, server);
    return found && takesCalls(view, server) ? &found->tree : nullptr;
}

std::string freeChildOf(const DataTree& tree, std::string_view parent) {
    constexpr int kLetters = 26;
    for (int i = 0;; ++i) {
        std::string path =
            joinPath(parent, i < kLetters ? std::string(1, static_cast<char>('a' + i)) : std::to_string(i));
        if (!tree.find(path)) return path;
    }
}

}  // namespace

CallActions::CallActions(Shell& shell, Requests& requests, SecondTry& sender, RequestTarget& target)
    : QObject(&shell), m_shell(shell), m_bench(shell.bench), m_requests(requests), m_sender(sender), m_target(target) {
    connect(&m_bench.feed, &TraceFeed::batchArrived, this, &CallActions::leaveTreeAfterItsAction);
    connect(&target, &RequestTarget::menuFilled, this, [this](QMenu* menu) {
        const std::string znode = m_target.path();
        if (treeSeenBy(*m_bench.feed.view(), {}).find(znode)) addCalls(menu, {}, znode);
        if (const auto& attempt = m_shell.progress().attempt)
            hideCommands(*menu, [&attempt](const Command& command) { return !attempt->allows(command); });
    });
    for (const CallEntry& entry : kCallEntries)
        shell.actions.add({.id = "client." + std::string(opName(entry.op)),
                           .label = [&entry] { return tr(entry.text); },
                           .tip = [&entry] { return tr(entry.tip); },
                           .keys = entry.key,
                           .menu = entry.op == OpCode::Sync ? unlisted("requests") : MenuPlace{"requests"}},
                          [this, op = entry.op] {
                              if (m_bench.feed.view()->servers.empty()) return;
                              ActorId actor = m_target.selected();
                              if (actor == ActorId()) actor = m_target.planner().actingClient();
                              if (actor.isClient() && !clientIn(*m_bench.feed.view(), actor))
                                  actor = m_bench.lens.treeServer();
                              ask(actor, op, op == OpCode::Delete ? "" : m_target.selectedZnode());
                          });
}

void CallActions::fillFor(QMenu* menu, ActorId actor) {
    if (actor == ActorId()) return;
    if (actor.isServer()) {
        fillForServer(menu, actor.server());
    } else if (!isRealClient(actor.client())) {  // Only its own program controls a real client.
        constexpr qsizetype kCommonCalls = 3;
        auto* others = new QMenu(tr("Other requests"), menu);
        addCalls(menu, actor, {});
        for (QAction* call : menu->actions().mid(kCommonCalls)) {
            menu->removeAction(call);
            others->addAction(call);
        }
        for (const RecipeKind kind : {RecipeKind::Lock, RecipeKind::Election}) addLines(others, actor.client(), kind);
        menu->addMenu(others);
    }
    for (QAction* action : menu->actions()) action->setEnabled(takesCalls(*m_bench.feed.view(), actor));
    menu->addSeparator();
}

void CallActions::fillForZnode(QMenu* menu, const std::string& path) {
    addCalls(menu, m_bench.lens.treeServer(), path);
}

void CallActions::fillForZnodeOn(QMenu* menu, ServerId server, const std::string& path) {
    const DataTree* tree = treeOn(*m_bench.feed.view(), server);
    if (!tree) return;
    if (tree->find(path)) return addCalls(menu, server, path);
    const Theme& theme = m_bench.appearance.theme();
    menu->addAction(themedIcon(QStringLiteral("duplicate"), theme), tr("Create…"), this,
                    [this, server, path] { edit(server, path); });
    menu->addAction(themedIcon(QStringLiteral("observer"), theme), tr("Watch %1").arg(pathInMenu(path)), this,
                    [this, server, path] { ask(server, OpCode::Exists, path); });
}

void CallActions::fillForRecipeZnode(QMenu* menu, const std::string& path) {
    if (!treeSeenBy(*m_bench.feed.view(), {}).find(path)) return;
    // The owner would know that its znode is gone, so the deletion is made by somebody else.
    const auto remove = [this, path] {
        m_sender.send(m_target.planner().callByOutsider(Request(OpCode::Delete, path)));
    };
    const QIcon icon = themedIcon(QStringLiteral("drop"), m_bench.appearance.theme());
    withCommand(menu->addAction(icon, tr("Delete %1").arg(pathInMenu(path)), this, remove), anyCallOf(OpCode::Delete));
}

void CallActions::edit(ServerId server, const std::string& path) {
    constexpr std::size_t kLongestEdited = 4096;  // a line edit would cut a long value without saying so
    const Znode* znode = treeSeenBy(*m_bench.feed.view(), server).find(path);
    const bool isEditable = znode && !znode->data.empty() && znode->data.size() <= kLongestEdited;
    const std::string data = isEditable ? znode->data : m_target.offeredValue();
    openEditor(server, Request(znode ? OpCode::SetData : OpCode::Create, path, false, data), path);
}

CardPopover* CallActions::makeButtonBox(const HitTarget& card) {
    if (m_buttons) m_buttons->dismiss();
    auto* box = new CardPopover(m_shell, card, CardPopover::Place::Beside);
    m_buttons = box;
    auto* row = new QHBoxLayout(box);
    row->setContentsMargins(4, 4, 4, 4);
    row->setSpacing(4);
    connect(&m_bench.lens, &Lens::changed, box, [this, box, selection = m_bench.lens.selection()] {
        if (m_bench.lens.selection() != selection) box->dismiss();
    });
    return box;
}

// Only a cut makes it matter which server a request goes through.
void CallActions::showServerButtons(const HitTarget& card) {
    const ClusterView& view = *m_bench.feed.view();
    const ServerView* server = serverIn(view, card.server);
    if (!server || !server->serving || m_shell.progress().attempt || !hasCutLink(view)) return;
    CardPopover* box = makeButtonBox(card);
    const QString name = actorText(server->id, view.myIds);
    for (const OpCode op : {OpCode::SetData, OpCode::GetData}) {
        const Request request(op, m_target.path(), false, m_target.offeredValue());
        auto* action = new QAction((isWrite(op) ? tr("Write through %1") : tr("Read from %1")).arg(name), box);
        action->setObjectName(QString::fromStdString("card." + std::string(opName(op))));
        action->setToolTip(tipOf(planFor(server->id, request), view));
        connect(action, &QAction::triggered, this, [this, id = server->id, request] { call(id, request); });
        box->layout()->addWidget(new FrameButton(*action));
    }
    box->open();
}

void CallActions::showButtons(const HitTarget& card) {
    if (card.kind == HitKind::Server) return showServerButtons(card);
    const ClusterView& view = *m_bench.feed.view();
    const ClientView* client = card.kind == HitKind::Client ? clientIn(view, card.client) : nullptr;
    const DataTree* tree = card.kind == HitKind::Value ? treeOn(view, card.server) : nullptr;
    if (!(client && RequestPlanner::takesCalls(*client)) && !(tree && tree->find(card.path))) return;
    CardPopover* box = makeButtonBox(card);
    QLayout* row = box->layout();
    const ActorId actor = client ? ActorId(card.client) : ActorId(card.server);
    const auto add = [&](OpCode op, const std::string& znode, const QString& text = {}) {
        if (const auto& attempt = m_shell.progress().attempt; attempt && !attempt->allows(anyCallOf(op))) return;
        auto* action = new QAction(box);
        action->setObjectName(QString::fromStdString("card." + std::string(opName(op))));
        action->setIconText(text.isEmpty() ? tr(znode.empty() ? callEntry(op).text : callEntry(op).verb) : text);
        action->setToolTip(withSender(tr(callEntry(op).tip), actor, op, znode));
        connect(action, &QAction::triggered, this, [this, actor, op, znode] { ask(actor, op, znode); });
        row->addWidget(new FrameButton(*action));
    };
    if (client) {
        add(OpCode::GetData, m_target.path());
        for (const OpCode op : {OpCode::Sync, OpCode::SetData, OpCode::Create}) add(op, {});
    } else {
        add(OpCode::Create, card.path, tr("Add child"));
        add(OpCode::SetData, card.path, tr("Edit"));
        for (const OpCode op : {OpCode::Exists, OpCode::GetChildren}) add(op, card.path);
        if (!isSpecialPath(card.path)) add(OpCode::Delete, card.path);
    }
    auto* why = new QAction(tr("Why?"), box);
    why->setObjectName(QStringLiteral("card.why"));
    connect(why, &QAction::triggered, this, [this] { m_shell.show("details"); });
    if (!m_shell.isShown("details")) row->addWidget(new FrameButton(*why));
    if (row->count() == 0) return box->dismiss();
    box->open();
}

void CallActions::fillForServer(QMenu* menu, ServerId server) {
    const auto add = [&](const char* icon, const QString& text, Qt::Key key, const Command& kind, const auto& work) {
        QAction* action = menu->addAction(themedIcon(QLatin1String(icon), m_bench.appearance.theme()),
                                          text + QLatin1Char('\t') + QKeySequence(key).toString(), this, work);
        connect(new QShortcut(key, menu), &QShortcut::activated, withCommand(action, kind),
                [menu, action] {  // The window's shortcuts do not work while a menu is open.
                    menu->close();
                    action->trigger();
                });
    };
    add("client", tr("Connect a client here"), Qt::Key_C,
        ConnectClient{RequestPlanner::newClient(*m_bench.feed.view()), server, {}},
        [this, server] { m_requests.send({RequestPlanner(*m_bench.feed.view(), server).addClient().request}); });
    add("disk", tr("Write through %1…").arg(actorText(server, m_bench.feed.myIds())), Qt::Key_W,
        anyCallOf(OpCode::SetData), [this, server] { ask(server, OpCode::SetData, {}); });
    add("tree", tr("Read from %1…").arg(actorText(server, m_bench.feed.myIds())), Qt::Key_R, anyCallOf(OpCode::GetData),
        [this, server] { ask(server, OpCode::GetData, {}); });
}

void CallActions::addCalls(QMenu* menu, ActorId actor, const std::string& znode) {
    for (const CallEntry& entry : kCallEntries) {
        const QString text = withSender(znode.empty() ? tr(entry.text) : tr(entry.atZnode).arg(pathInMenu(znode)),
                                        actor, entry.op, znode);
        QAction* action = menu->addAction(themedIcon(QLatin1String(entry.icon), m_bench.appearance.theme()), text, this,
                                          [this, actor, op = entry.op, znode] { ask(actor, op, znode); });
        withCommand(action, anyCallOf(entry.op));
    }
    if (!znode.empty()) addConditionalCalls(menu->addMenu(tr("Expect a version")), actor, znode);
}

void CallActions::addConditionalCalls(QMenu* menu, ActorId actor, const std::string& znode) {
    const Znode* found = treeSeenBy(*m_bench.feed.view(), actor).find(znode);
    const std::int32_t version = found ? found->version : 0;
    for (const OpCode op : {OpCode::SetData, OpCode::Delete}) {
        const Request request = expecting({op, znode, false, m_target.offeredValue()}, version);
        const QString text =
            op == OpCode::Delete ? tr("Delete only if the version is…") : tr("Write only if the version is…");
        QAction* entry =
            menu->addAction(text, this, [this, actor, request] { openEditor(actor, request, request.path()); });
        entry->setEnabled(found && m_shell.actions.action("write").isEnabled());
    }
    QAction* race = menu->addAction(tr("Race, both expecting version %1").arg(version), this,
                                    [this, znode, version] { m_sender.send(m_target.planner().race(znode, version)); });
    race->setEnabled(found && m_shell.actions.action("race").isEnabled());
}

/// Adds an entry for each lock or election, with the options that its clients use, or for a new one if there is none.
void CallActions::addLines(QMenu* menu, ClientId client, RecipeKind kind) {
    const bool isElection = kind == RecipeKind::Election;
    const QString join = isElection ? tr("Join election %1") : tr("Request lock %1");
    const QString leave = isElection ? tr("Leave election %1") : tr("Release lock %1");
    const auto add = [&](const QString& text, const Command& command) {
        QAction* action = menu->addAction(themedIcon(QStringLiteral("key"), m_bench.appearance.theme()), text, this,
                                          [this, command] { m_requests.send({command}); });
        withCommand(action, command);
    };
    RecipeOptions options;
    options.kind = kind;
    for (const RecipeView& lock : m_bench.feed.view()->recipes) {
        if (lock.kind != kind) continue;
        options.path = lock.path;
        options.naive = lock.naive;
        options.like = lock.parts.empty() ? RecipeLibrary::Curator : lock.parts.back().options.like;
        const auto takesPart = [client](const RecipePartView& p) {
            return p.client == client && p.state != RecipeState::Done && p.state != RecipeState::Lost;
        };
        const auto part = std::ranges::find_if(lock.parts, takesPart);
        const bool onlyWaits = !isElection && part != lock.parts.end() && part->state == RecipeState::Waiting;
        if (part != lock.parts.end())
            add((onlyWaits ? tr("Stop waiting for %1") : leave).arg(pathInMenu(lock.path)),
                LeaveRecipe{client, recipeEnd(kind, RecipeRole::None), lock.path});
        else add(join.arg(pathInMenu(lock.path)), StartRecipe{client, options});
    }
    if (!options.path.empty()) return;
    options.path = usualPathOf(kind);
    add(join.arg(pathInMenu(options.path)), StartRecipe{client, options});
}

void CallActions::ask(ActorId actor, OpCode op, const std::string& znode) {
    const ClusterView& view = *m_bench.feed.view();
    if (view.servers.empty()) return;
    if (op == OpCode::SetData && !znode.empty()) return edit(actor.server(), znode);
    const DataTree& tree = treeSeenBy(view, actor);
    std::string there = znode.empty() ? m_target.path() : znode;
    if (op == OpCode::Create) there = freeChildOf(tree, znode.empty() ? "/" : znode);
    if (op == OpCode::GetChildren && znode.empty() && there != "/" && tree.children(there).empty())
        there = std::string(parentPath(there));
    const Request request(op, there, setsWatch(op), m_target.offeredValue());
    // A sync is about the whole server, whatever its path is.
    if (op == OpCode::Create || (znode.empty() && op != OpCode::Sync)) return openEditor(actor, request, znode);
    if (actor.isServer() && !znode.empty()) stayInTree();
    call(senderAt(actor, znode), request);
}

void CallActions::openEditor(ActorId actor, const Request& request, const std::string& znode) {
    for (CardPopover* open : {m_buttons.data(), m_editor.data()})
        if (open) open->dismiss();
    m_shell.mode.set(&WindowState::isHome, false);
    const ClusterView& view = *m_bench.feed.view();
    HitTarget card{.kind = HitKind::Value, .server = actor.server(), .client = actor.client(), .path = znode};
    if (znode.empty()) card.kind = actor.isClient() ? HitKind::Client : HitKind::Server;
    actor = senderAt(actor, znode);
    const auto additions = [this, actor](const Request& typed) {
        return additionsOf(planFor(actor, typed), *m_bench.feed.view());
    };
    const RequestEditor::Draft draft{request, tr(callEntry(request.op()).verb),
                                     std::get<ClientCall>(planFor(actor, request).request).client,
                                     request.op() == OpCode::SetData && !znode.empty(), additions};
    auto* editor = new RequestEditor(m_shell, card, draft, treeSeenBy(view, actor));
    m_editor = editor;
    connect(editor, &RequestEditor::accepted, this, [this, editor, actor, znode](const Request& chosen) {
        if (!znode.empty() && expectedVersion(chosen) < 0) stayInTree();
        if (!isCreate(chosen.op())) return call(actor, chosen);
        if (editor->creator()) call(editor->creator(), chosen);
        else m_sender.send(RequestPlanner(*m_bench.feed.view(), actor).callByNewClient(chosen));
        if (!znode.empty()) m_bench.lens.select({});  // Write and Watch now mean the new znode, not its parent
    });
    editor->begin();
}

RequestPlan CallActions::planFor(ActorId actor, const Request& request) const {
    RequestPlanner there =
        actor == ActorId() ? m_target.planner() : RequestPlanner(*m_bench.feed.view(), actor, m_target.usualClient());
    const bool createsIfMissing = request.op() == OpCode::SetData && expectedVersion(request) < 0;
    return createsIfMissing ? there.write(request.path(), request.data()) : there.call(request);
}

QString CallActions::withSender(const QString& text, ActorId actor, OpCode op, const std::string& znode) const {
    const ClusterView& view = *m_bench.feed.view();
    if (znode.empty() || actor.isClient() || view.servers.empty()) return text;
    return tr("%1 (%2)").arg(text, senderOf(planFor(senderAt(actor, znode), Request(op, znode, setsWatch(op))), view));
}

// It matters which server's copy was clicked only if that server is cut off or behind.
ActorId CallActions::senderAt(ActorId actor, const std::string& znode) const {
    const ClusterView& view = *m_bench.feed.view();
    const ServerView* server = znode.empty() ? nullptr : serverIn(view, actor);
    const bool isLikeAnyOther = server && server->lastProcessed >= view.committed && !hasCutLink(view);
    return isLikeAnyOther ? ActorId() : actor;
}

void CallActions::call(ActorId actor, const Request& request) { m_sender.send(planFor(actor, request)); }

// Auto would follow the write to the Writes view, away from the znode that the user is editing.
void CallActions::stayInTree() {
    const std::string tree(viewName(ViewKind::Tree));
    if (m_shell.mode.layout().view != tree) return;
    m_actionInTree.reset();
    m_shell.mode.set(&WindowState::heldView, tree);
}

void CallActions::leaveTreeAfterItsAction() {
    const TakenActions& actions = m_shell.progress().actions;
    if (m_shell.mode.state().heldView.empty() || m_bench.feed.waits()) return;
    const bool hasAction = actions && !actions->empty();
    if (hasAction && !m_actionInTree) m_actionInTree = actions->back().before.step;
    if (!hasAction || actions->back().before.step != m_actionInTree || m_bench.feed.view()->step < m_actionInTree)
        m_shell.mode.set(&WindowState::heldView, {});
}

}  // namespace zab
