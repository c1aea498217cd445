// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline panel.
#include "ui/widgets/shell/features.h"
#include "ui/widgets/timeline/timeline_panel.h"
#include "ui/widgets/timeline/timeline_view.h"

namespace zab {

void installTimeline(Shell& shell) {
    auto* panel = new TimelinePanel(shell.bench);
    TimelineView& timeline = panel->view();
    shell.addPanel({.id = "timeline",
                    .title = QT_TRANSLATE_NOOP("Shell", "Timeline"),
                    .rank = 1,
                    .keys = "Alt+M",
                    .widget = panel});
    const auto isOpen = [&shell] { return !shell.mode.layout().bottomDrawer.empty(); };
    shell.actions.add(
        {.id = "drawer",
         .label = QT_TRANSLATE_NOOP("Shell", "Timeline"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Opens or closes the drawer with the timeline, events, and console"),
         .isChecked = isOpen,
         .isSearchable = false},
        [&shell, isOpen] { shell.mode.set(&WindowState::bottomDrawer, isOpen() ? "" : "timeline"); });
    shell.actions.addKeyHelp(
        QT_TRANSLATE_NOOP("Shell", "↑, ↓, 0, [, ] in the timeline"),
        QT_TRANSLATE_NOOP("Shell",
                          "Select a packet, show the whole run, or measure a range. Ctrl+arrow keys zoom and pan."));
    QObject::connect(&timeline, &TimelineView::eventChosen, &shell, [&shell] {
        if (shell.showsReal()) shell.show("details");
    });
    QObject::connect(&timeline, &TimelineView::said, &shell.messages, &Messages::announce);

    const auto save = [&shell, &timeline](ViewState& view) {
        const TimelineOptions& axis = timeline.options();
        if (shell.isShown("timeline"))
            view.axis = {static_cast<int>(axis.measure), qRound64(axis.from), qRound64(axis.span)};
    };
    shell.addViewState(save, [&timeline](const ViewState& view) {
        if (!view.axis) return;
        timeline.showAxis(static_cast<AxisMeasure>(view.axis->measure), static_cast<double>(view.axis->from),
                          static_cast<double>(view.axis->span));
    });
}

}  // namespace zab
