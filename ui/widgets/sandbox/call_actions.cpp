// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/call_actions.h"

#include "engine/zookeeper/tree/paths.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/lens/lens.h"
#include "ui/plans/request_plan.h"
#include "ui/text/event_text.h"
#include "ui/theme/icons.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/sandbox/call_dialog.h"
#include "ui/widgets/sandbox/requests.h"
#include "ui/widgets/shell/shell.h"

#include <QMenu>
#include <QShortcut>

#include <algorithm>

namespace zab {
namespace {

struct CallEntry {
    OpCode op;
    const char *icon, *key, *text, *atZnode;
};
constexpr CallEntry kCallEntries[] = {
    {OpCode::Create, "duplicate", "", QT_TRANSLATE_NOOP("zab::CallActions", "Create…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Create a child of %1…")},
    {OpCode::SetData, "disk", "W", QT_TRANSLATE_NOOP("zab::CallActions", "Write…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Write to %1…")},
    {OpCode::GetData, "tree", "R", QT_TRANSLATE_NOOP("zab::CallActions", "Read…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Read %1")},
    {OpCode::Exists, "observer", "", QT_TRANSLATE_NOOP("zab::CallActions", "Watch…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Watch %1")},
    {OpCode::Delete, "drop", "", QT_TRANSLATE_NOOP("zab::CallActions", "Delete…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Delete %1")},
    {OpCode::Sync, "deliver", "", QT_TRANSLATE_NOOP("zab::CallActions", "Sync…"),
     QT_TRANSLATE_NOOP("zab::CallActions", "Sync %1")},
};

QString pathInMenu(const std::string& path) {
    return shortNames(QString::fromStdString(path)).replace(QLatin1Char('&'), QLatin1String("&&"));
}

bool takesCalls(const ClusterView& view, ActorId actor) {
    if (actor.isServer()) return isRunning(view.servers[actor.value - 1]);
    const ClientView* client = clientIn(view, actor.client());
    return client && client->alive && !client->expired;
}

/// nullptr if that server is not running.
const DataTree* treeOn(const ClusterView& view, ServerId server) {
    const auto found = std::ranges::find(view.servers, server, &ServerView::id);
    return found != view.servers.end() && takesCalls(view, server) ? &found->tree : nullptr;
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

CallActions::CallActions(Shell& shell, Requests& requests)
    : QObject(&shell), m_shell(shell), m_bench(shell.bench), m_requests(requests) {
    const Workbench& bench = shell.bench;
    for (const CallEntry& entry : kCallEntries)
        shell.actions.add({.id = "client." + std::string(opName(entry.op)),
                           .label = [&entry] { return tr(entry.text); },
                           .keys = entry.key,
                           .menu = {"client"}},
                          [this, op = entry.op] { ask(selected(), op, op == OpCode::Delete ? "" : m_znode); });
    connect(&bench.lens, &Lens::changed, this, [this] {
        const Selection& s = m_bench.lens.selection();
        m_znode = s.kind == Selection::Kind::Znode ? s.path : std::string();
        if (!m_znode.empty()) m_path = m_znode;
    });
    connect(&bench.client, &LabClient::runOpened, this, [this] {
        const std::vector<std::string>& shown = m_bench.client.scenario().shown.paths;
        m_path = shown.empty() ? "/a" : shown.front();
    });
}

std::string CallActions::offeredValue() const { return tr("value %1").arg(m_writes + 1).toStdString(); }

std::string CallActions::takeValue() {
    std::string value = offeredValue();
    ++m_writes;
    return value;
}

void CallActions::fillFor(QMenu* menu, ActorId actor) {
    if (actor == ActorId()) return;
    if (actor.isServer()) {
        fillForServer(menu, actor.server());
    } else if (!isRealClient(actor.client())) {  // a real one takes orders from its program alone
        addCalls(menu, actor, m_znode);
        addLocks(menu, actor.client());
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

void CallActions::edit(ServerId server, const std::string& path) {
    constexpr std::size_t kLongestEdited = 4096;  // a line edit would cut a long value without saying so
    const DataTree* tree = treeOn(*m_bench.feed.view(), server);
    if (!tree) return;
    const Znode* znode = tree->find(path);
    const bool isEditable = znode && !znode->data.empty() && znode->data.size() <= kLongestEdited;
    openDialog(server, znode ? OpCode::SetData : OpCode::Create, path, isEditable ? znode->data : offeredValue(),
               *tree);
}

void CallActions::fillForServer(QMenu* menu, ServerId server) {
    const auto add = [&](const char* icon, const QString& text, Qt::Key key, const auto& work) {
        QAction* action = menu->addAction(themedIcon(QLatin1String(icon), m_bench.appearance.theme()),
                                          text + QLatin1Char('\t') + QKeySequence(key).toString(), this, work);
        connect(new QShortcut(key, menu), &QShortcut::activated, action,
                [menu, action] {  // the window's keys rest while a menu is open
                    menu->close();
                    action->trigger();
                });
    };
    add("client", tr("Connect a client here"), Qt::Key_C, [this, server] {
        m_requests.send({ConnectClient{newClient(), server, {}}});
    });
    add("disk", tr("Write through %1…").arg(actorText(server, m_bench.feed.myIds())), Qt::Key_W,
        [this, server] { ask(server, OpCode::SetData, {}); });
    add("tree", tr("Read from %1…").arg(actorText(server, m_bench.feed.myIds())), Qt::Key_R,
        [this, server] { ask(server, OpCode::GetData, {}); });
}

void CallActions::addCalls(QMenu* menu, ActorId actor, const std::string& znode) {
    for (const CallEntry& entry : kCallEntries) {
        const QString text = znode.empty() ? tr(entry.text) : tr(entry.atZnode).arg(pathInMenu(znode));
        menu->addAction(themedIcon(QLatin1String(entry.icon), m_bench.appearance.theme()), text, this,
                        [this, actor, op = entry.op, znode] { ask(actor, op, znode); });
    }
}

/// The locks of the run, each in the manner of those who use it already; a new one if there is none.
void CallActions::addLocks(QMenu* menu, ClientId client) {
    const auto add = [&](const QString& text, const Command& command) {
        menu->addAction(themedIcon(QStringLiteral("key"), m_bench.appearance.theme()), text, this,
                        [this, command] { m_requests.send({command}); });
    };
    RecipeOptions options;
    for (const RecipeView& lock : m_bench.feed.view()->recipes) {
        if (lock.kind != RecipeKind::Lock) continue;
        options.path = lock.path;
        options.naive = lock.naive;
        options.like = lock.parts.empty() ? RecipeLibrary::Curator : lock.parts.back().options.like;
        const auto takesPart = [client](const RecipePartView& p) {
            return p.client == client && p.state != RecipeState::Done && p.state != RecipeState::Lost;
        };
        if (std::any_of(lock.parts.begin(), lock.parts.end(), takesPart))
            add(tr("Release lock %1").arg(pathInMenu(lock.path)), LeaveRecipe{client, RecipeEnd::Release, lock.path});
        else add(tr("Request lock %1").arg(pathInMenu(lock.path)), StartRecipe{client, options});
    }
    if (!options.path.empty()) return;
    options.path = "/lock";
    add(tr("Request lock %1").arg(pathInMenu(options.path)), StartRecipe{client, options});
}

ActorId CallActions::selected() const {
    const Selection& s = m_bench.lens.selection();
    if (s.client) return s.client;
    return s.server ? s.server : m_bench.lens.treeServer();
}

ClientId CallActions::newClient() const { return RequestPlanner::newClient(*m_bench.feed.view()); }

ClientId CallActions::clientFor(ActorId actor) const {
    if (actor.isClient()) return actor.client();
    for (const ClientView& c : m_bench.feed.view()->clients)
        if (c.connected && !isRealClient(c.id) && c.server == actor.server() && !c.frozen && c.cutFrom.empty())
            return c.id;
    return newClient();
}

void CallActions::ask(ActorId actor, OpCode op, const std::string& znode) {
    const ClusterView& view = *m_bench.feed.view();
    const ClientView* client = clientIn(view, actor.client());
    const auto server = static_cast<std::size_t>(std::max(1, client ? client->server.value : actor.value));
    if (server > view.servers.size()) return;
    const DataTree& tree = view.servers[server - 1].tree;
    const bool writes = op == OpCode::Create || op == OpCode::SetData;
    if (!writes && !znode.empty()) return call(actor, Request(op, znode, op == OpCode::Exists));
    const std::string& there = znode.empty() ? m_path : znode;
    openDialog(actor, op, op == OpCode::Create ? freeChildOf(tree, znode.empty() ? "/" : znode) : there,
               writes ? offeredValue() : std::string(), tree);
}

void CallActions::openDialog(ActorId actor, OpCode op, const std::string& path, const std::string& data,
                             const DataTree& tree) {
    auto* dialog = new CallDialog(clientFor(actor), op, path, &m_shell.window);
    dialog->offer(data, tree, m_shell.actions.action("client.plays"));
    setRoomFont(*dialog, m_bench.appearance.theme(), m_shell.window);
    connect(dialog, &CallDialog::chosen, this,
            [this, actor](const ClientCall& chosen) { call(actor, chosen.request); });
    dialog->open();
}

void CallActions::call(ActorId actor, const Request& request) {
    m_path = request.path();
    if (!request.data().empty()) ++m_writes;
    const ClientId client = clientFor(actor);
    if (client == newClient()) m_requests.prepare({ConnectClient{client, actor.server(), {}}});
    m_requests.send({ClientCall{client, request}});
}

}  // namespace zab
