// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/quick_actions.h"

#include "ui/widgets/sandbox/request_target.h"
#include "ui/widgets/sandbox/requests.h"
#include "ui/widgets/sandbox/second_try.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

// All views have the same buttons, because a click may change the view, and the next button must not move away.
ButtonPlace stripButton(int rank) { return {ButtonPlace::Bar::Strip, rank}; }

// The strip says "by C1", but another client usually sets the watch, so this button names its own client.
ButtonPlace watchButton(Shell& shell, const RequestTarget& target) {
    QObject::connect(&shell, &Shell::refreshed, &target, [&shell, button = static_cast<QWidget*>(nullptr)]() mutable {
        if (!button) button = shell.frame.findChild<FrameButton*>(QStringLiteral("watch"));
        if (!button) return;
        const WindowLayout& layout = shell.mode.layout();
        const int widthWithClient = layout.stripTextPixels * 27 / 4;
        button->setMinimumWidth(layout.hasWideStrip ? widthWithClient : 0);
        button->setMaximumWidth(layout.hasWideStrip ? widthWithClient : QWIDGETSIZE_MAX);
    });
    const auto label = [&shell, &target] {
        const ClusterView& view = *shell.bench.feed.view();
        const WindowLayout& layout = shell.mode.layout();
        if (!view.servers.empty() && !view.isReal() && layout.actionStrip && !layout.isPhone) {
            const ClientId watcher = std::get<ClientCall>(target.planner().watch(target.path()).request).client;
            if (watcher != target.planner().actingClient())
                return QCoreApplication::translate("Shell", "Watch (%1)").arg(actorText(watcher));
        }
        return QCoreApplication::translate("Shell", "Watch");
    };
    return {ButtonPlace::Bar::Strip, 3, label};
}

}  // namespace

QuickActions::QuickActions(Shell& shell, Requests& requests, SecondTry& sender, RequestTarget& target)
    : QObject(&shell), m_shell(shell), m_requests(requests), m_sender(sender), m_target(target) {
    // The menu has Write, Read and Watch in the forms that take a path, so these three are only buttons.
    addPlanned({.id = "write",
                .label = QT_TRANSLATE_NOOP("Shell", "Write"),
                .tip = QT_TRANSLATE_NOOP("Shell", "Writes a new value"),
                .keys = "Shift+W",
                .button = stripButton(1)},
               [this](RequestPlanner planner) { return planner.write(m_target.path(), m_target.offeredValue()); });
    addPlanned({.id = "read",
                .label = QT_TRANSLATE_NOOP("Shell", "Read"),
                .tip = QT_TRANSLATE_NOOP("Shell", "A client reads from the server it is connected to"),
                .keys = "Shift+R",
                .button = stripButton(2)},
               [this](RequestPlanner planner) { return planner.read(m_target.path()); });
    addPlanned({.id = "watch",
                .label = QT_TRANSLATE_NOOP("Shell", "Watch"),
                .tip = QT_TRANSLATE_NOOP("Shell", "A client sets a watch. Click Write to trigger it."),
                .button = watchButton(shell, target)},
               [this](RequestPlanner planner) { return planner.watch(m_target.path()); });
    addLockActions();
    addPlanned({.id = "race",
                .label = QT_TRANSLATE_NOOP("Shell", "Race"),
                .tip = QT_TRANSLATE_NOOP("Shell", "Two clients on different servers write at the same moment"),
                .menu = {"requests", 15}},
               [this](RequestPlanner planner) { return planner.race(m_target.path()); });
    shell.actions.add({.id = "client.add",
                       .label = QT_TRANSLATE_NOOP("Shell", "Add client"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Connects another client"),
                       .keys = "C",
                       .menu = {"requests", 16}},
                      [this] {
                          run([this](const RequestPlanner&) {
                              return RequestPlanner(*m_shell.bench.feed.view(), m_target.selected()).addClient();
                          });
                      });
    connect(&shell.bench.client, &LabClient::runOpened, this, [this] { m_waiting = nullptr; });
    connect(&shell.bench.feed, &TraceFeed::batchArrived, this, &QuickActions::proceed, Qt::QueuedConnection);
}

void QuickActions::addPlanned(ActionSpec spec, const Plan& plan) {
    spec.tip = [this, plan, general = spec.tip]() -> QString {
        const ClusterView& view = *m_shell.bench.feed.view();
        if (view.servers.empty() || view.isReal() || !m_shell.mode.layout().actionStrip) return general();
        return tipOf(plan(m_target.planner()), view) + u'\n' + general();
    };
    m_shell.actions.add(std::move(spec), [this, plan] { run(plan); });
}

void QuickActions::addLockActions() {
    addPlanned({.id = "lock",
                .label = QT_TRANSLATE_NOOP("Shell", "Lock"),
                .tip = QT_TRANSLATE_NOOP("Shell", "Another client requests the lock"),
                .menu = {"requests", 13},
                .button = stripButton(4)},
               [](RequestPlanner planner) { return planner.lock(); });
    addPlanned({.id = "elect",
                .label = QT_TRANSLATE_NOOP("Shell", "Client election"),
                .tip = QT_TRANSLATE_NOOP("Shell", "Another client joins the election"),
                .menu = unlisted("requests", 15)},
               [](RequestPlanner planner) { return planner.lock(RecipeKind::Election); });
    for (const char* id : {"lock", "elect"})
        connect(&m_shell.actions.action(id), &QAction::triggered, this, [this] {
            if (!m_shell.isShown("locks") && !m_shell.isShown("all")) m_shell.mode.set(&WindowState::chosenView, {});
        });
    const auto release = [this] { return RequestPlanner::release(*m_shell.bench.feed.view()); };
    m_shell.actions.add({.id = "release",
                         .label = QT_TRANSLATE_NOOP("Shell", "Release"),
                         .tip = QT_TRANSLATE_NOOP("Shell", "The holder releases the lock"),
                         .menu = {"requests", 14},
                         .button = {ButtonPlace::Bar::Strip,
                                    5,
                                    {},
                                    [this, release] { return m_shell.mode.layout().hasWideStrip || release(); }},
                         .isEnabled = [release] { return release().has_value(); }},
                        [this, release] {
                            if (const std::optional<Command> command = release()) m_sender.send({{}, *command});
                        });
}

// A request needs a leader. If there is none, an election that can succeed is skipped first.
void QuickActions::run(const Plan& plan) {
    constexpr int kMostSkips = 20;
    const ClusterView& view = *m_shell.bench.feed.view();
    const bool maySkip = !view.traffic.isOn && !m_requests.areHeld();
    if (m_shell.progress().playing && !view.traffic.isOn) m_shell.bench.client.post(Pause{});
    if (!view.leader && maySkip) m_shell.bench.client.runAtOnce(letPass(msec(600)));
    m_action = m_shell.bench.client.currentAction();
    m_skipsLeft = maySkip ? kMostSkips : 0;
    m_waiting = plan;
    proceed();
}

// A request that is made between two connections may fail with the next attempt, so the client reconnects first.
void QuickActions::proceed() {
    if (!m_waiting || m_shell.bench.feed.waits()) return;
    m_shell.bench.client.resumeAction(m_action);
    const ClusterView& view = *m_shell.bench.feed.view();
    const ClientView* client = clientIn(view, m_target.planner().actingClient());
    const bool reconnects = view.leader && client && !client->connected && RequestPlanner::canAct(*client);
    if (reconnects && m_skipsLeft-- > 0) return m_shell.bench.client.runAtOnce(letPass(msec(200)));
    m_sender.send(std::exchange(m_waiting, nullptr)(m_target.planner()));
}

}  // namespace zab
