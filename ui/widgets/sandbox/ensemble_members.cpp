// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/ensemble_members.h"

#include "engine/zookeeper/ops/auth.h"
#include "engine/zookeeper/ops/reconfig.h"
#include "ui/bridge/sandbox_setup.h"
#include "ui/features/plans/request_plan.h"
#include "ui/features/plans/side_plan.h"
#include "ui/widgets/sandbox/requests.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/text/stage_words.h"

#include <QMenu>

#include <algorithm>

namespace zab {
namespace {

/// The event of the command that has added the server; nullptr if there is none.
const Event* additionOf(ServerId server, const Trace& trace) {
    const Event* e = trace.lastMoment(EventKind::Command, trace.size());
    while (e && !(trace.command(*e) && *trace.command(*e) == Command(AddServer{server})))
        e = trace.lastMoment(EventKind::Command, e->id);
    return e;
}

bool hasVerdictOnAddition(const Event& addition, const Trace& trace) {
    for (const Verdict* v = trace.lastVerdict(trace.size()); v && v->event >= addition.id;
         v = trace.lastVerdict(v->event))
        if (std::ranges::count(v->actions, addition.id) > 0) return true;
    return false;
}

}  // namespace

EnsembleMembers::EnsembleMembers(Shell& shell, SetUp setUp)
    : QObject(&shell), m_shell(shell), m_setUp(std::move(setUp)) {
    addActions();
    const Workbench& bench = shell.bench;
    connect(&shell.part<TwinStages>().stage(), &StageView::menuBegun, this, &EnsembleMembers::fillFor);
    connect(&bench.client, &LabClient::runOpened, this, [this] { m_joiner.reset(); });
    connect(&bench.feed, &TraceFeed::batchArrived, this, &EnsembleMembers::followJoiner);
    connect(&bench.feed, &TraceFeed::viewChanged, this, [&bench] {
        const ServerId selected = bench.lens.selection().server;
        if (selected && !serverIn(*bench.feed.view(), selected)) bench.lens.select({});
    });
}

void EnsembleMembers::addActions() {
    const auto isFree = [this] { return !m_shell.progress().attempt && !m_joiner; };
    const auto removals = [this] {
        std::vector<MenuEntry> entries;
        for (const ServerView& server : m_shell.bench.feed.view()->servers)
            for (const auto& [label, role] : choicesFor(server))
                entries.push_back({label, [this, id = server.id, role = role] { change(id, role); }});
        return entries;
    };
    m_shell.actions.addMenu({.id = "members",
                             .title = QT_TRANSLATE_NOOP("Shell", "Add or remove a server"),
                             .place = {"tools", 34},
                             .entries = removals,
                             .isEnabled = isFree,
                             .needsSimulator = true});
    const Text tip =
        QT_TRANSLATE_NOOP("Shell", "Starts a new server, which an administrator's client then adds with reconfig");
    m_shell.actions.add({.id = "sandbox.addServer",
                         .label = QT_TRANSLATE_NOOP("Shell", "Add a voting server"),
                         .tip = tip,
                         .menu = {"members", 1},
                         .isEnabled = isFree},
                        [this] { add(Role::Voter); });
    m_shell.actions.add({.id = "sandbox.addObserver",
                         .label = QT_TRANSLATE_NOOP("Shell", "Add an observer"),
                         .tip = tip,
                         .menu = {"members", 2},
                         .isEnabled = isFree},
                        [this] { add(Role::Observer); });
}

std::vector<std::pair<QString, EnsembleMembers::Role>> EnsembleMembers::choicesFor(const ServerView& server) const {
    const QString name = serverWord(server.id, m_shell.bench.feed.myIds());
    if (server.member) return {{tr("Remove %1 from the ensemble").arg(name), Role::None}};
    return {{tr("Add %1 as a voter").arg(name), Role::Voter}, {tr("Add %1 as an observer").arg(name), Role::Observer}};
}

void EnsembleMembers::fillFor(QMenu* menu, ActorId of) {
    if (m_shell.progress().attempt || of.isClient()) return;
    const ServerView* server = serverIn(*m_shell.bench.feed.view(), of);
    if (!server) {
        menu->addMenu(&m_shell.actions.menu("members"));
        return;
    }
    if (!m_shell.bench.client.scenario().ensemble.reconfigEnabled) return;
    const auto [label, role] = choicesFor(*server).front();
    menu->addAction(label, this, [this, id = server->id, role = role] { change(id, role); })->setEnabled(!m_joiner);
}

bool EnsembleMembers::allowsChange(int EnsemblePlan::*kind) {
    const Scenario& scenario = m_shell.bench.client.scenario();
    const ClusterView& view = *m_shell.bench.feed.view();
    QString why;
    if (scenario.ensemble.standalone()) why = tr("A standalone server cannot be reconfigured.");
    else if (!scenario.ensemble.reconfigEnabled ||
             std::string_view(kReconfigSetup).find('"' + scenario.ensemble.superDigest + '"') == std::string_view::npos)
        why = tr(
            "The members of this run cannot change: it lacks reconfigEnabled or a superuser. A new ensemble has both.");
    else if (kind && std::ssize(view.servers) >= scenario.maxServers)
        why = tr("This run has no room for another server.");
    else if (kind && view.cap.eureka) why = tr("No server can be added while Eureka runs.");
    if (why.isEmpty()) return true;
    UserMessage message{"members", why, UserMessage::Level::Hint, UserMessage::Until::Timeout};
    message.offers.push_back({tr("New ensemble…"), [this, kind] { m_setUp(kind, true); }});
    m_shell.messages.post(std::move(message));
    return false;
}

ClientId EnsembleMembers::prepareAdmin(ServerId avoided) {
    const ClusterView& view = *m_shell.bench.feed.view();
    const ops::Auth login{.scheme = "digest", .data = kSuperLogin};
    const auto admin = std::ranges::find_if(view.clients, [](const ClientView& client) {
        return RequestPlanner::takesCalls(client) && !client.frozen && client.cutFrom.empty() &&
               RequestPlanner::isAdministrator(client);
    });
    const auto cost = [avoided](const ServerView& server) {
        return std::tuple(!server.canCommit, !server.serving, server.life != ServerLife::Up, !server.member,
                          server.id == avoided);
    };
    const ServerView& best = *std::ranges::min_element(view.servers, {}, cost);
    const bool isNew = admin == view.clients.end();
    if (!isNew && admin->connected && cost(*serverIn(view, admin->server)) == cost(best)) return admin->id;

    // Another client would lose its ACL checks by this login.
    const ClientId client = isNew ? RequestPlanner::newClient(view) : admin->id;
    std::vector<Command> commands{connectionTo(view, client, best.id)};
    if (isNew) commands.emplace_back(ClientCall{client, login});
    m_shell.part<Requests>().prepare(commands);
    if (isNew)
        m_shell.messages.confirm(
            tr("%1 is the administrator's client. It logs in as the superuser, and sends the reconfig.")
                .arg(clientWord(client)));
    return client;
}

// As ZooKeeper's guide advises, the server first starts and synchronizes, and becomes a member only then.
void EnsembleMembers::add(Role role) {
    int EnsemblePlan::*kind = role == Role::Voter ? &EnsemblePlan::voters : &EnsemblePlan::observers;
    if (m_setUp(kind, false) || !m_shell.progress().can.takesCommands || !allowsChange(kind)) return;
    const ServerId server{static_cast<std::int32_t>(m_shell.bench.feed.view()->servers.size()) + 1};
    prepareAdmin({});
    m_shell.part<Requests>().send({AddServer{server}});
    m_joiner = Joiner{server, role, m_shell.bench.client.currentAction()};
}

void EnsembleMembers::followJoiner() {
    const Workbench& bench = m_shell.bench;
    if (!m_joiner || bench.feed.waits()) return;
    const Event* addition = additionOf(m_joiner->server, bench.feed.trace());
    if (addition && !hasVerdictOnAddition(*addition, bench.feed.trace())) return;
    const Joiner joiner = *std::exchange(m_joiner, {});
    if (addition) {
        bench.client.resumeAction(joiner.action);
        change(joiner.server, joiner.role);
    }
    m_shell.refresh();
}

void EnsembleMembers::change(ServerId server, Role role) {
    if (!allowsChange(nullptr)) return;
    ops::Reconfig reconfig{.byNumbers = true};
    const std::string number = std::to_string(server.value);
    if (role == Role::None) reconfig.leaving = number;
    else reconfig.joining = role == Role::Observer ? number + ":observer" : number;
    const ClientId admin = prepareAdmin(server);
    m_shell.part<Requests>().send({ClientCall{admin, reconfig}});
}

}  // namespace zab
