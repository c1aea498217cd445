// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/sandbox/quick_actions.h"

#include "ui/widgets/sandbox/call_actions.h"
#include "ui/widgets/sandbox/second_try.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/event_text.h"

namespace zab {
namespace {

// All views have the same buttons, because a click may change the view, and the next button must not move away.
ButtonPlace stripButton(int rank) { return {ButtonPlace::Bar::Strip, rank}; }

}  // namespace

QuickActions::QuickActions(Shell& shell, SecondTry& sender, CallActions& calls)
    : QObject(&shell), m_shell(shell), m_sender(sender), m_calls(calls) {
    Actions& actions = shell.actions;
    actions.add(
        {.id = "write",
         .label = QT_TRANSLATE_NOOP("Shell", "Write"),
         .tip = QT_TRANSLATE_NOOP("Shell", "A client writes a new value"),
         .keys = "Shift+W",
         .menu = {"clients", 10},
         .button = {ButtonPlace::Bar::Strip, 1,
                    [this] { return withClient(QCoreApplication::translate("Shell", "Write")); }}},
        [this] {
            run([this](RequestPlanner planner) { return planner.write(m_calls.path(), m_calls.offeredValue()); });
        });
    actions.add(
        {.id = "read",
         .label = QT_TRANSLATE_NOOP("Shell", "Read"),
         .tip = QT_TRANSLATE_NOOP("Shell", "A client reads from the server it is connected to"),
         .keys = "Shift+R",
         .menu = {"clients", 11},
         .button = {ButtonPlace::Bar::Strip, 2,
                    [this] { return withClient(QCoreApplication::translate("Shell", "Read")); }}},
        [this] {
            run([this](RequestPlanner planner) { return planner.read(m_calls.path(), m_calls.offeredValue()); });
        });
    actions.add(
        {.id = "watch",
         .label = QT_TRANSLATE_NOOP("Shell", "Watch"),
         .tip = QT_TRANSLATE_NOOP("Shell", "A client sets a watch. Click Write to trigger it."),
         .menu = {"clients", 12},
         .button = stripButton(3)},
        [this] {
            run([this](RequestPlanner planner) { return planner.watch(m_calls.path(), m_calls.offeredValue()); });
        });
    addLockActions();
    actions.add({.id = "client.add",
                 .label = QT_TRANSLATE_NOOP("Shell", "Add client"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Connects another client"),
                 .keys = "C",
                 .menu = {"clients", 15},
                 .button = stripButton(6)},
                [this] { run([](RequestPlanner planner) { return planner.addClient(); }); });
    connect(&shell.bench.client, &LabClient::runOpened, this, [this] { m_waiting = nullptr; });
    connect(
        &shell.bench.feed, &TraceFeed::batchArrived, this,
        [this] {
            if (!m_waiting || m_shell.bench.feed.waits()) return;
            m_shell.bench.client.resumeAction(m_action);
            start(std::exchange(m_waiting, nullptr));
        },
        Qt::QueuedConnection);
}

QString QuickActions::withClient(const QString& verb) const {
    const ClusterView& view = *m_shell.bench.feed.view();
    if (view.servers.empty() || m_shell.showsReal()) return verb;
    const ClientId client = RequestPlanner(view, m_calls.selected()).actingClient();
    const std::optional<Attempt>& attempt = m_shell.progress().attempt;
    if (attempt && !attempt->win && !clientIn(view, client))
        return tr("%1 as a new client").arg(verb);  // it costs a move
    return tr("%1 as %2").arg(verb, actorText(client));
}

void QuickActions::addLockActions() {
    m_shell.actions.add({.id = "lock",
                         .label = QT_TRANSLATE_NOOP("Shell", "Lock"),
                         .tip = QT_TRANSLATE_NOOP("Shell", "Another client requests the lock"),
                         .menu = {"clients", 13},
                         .button = stripButton(4)},
                        [this] {
                            run([this](RequestPlanner planner) {
                                if (!m_shell.isShown("locks") && !m_shell.isShown("all"))
                                    m_shell.mode.set(&WindowState::chosenView, {});
                                return planner.lock();
                            });
                        });
    const auto release = [this] { return RequestPlanner::release(*m_shell.bench.feed.view()); };
    m_shell.actions.add({.id = "release",
                         .label = QT_TRANSLATE_NOOP("Shell", "Release"),
                         .tip = QT_TRANSLATE_NOOP("Shell", "The holder releases the lock"),
                         .menu = {"clients", 14},
                         .button = {ButtonPlace::Bar::Strip, 20, {}, [release] { return release().has_value(); }},
                         .isEnabled = [release] { return release().has_value(); }},
                        [this, release] {
                            if (const std::optional<Command> command = release()) m_sender.send({{}, *command});
                        });
}

// A request needs a leader. If there is none, an election that can succeed is skipped first.
void QuickActions::run(const Plan& plan) {
    const ClusterView& view = *m_shell.bench.feed.view();
    if (m_shell.progress().playing && !view.traffic.isOn) m_shell.bench.client.post(Pause{});
    if (!view.leader && !view.traffic.isOn) {
        RunUntil election;
        election.time = msec(600);
        m_shell.bench.client.runAtOnce({0, {}, election});
    }
    m_action = m_shell.bench.client.currentAction();
    if (m_shell.bench.feed.waits()) m_waiting = plan;
    else start(plan);
}

void QuickActions::start(const Plan& plan) {
    m_sender.send(plan(RequestPlanner(*m_shell.bench.feed.view(), m_calls.selected())));
}

}  // namespace zab
