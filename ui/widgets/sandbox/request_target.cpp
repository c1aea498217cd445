// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/request_target.h"

#include "engine/zookeeper/tree/paths.h"
#include "ui/views/followed_path.h"
#include "ui/views/kit/znode_facts.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/event_text.h"

#include <QMenu>

#include <QActionGroup>
#include <algorithm>

namespace zab {
namespace {

/// Further clients and znodes are chosen by a click on their cards.
constexpr int kMostChoices = 8;

/// The newest request that a client was told to make and that fits; nullptr if there is no recent one.
const Request* lastRequest(const Trace& trace, const std::function<bool(const Request&)>& fits, EventId from = 0) {
    constexpr int kMostCommands = 1000;
    const Event* e = trace.lastMoment(EventKind::Command, trace.size());
    for (int left = kMostCommands; e && e->id >= from && left > 0; --left, e = trace.lastMoment(e->kind, e->id))
        if (const auto* call = std::get_if<ClientCall>(trace.command(*e)); call && fits(call->request))
            return &call->request;
    return nullptr;
}

QAction* addChoice(QMenu& menu, QString text, bool isChosen) {
    QAction* choice = menu.addAction(text.replace(QLatin1Char('&'), QLatin1String("&&")));
    choice->setActionGroup(new QActionGroup(&menu));  // A group makes it a radio button.
    choice->setCheckable(true);
    choice->setChecked(isChosen);
    return choice;
}

}  // namespace

RequestTarget::RequestTarget(Shell& shell) : QObject(&shell), m_shell(shell), m_bench(shell.bench) {
    shell.actions.add(
        {.id = "client.target",
         .label = QT_TRANSLATE_NOOP("Shell", "Choose the client and the znode"),
         .button = {.bar = ButtonPlace::Bar::Strip,
                    .rank = ButtonPlace::kLastFixed,
                    .label = [this] { return label(); },
                    .look = FrameButton::Look::Choice},
         .isEnabled =
             [&shell] { return shell.mode.layout().actionStrip && !shell.bench.feed.view()->servers.empty(); }},
        [this] { openMenu(); });
    const auto forget = [this] {
        m_acting = m_picked = {};
        m_chosenPath.clear();
        m_chosenAt = 0;
    };
    connect(&shell.documents, &Documents::opened, this, forget);
    connect(&m_bench.client, &LabClient::startedOver, this, forget);
    connect(&m_bench.feed, &TraceFeed::eventsUndone, this,
            [this](EventId size) { m_chosenAt = std::min(m_chosenAt, size); });
    connect(&shell, &Shell::refreshed, this, &RequestTarget::followActingClient);
}

// Going back to before a client existed does not undo its choice.
void RequestTarget::followActingClient() {
    const ClusterView& view = *m_bench.feed.view();
    if (view.servers.empty() || view.isReal() || m_shell.isOpening() || m_bench.feed.waits()) return;
    if (m_acting && !clientIn(view, m_acting) && !selected().isClient()) return;
    const ClientView* acting = clientIn(view, planner().actingClient());
    if (!acting || !RequestPlanner::canAct(*acting)) return;
    m_acting = acting->id;
    if (selected() == ActorId(m_acting)) m_picked = m_acting;
}

// A selected server only says where the first client connects. Cutting a client off or freezing it may select it, so
// that selection says nothing about who should act.
RequestPlanner RequestTarget::planner() const {
    const ClusterView& view = *m_bench.feed.view();
    const ClientView* client = clientIn(view, selected());
    const bool followsSelection = client ? !client->cut && !client->frozen : view.clients.empty();
    if (followsSelection) return {view, selected(), m_acting};
    const ClientView* picked = m_picked == m_acting ? clientIn(view, m_picked) : nullptr;
    return {view, picked && RequestPlanner::canAct(*picked) ? ActorId(m_picked) : ActorId(), m_acting};
}

ActorId RequestTarget::selected() const {
    const Selection& s = m_bench.lens.selection();
    if (s.client) return s.client;
    return s.kind == Selection::Kind::Link ? ServerId() : s.server;
}

std::string RequestTarget::selectedZnode() const {
    const Selection& s = m_bench.lens.selection();
    return s.kind == Selection::Kind::Znode ? s.path : std::string();
}

// The path and the value come from the run, so that they are the same after Undo and in a reopened file.
std::string RequestTarget::path() const {
    const ClusterView& view = *m_bench.feed.view();
    const bool isTreeKnown = std::ranges::any_of(view.servers, isRunning);
    const auto exists = [&](const std::string& znode) {
        return !isTreeKnown || RequestPlanner(view, {}).tree().find(znode);
    };
    if (isUsersZnode(view, selectedZnode()) && exists(selectedZnode())) return selectedZnode();
    // A missing znode counts during its own experiment, in which a client may wait for it or ask what became of it.
    const std::vector<std::string>& paths = view.experiment.participants.paths;
    const bool isAboutRecipe = !paths.empty() && recipeIn(view, paths.front()) != nullptr;
    std::set<std::string> deleted;
    const auto namesZnode = [&](const Request& r) {
        if (r.op() == OpCode::Delete) deleted.insert(r.path());
        if (r.op() == OpCode::Delete || isSequential(r.mode()) || !isUsersZnode(view, r.path())) return false;
        return exists(r.path()) ||
               (!isAboutRecipe && view.experiment.participants.has(r.path()) && !deleted.contains(r.path()));
    };
    const bool isChosen = !m_chosenPath.empty() && exists(m_chosenPath);
    if (const Request* last = lastRequest(m_bench.feed.trace(), namesZnode, isChosen ? m_chosenAt : 0))
        return last->path();
    if (isChosen) return m_chosenPath;
    const std::vector<std::string>& shown = m_bench.client.scenario().shown.paths;
    return shown.empty() ? "/a" : shown.front();
}

std::string RequestTarget::offeredValue() const {
    // A numeric value, such as a price, is followed by the next number.
    const auto writesThere = [there = path()](const Request& r) { return r.path() == there && !r.data().empty(); };
    if (const Request* written = lastRequest(m_bench.feed.trace(), writesThere))
        if (const qint64 number = QString::fromStdString(written->data()).toInt(); number > 0)
            return std::to_string(number + 1);
    const auto numberIn = [](const Request& r) -> qint64 {
        return QString::fromStdString(r.data()).section(QLatin1Char(' '), 1).toInt();
    };
    const Request* last = lastRequest(m_bench.feed.trace(), [&](const Request& r) { return numberIn(r) > 0; });
    return tr("value %1").arg(last ? numberIn(*last) + 1 : 1).toStdString();
}

QString RequestTarget::label() const {
    const ClusterView& view = *m_bench.feed.view();
    if (view.servers.empty() || view.isReal() || !m_shell.mode.layout().actionStrip) return {};
    return tr("by %1 on %2").arg(actorText(planner().actingClient()), QString::fromStdString(path()));
}

void RequestTarget::openMenu() {
    auto* button = m_shell.frame.findChild<FrameButton*>(QStringLiteral("client.target"));
    auto* menu = new QMenu(&m_shell.window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    setRoomFont(*menu, m_bench.appearance.theme(), m_shell.window);
    addClients(*menu);
    menu->addAction(&m_shell.actions.action("client.add"));
    menu->addSeparator();
    addZnodes(*menu);
    QAction* create = &m_shell.actions.action("client.create");
    menu->addAction(tr("Create a znode…"), create, &QAction::trigger)->setEnabled(create->isEnabled());
    menu->addSeparator();
    for (const char* id : {"race", "client.plays"}) menu->addAction(&m_shell.actions.action(id));
    menu->addSeparator();
    emit menuFilled(menu);
    button->setAttribute(Qt::WA_UnderMouse, false);  // The menu takes the pointer without a leave event.
    menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
}

void RequestTarget::addClients(QMenu& menu) {
    const ClusterView& view = *m_bench.feed.view();
    const ClientId acting = planner().actingClient();
    for (const ClientView& client : view.clients) {
        if (!RequestPlanner::canAct(client) || (menu.actions().size() >= kMostChoices && client.id != acting)) continue;
        const QString name = actorText(client.id);
        const QString text =
            client.connected ? tr("%1, connected to %2").arg(name, actorText(client.server, view.myIds)) : name;
        connect(addChoice(menu, text, client.id == acting), &QAction::triggered, this, [this, id = client.id] {
            m_acting = m_picked = id;
            if (selected().isClient()) m_bench.lens.select({});
            m_shell.refresh();
        });
    }
}

void RequestTarget::addZnodes(QMenu& menu) {
    const DataTree& tree = planner().tree();
    const std::string present = path();
    std::vector<std::string> found{"/"};
    for (std::size_t i = 0; i < found.size() && std::ssize(found) <= kMostChoices; ++i)
        for (const std::string& name : tree.children(found[i]))
            if (std::string child = joinPath(found[i], name);
                std::ssize(found) <= kMostChoices && isUsersZnode(*m_bench.feed.view(), child))
                found.push_back(std::move(child));
    found.front() = present;
    for (const std::string& znode : std::set(found.begin(), found.end()))
        connect(addChoice(menu, spokenPath(znode), znode == present), &QAction::triggered, this, [this, znode] {
            m_chosenPath = znode;
            m_chosenAt = m_bench.feed.trace().size();
            if (!selectedZnode().empty()) m_bench.lens.select({});
            m_shell.refresh();
        });
}

}  // namespace zab
