// SPDX-License-Identifier: GPL-3.0-or-later
// The Overview: the servers, their links and the packets in flight, and presenting.
#include "ui/views/time_mark.h"
#include "ui/views/tree/tree_view.h"
#include "ui/widgets/shell/features.h"
#include "ui/widgets/shell/message_overlay.h"
#include "ui/widgets/stage/lesson_details.h"
#include "ui/widgets/stage/presenting.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/widgets/stage/view_chooser.h"
#include "ui/words/comparison/comparison_words.h"

#include <QMenu>
#include <QSettings>

namespace zab {
namespace {

/// Without this, a click on an arrow or an outage would erase the rest of the story that it is a part of.
void keepRunAhead(Shell& shell, StageView& stage) {
    const auto branch = std::make_shared<int>();
    QObject::connect(&stage, &StageView::buttonPressed, &shell, [&shell, &stage, branch](const HitTarget& target) {
        const bool goesBack =
            target.kind == HitKind::Moment || target.kind == HitKind::Chart || target.kind == HitKind::Outage;
        if (!goesBack || stage.options().ahead) return;
        *branch = shell.progress().branch.id;
        stage.set(&StageOptions::ahead,
                  std::make_shared<const RunAhead>(RunAhead{shell.bench.feed.view(), shell.bench.feed.trace()}));
    });
    const auto forget = [&stage] { stage.set(&StageOptions::ahead, nullptr); };
    QObject::connect(&shell, &Shell::refreshed, &stage, [&shell, &stage, branch, forget] {
        const std::shared_ptr<const RunAhead> ahead = stage.options().ahead;
        if (!ahead) return;
        const Trace& trace = shell.bench.feed.trace();
        const EventId newest = trace.size() - 1;
        const bool isOnTheWay = newest < 0 || (ahead->trace.has(newest) && ahead->trace.at(newest) == trace.at(newest));
        const bool isUndone = shell.progress().branch.end < ahead->cluster->now;
        // What lies ahead would give the answer away to a class that has yet to see the question played.
        const AskedQuestion& question = shell.progress().question;
        const bool spoils = question.first != ahead->cluster->question.first || hasOpenQuestion(shell.progress()) ||
                            (question.isOpen && trace.size() <= question.first);
        if (spoils || !isOnTheWay || isUndone || shell.progress().branch.id != *branch) forget();
    });
}

/// The run is at the reply of the bar that was clicked, so that reply is its client's last one.
void explainReply(Shell& shell, ClientId client) {
    shell.bench.lens.select(Selection::ofClient(client));
    shell.part<TwinStages>().stage().set(&StageOptions::selected, HitTarget{.kind = HitKind::Answer, .client = client});
    shell.show("details");
}

void addSidesOfComparison(Shell& shell) {
    Actions& actions = shell.actions;
    const Predicate canSwap = [&shell] { return shell.progress().comparison && !shell.isOpening(); };
    const auto swap = [&shell] { shell.bench.client.swapShown(shell.bench.feed.beside().progress().branch); };
    actions.add({.id = "compare.swap",
                 .label = QT_TRANSLATE_NOOP("Shell", "Switch to the other branch"),
                 .tip = QT_TRANSLATE_NOOP("Shell", "Faults, requests, and panels apply to the outlined branch"),
                 .keys = "X",
                 .menu = {"compare", 10},
                 .isEnabled = canSwap},
                swap);
    const auto addOnly = [&](std::size_t side, const char* id, Text label, const char* key) {
        actions.add({.id = id,
                     .label = std::move(label),
                     .tip = QT_TRANSLATE_NOOP("Shell", "Stops comparing. The other branch is kept."),
                     .keys = key,
                     .menu = {"compare", 11},
                     .isEnabled = canSwap},
                    [&shell, side, swap] {
                        if (side != comparisonSideOf(shell.bench.feed)) swap();
                        shell.bench.client.ask(Compare{BranchInfo::kNone});
                    });
    };
    addOnly(0, "compare.onlyA", QT_TRANSLATE_NOOP("Shell", "Only A"), "Shift+A");
    addOnly(1, "compare.onlyB", QT_TRANSLATE_NOOP("Shell", "Only B"), "Shift+B");
}

void connectStage(Shell& shell, TwinStages& stages) {
    StageView& stage = stages.stage();
    StageController& controller = stages.controller();
    keepRunAhead(shell, stage);
    QObject::connect(&controller, &StageController::inspectorWanted, &shell, [&shell] { shell.show("details"); });
    QObject::connect(&stage, &StageView::buttonPressed, &shell, [&shell](const HitTarget& target) {
        if (target.kind == HitKind::ViewLink) shell.show(target.path);
        if (target.kind == HitKind::Moment) shell.bench.client.seekToEvent(target.event);
        if (target.kind == HitKind::Moment && target.client) explainReply(shell, target.client);
        if (target.kind != HitKind::Chart && target.kind != HitKind::Outage) return;
        shell.bench.client.pause();
        shell.bench.client.ask(SeekToTime{usec(static_cast<std::int64_t>(target.sequence))});
        if (target.kind == HitKind::Chart) shell.show("plot");
        if (target.kind != HitKind::Outage) return;
        shell.bench.lens.select({});  // the drawer then explains the ensemble
        shell.show("details");
    });
    QObject::connect(&shell.bench.client, &LabClient::startedOver, &shell,
                     [&shell] { shell.bench.lens.setTreeServer(ServerId{1}); });
    QObject::connect(&stage, &StageView::threadsRequested, &shell, [&shell] { shell.show("tree"); });
    QObject::connect(&stage, &StageView::buttonPressed, &stage, [&stage](const HitTarget& target) {
        if (target.path == kShowThreads) stage.openClient(target.client);
        if (target.path != kHideThreads) return;
        stage.set(&StageOptions::opened, {});
        emit stage.openedClientsChanged();
    });
    QObject::connect(&shell.documents, &Documents::opened, &stage, [&shell, &stage] {
        shell.bench.lens.setTreeServer(ServerId{1});
        stage.set(&StageOptions::opened, {});
        stage.set(&StageOptions::toggled, {});
        stage.set(&StageOptions::cleared, {});
        stage.set(&StageOptions::treePan, {});
        stage.set(&StageOptions::treeZoom, 0);
    });
    QObject::connect(&stage, &StageView::menuBegun, &shell, [&shell](QMenu* menu, ActorId of) {
        if (of != ActorId()) return;
        for (const ActionSpec& spec : shell.actions.specs())
            if (spec.isOnViewMenu) menu->addAction(&shell.actions.action(spec.id));
        // A phone has no room for the button that opens this menu.
        if (shell.mode.layout().isSmall) menu->addMenu(&shell.actions.menu("speed"));
        menu->addSeparator();
    });
}

void keepStageState(Shell& shell, TwinStages& stages) {
    const auto save = [&stages](ViewState& view) {
        const StageOptions& options = stages.stage().options();
        view.pings = !options.hidePings;
        view.opened = options.opened;
        view.moved = options.moved;
        view.cleared = options.cleared;
        view.followed = stages.controller().followed();
    };
    shell.addViewState(save, [&shell, &stages](const ViewState& view) {
        StageView& stage = stages.stage();
        stages.setPingsVisible(view.pings);
        stage.set(&StageOptions::opened, view.opened);
        emit stage.openedClientsChanged();
        stage.set(&StageOptions::moved, view.moved);
        stage.set(&StageOptions::cleared, view.cleared);
        emit stage.serversMoved();
        stages.controller().follow(view.followed);
        shell.actions.refresh();
    });
}

/// A box at `place` would hide a text, a button or a card.
bool hidesSomething(const QRect& place, const StageView& stage) {
    if (!stage.isVisible()) return false;
    const QRectF inWidget(stage.mapFromGlobal(place.topLeft()), place.size());
    const QRectF box = stage.sceneTransform().inverted().mapRect(inWidget);
    constexpr QMarginsF kAroundText(6, 6, 6, 6);  // A badge is that much larger than its text.
    const auto isHiddenText = [&](const Shape& one) {
        return one.kind == ShapeKind::Label && one.rect.intersects(box + kAroundText);
    };
    return std::ranges::any_of(stage.scene().things, [&](const ShapeGroup& thing) {
        const bool isCard = thing.target.kind == HitKind::Server || thing.target.kind == HitKind::Client;
        return ((isCard || thing.command || isTimeMark(thing)) && thing.bounds.intersects(box)) ||
               std::ranges::any_of(thing.shapes, isHiddenText);
    });
}

void addReduceMotion(Shell& shell, TwinStages& stages) {
    const QString key = QStringLiteral("window/reducesMotion");
    shell.actions.add({.id = "view.reduceMotion",
                       .label = QT_TRANSLATE_NOOP("Shell", "Reduce motion"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Shows each step instantly, without animation"),
                       .menu = {"view.options"},
                       .isChecked = [&stages] { return !stages.stage().isAnimated(); }},
                      [&stages, key] {
                          QSettings().setValue(key, stages.stage().isAnimated());
                          stages.setAnimated(!stages.stage().isAnimated());
                      });
    QObject::connect(&shell, &Shell::restoringSettings, &stages, [&stages, key] {
        if (QSettings().value(key).toBool()) stages.setAnimated(false);
    });
}

}  // namespace

void installStage(Shell& shell) {
    auto* stages = new TwinStages(shell.bench, shell.actions);
    shell.actions.addMenu({"view.options", QT_TRANSLATE_NOOP("Shell", "Appearance"), {"view", 40}});
    new ViewChooser(shell, *stages);
    StageView& stage = stages->stage();
    shell.picture = {
        [&shell, &stage] { return stage.isBehind() || (stage.view() && stage.view() != shell.bench.feed.view()); },
        [&stage] { return stage.isAnimated(); }, [&stage] { stage.settle(); }};
    QObject::connect(&stage, &StageView::caughtUp, &shell, &Shell::refresh);
    const auto hidesPings = [stages] { return stages->stage().options().hidePings; };
    shell.actions.add({.id = "view.pings",
                       .label = QT_TRANSLATE_NOOP("Shell", "Show pings"),
                       .menu = {"view.options"},
                       .isChecked = [hidesPings] { return !hidesPings(); }},
                      [stages, hidesPings] { stages->setPingsVisible(hidesPings()); });
    // The view's own menu also has this switch, and the menu bar and the other side of a comparison must follow it.
    const auto followPings = [&shell, stages, hidesPings] {
        stages->setPingsVisible(!hidesPings());
        shell.actions.refresh();
    };
    QObject::connect(&stages->stage(), &StageView::menuBegun, stages, [stages, followPings](QMenu* menu, ActorId of) {
        if (of == ActorId()) QObject::connect(menu, &QMenu::triggered, stages, followPings);
    });
    addReduceMotion(shell, *stages);
    shell.actions.add({.id = "view.resetPlaces",
                       .label = QT_TRANSLATE_NOOP("Shell", "Reset server positions"),
                       .menu = unlisted("view.options", 1)},
                      [stages] { stages->stage().resetLayout(); });
    shell.actions.addKeyHelp(QT_TRANSLATE_NOOP("Shell", "Tab and arrow keys in a view"),
                             QT_TRANSLATE_NOOP("Shell", "Move from item to item. Press Enter to open an item's menu."));
    shell.frame.overlay().setCoverage([stages](const QRect& place) { return hidesSomething(place, stages->stage()); });
    const auto uncover = [&shell] {
        if (!shell.progress().playing) shell.frame.overlay().uncoverPicture();
    };
    QObject::connect(&shell, &Shell::refreshed, stages, uncover, Qt::QueuedConnection);
    shell.addForSimulator([&shell] { addSidesOfComparison(shell); });
    connectStage(shell, *stages);
    keepStageState(shell, *stages);
    followLessonDetails(shell, *stages);
    new Presenting(shell);
}

}  // namespace zab
