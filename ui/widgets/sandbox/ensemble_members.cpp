// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/ensemble_members.h"

#include "engine/zookeeper/ops/auth.h"
#include "engine/zookeeper/ops/reconfig.h"
#include "ui/bridge/sandbox_setup.h"
#include "ui/features/plans/request_plan.h"
#include "ui/features/plans/side_plan.h"
#include "ui/views/cleared_servers.h"
#include "ui/widgets/sandbox/added_clients.h"
#include "ui/widgets/sandbox/requests.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/words/text/stage_words.h"

#include <QMenu>

#include <algorithm>

namespace zab {
namespace {

/// Only this menu logs in and reconfigures in one action. A user who types both commands keeps the client.
bool wasSentByMenu(ClientId client, const Progress& progress, const Trace& trace) {
    const auto isReconfig = [client](const TakenAction& action) {
        const auto* call = std::get_if<ClientCall>(action.last.command.get());
        return call && call->client == client && call->request.op() == OpCode::Reconfig;
    };
    const auto action = std::ranges::find_if(*progress.actions, isReconfig);
    if (action == progress.actions->end()) return false;
    const auto isOwnCall = [client](const TakenAction& later) {
        const auto* call = std::get_if<ClientCall>(later.last.command.get());
        return call && call->client == client;
    };
    return std::ranges::count(clientsAddedBy(*action, trace), client) > 0 &&
           std::none_of(std::next(action), progress.actions->end(), isOwnCall);
}

}  // namespace

EnsembleMembers::EnsembleMembers(Shell& shell, SetUp setUp)
    : QObject(&shell), m_shell(shell), m_setUp(std::move(setUp)) {
    addActions();
    const Workbench& bench = shell.bench;
    connect(&shell.part<TwinStages>().stage(), &StageView::menuBegun, this, &EnsembleMembers::fillFor);
    connect(&shell.documents, &Documents::opened, this, [this] { m_openedAt.reset(); });
    connect(&bench.feed, &TraceFeed::batchArrived, this, &EnsembleMembers::dismissAdmin);
    connect(&bench.feed, &TraceFeed::viewChanged, this, [&bench] {
        const ServerId selected = bench.lens.selection().server;
        if (selected && !serverIn(*bench.feed.view(), selected)) bench.lens.select({});
    });
}

void EnsembleMembers::addActions() {
    const auto isFree = [this] { return !m_shell.progress().attempt; };
    const auto removals = [this] {
        std::vector<MenuEntry> entries;
        for (const ServerView& server : m_shell.bench.feed.view()->servers)
            for (const auto& [label, role] : choicesFor(server))
                entries.push_back({label, [this, id = server.id, role = role] { change(id, role); }});
        return entries;
    };
    m_shell.actions.addMenu({.id = "members",
                             .title = QT_TRANSLATE_NOOP("Shell", "Add or remove a server"),
                             .place = unlisted("simulate", 21),
                             .entries = removals,
                             .isEnabled = isFree,
                             .needsSimulator = true});
    const Text tip =
        QT_TRANSLATE_NOOP("Shell", "Starts a new server, which an administrator's client then adds with reconfig");
    const auto offer = [&](const char* id, Text label, int rank, Role role) {
        m_shell.actions.add(
            {.id = id, .label = std::move(label), .tip = tip, .menu = {"members", rank}, .isEnabled = isFree},
            [this, role] { add(role); });
    };
    offer("sandbox.addServer", QT_TRANSLATE_NOOP("Shell", "Add a voting server"), 1, Role::Voter);
    offer("sandbox.addObserver", QT_TRANSLATE_NOOP("Shell", "Add an observer"), 2, Role::Observer);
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
    if (canBeCleared(*m_shell.bench.feed.view(), *server))
        menu->addAction(tr("Clear %1 away").arg(serverWord(server->id, m_shell.bench.feed.myIds())), this,
                        [this, id = server->id] { setCleared(id, true); });
    const auto [label, role] = choicesFor(*server).front();
    menu->addAction(label, this, [this, id = server->id, role = role] { change(id, role); });
}

void EnsembleMembers::setCleared(ServerId server, bool isCleared) {
    StageView& stage = m_shell.part<TwinStages>().stage();
    std::set<ServerId> cleared = stage.options().cleared;
    if (isCleared) cleared.insert(server);
    else cleared.erase(server);
    stage.set(&StageOptions::cleared, std::move(cleared));
}

bool EnsembleMembers::allowsChange(int EnsemblePlan::* kind) {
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
    const auto cost = [avoided](const ServerView& server) {
        return std::tuple(!server.canCommit, !server.serving, server.life != ServerLife::Up, !server.member,
                          server.id == avoided);
    };
    const ServerView& best = *std::ranges::min_element(view.servers, {}, cost);
    // A new client logs in, because an existing one would bypass ACL checks from then on.
    const ClientId client = RequestPlanner::newClient(view);
    m_shell.part<Requests>().prepare({connectionTo(view, client, best.id), ClientCall{client, login}});
    return client;
}

// As ZooKeeper's guide advises, the server first starts and synchronizes, and becomes a member only then.
// The reconfig is recorded by the same click, so Back, Undo and the journal cannot separate the two.
void EnsembleMembers::startFirst(const Command& start) {
    m_shell.bench.client.execute(start);
    m_shell.bench.client.runAtOnce(letPass(msec(500)));
}

void EnsembleMembers::add(Role role) {
    int EnsemblePlan::* kind = role == Role::Voter ? &EnsemblePlan::voters : &EnsemblePlan::observers;
    if (m_setUp(kind, false) || !m_shell.progress().can.takesCommands || !allowsChange(kind)) return;
    const ServerId server{static_cast<std::int32_t>(m_shell.bench.feed.view()->servers.size()) + 1};
    change(server, role);
}

// This depends only on the run, so the client also leaves after Redo, or in a recovered document.
void EnsembleMembers::dismissAdmin() {
    const TraceFeed& feed = m_shell.bench.feed;
    const Progress& progress = feed.progress();
    const bool isAtEnd = !progress.actsLater && !progress.redoable && feed.view()->now >= progress.branch.end;
    if (feed.waits()) return;
    if (!m_openedAt) m_openedAt = feed.view()->step;
    if (m_openedAt == feed.view()->step || !progress.actions || progress.comparison || !isAtEnd) return;
    const Verdict* verdict = feed.trace().lastVerdict(feed.trace().size());
    const bool showsResult = verdict && verdict->isResult && !feed.view()->holdsVerdict;
    if (!showsResult || verdict->event < feed.view()->experiment.lastActions) return;
    for (const ClientId id : feed.view()->administrators) {
        const ClientView& client = *clientIn(*feed.view(), id);
        const bool isIdle = RequestPlanner::canAct(client) && client.outstanding == 0;
        if (!isIdle || client.auth.empty() || !wasSentByMenu(client.id, progress, feed.trace())) continue;
        auto& requests = m_shell.part<Requests>();
        requests.send({CloseClient{client.id}});
        if (requests.areHeld()) m_shell.bench.client.post(Play{});  // Otherwise the result would be off the screen.
        return;
    }
}

void EnsembleMembers::change(ServerId server, Role role) {
    if (!allowsChange(nullptr)) return;
    setCleared(server, false);
    const ClientId admin = prepareAdmin(server);
    const ServerView* known = serverIn(*m_shell.bench.feed.view(), server);
    if (!known) startFirst(AddServer{server});
    else if (role != Role::None && !isRunning(*known)) startFirst(StartServers{{server}});
    ops::Reconfig reconfig{.byNumbers = true};
    const std::string number = std::to_string(server.value);
    if (role == Role::None) reconfig.leaving = number;
    else reconfig.joining = role == Role::Observer ? number + ":observer" : number;
    m_shell.part<Requests>().send({ClientCall{admin, reconfig}});
}

}  // namespace zab
