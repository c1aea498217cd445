// SPDX-License-Identifier: GPL-3.0-or-later
// The details drawer, the znode tree, and the panels with events, properties, plots and the console.
#include "engine/simulator/world/command_traits.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/inspect/details_panel.h"
#include "ui/widgets/inspect/event_panel.h"
#include "ui/widgets/inspect/lesson_terminal.h"
#include "ui/widgets/inspect/plot_panel.h"
#include "ui/widgets/inspect/property_panel.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/shell/features.h"
#include "ui/words/details/answer_words.h"

#include <QAbstractItemView>

namespace zab {
namespace {

/// A message, a write or an event is past once the user makes the next request or begins another experiment.
void dropPastSubjects(Shell& shell) {
    const auto follow = [&shell, step = std::int64_t{-1}, experiment = kNoEvent]() mutable {
        if (shell.bench.feed.waits()) return;
        const TakenActions& actions = shell.progress().actions;
        const BranchInfo::UserAction* last = actions && !actions->empty() ? &actions->back().last : nullptr;
        const std::int64_t stepBefore = std::exchange(step, last ? last->step : -1);
        const EventId experimentBefore = std::exchange(experiment, shell.bench.feed.view()->experiment.first);
        if (!last || !last->command || step == stepBefore) return;
        const CommandTraits traits = traitsOf(*last->command, shell.bench.client.scenario());
        const bool beginsAnother = experiment != experimentBefore && traits.kind != CommandTraits::Kind::Packet;
        using Kind = Selection::Kind;
        const Kind kind = shell.bench.lens.selection().kind;
        if (kind != Kind::Packet && kind != Kind::Proposal && kind != Kind::Event) return;
        if (traits.role != CommandRole::Request && !beginsAnother) return;
        shell.bench.lens.select({});
        shell.hide("details");
    };
    QObject::connect(&shell.bench.feed, &TraceFeed::batchArrived, &shell, follow);
}

/// The drawer does not follow into another run or into presenting, and it has nothing to say while a question is open.
void closeDetailsWithTheirSubject(Shell& shell) {
    const auto close = [&shell] { shell.hide("details"); };
    QObject::connect(&shell.documents, &Documents::opened, &shell, close);
    QObject::connect(&shell.bench.client, &LabClient::startedOver, &shell, close);
    QObject::connect(&shell, &Shell::refreshed, &shell, [&shell, close, presented = false, asked = false]() mutable {
        const bool presents = shell.mode.state().isPresenting(), asks = hasOpenQuestion(shell.progress());
        const bool hasBegun = (presents && !presented) || (asks && !asked);
        presented = presents;
        asked = asks;
        if (hasBegun) close();
    });
    dropPastSubjects(shell);
}

void addDetails(Shell& shell) {
    shell.addPanel({.id = "details",
                    .title = QT_TRANSLATE_NOOP("Shell", "Details"),
                    .area = PanelSpec::Area::Side,
                    .keys = "Alt+W",
                    .widget = new DetailsPanel(shell)});
    const auto isOpen = [&shell] { return shell.isShown("details"); };
    const auto setOpen = [&shell](bool open) {
        if (open) shell.show("details");
        else shell.hide("details");
    };
    shell.actions.add({.id = "details",
                       .label = QT_TRANSLATE_NOOP("Shell", "Details"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Explains the state of the selected item"),
                       .menu = {"view.panels", -10},
                       .isChecked = isOpen},
                      [isOpen, setOpen] { setOpen(!isOpen()); });
    shell.addViewState([isOpen](ViewState& view) { view.details = isOpen(); },
                       [setOpen](const ViewState& view) { setOpen(view.details); });
}

/// A click on a row of this panel opens the details of that row.
template <class Panel>
Panel* withDetails(Shell& shell, Panel* panel) {
    auto* rows = panel->template findChild<QAbstractItemView*>(QString(), Qt::FindDirectChildrenOnly);
    for (const auto signal : {&QAbstractItemView::clicked, &QAbstractItemView::activated})
        QObject::connect(rows, signal, &shell, [&shell] { shell.show("details"); });
    return panel;
}

void addSimulatorPanels(Shell& shell) {
    const Workbench& bench = shell.bench;
    shell.addPanel({.id = "console",
                    .title = QT_TRANSLATE_NOOP("Shell", "Console"),
                    .rank = 3,
                    .keys = "Alt+C",
                    .widget = new ConsolePanel(bench)});
    shell.actions.add({.id = "console",
                       .label = QT_TRANSLATE_NOOP("Shell", "Console"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Takes the commands of zkCli and zkServer.sh"),
                       .isChecked = [&shell] { return shell.isShown("console"); },
                       .isSearchable = false},
                      [&shell] {
                          if (shell.isShown("console")) shell.hide("console");
                          else shell.actions.action("show.console").trigger();
                      });
    auto* plots = new PlotPanel(bench);
    QObject::connect(plots, &PlotPanel::choiceChanged, &shell,
                     [&shell](bool showsOnePlot) { shell.mode.set(&WindowState::hasOnePlot, showsOnePlot); });
    shell.addPanel(
        {.id = "plot", .title = QT_TRANSLATE_NOOP("Shell", "Plots"), .rank = 4, .keys = "Alt+O", .widget = plots});
    shell.actions.addKeyHelp(
        QT_TRANSLATE_NOOP("Shell", "↑, ↓, Enter, 0 in the plots"),
        QT_TRANSLATE_NOOP("Shell", "Move the cursor, go to it, or show the whole run. Ctrl+arrow keys zoom and pan."));
    auto* properties = withDetails(shell, new PropertyPanel(bench));
    properties->addAction(&shell.actions.action("run.toViolation"));
    shell.addPanel({.id = "property",
                    .title = QT_TRANSLATE_NOOP("Shell", "Safety properties"),
                    .rank = 5,
                    .keys = "Alt+P",
                    .widget = properties});
}

}  // namespace

void installInspect(Shell& shell) {
    const Workbench& bench = shell.bench;
    addDetails(shell);
    closeDetailsWithTheirSubject(shell);
    new LessonTerminal(shell);
    auto* tree = withDetails(shell, new TreePanel(bench));
    shell.addPanel({.id = "znodes", .title = QT_TRANSLATE_NOOP("Shell", "Znodes"), .rank = 6, .widget = tree});
    shell.addPanel({.id = "event",
                    .title = QT_TRANSLATE_NOOP("Shell", "Events"),
                    .rank = 2,
                    .keys = "Alt+E",
                    .widget = withDetails(shell, new EventPanel(bench))});
    shell.addForSimulator([&shell] { addSimulatorPanels(shell); });
    shell.actions.addKeyHelp(QT_TRANSLATE_NOOP("Shell", "Enter on a znode"),
                             QT_TRANSLATE_NOOP("Shell", "Open its context menu"));
}

}  // namespace zab
