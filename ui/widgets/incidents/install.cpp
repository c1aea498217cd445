// SPDX-License-Identifier: GPL-3.0-or-later
// A real ensemble's logs and data directories in the window: opening them, their summary, and their recreation.
#include "ui/widgets/incidents/incident_viewer.h"
#include "ui/widgets/incidents/summary_panel.h"
#include "ui/widgets/shell/features.h"

namespace zab {

void installIncidents(Shell& shell) {
    auto* panel = new SummaryPanel(shell);
    auto* viewer = new IncidentViewer(shell, *panel);
    const auto isShown = [viewer] { return viewer->isShown(); };
    const auto isAway = [viewer] { return viewer->hasIncident() && !viewer->isShown(); };
    shell.addPanel({.id = "summary",
                    .title = QT_TRANSLATE_NOOP("Shell", "Summary"),
                    .area = PanelSpec::Area::Side,
                    .isAvailable = isShown,
                    .widget = panel});
    shell.actions.add({.id = "incident.summary",
                       .label = QT_TRANSLATE_NOOP("Shell", "Summary"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Shows what happened, and the likely cause"),
                       .button = {ButtonPlace::Bar::Strip, 30, {}, isShown},
                       .isEnabled = isShown,
                       .isChecked = [&shell] { return shell.isShown("summary"); }},
                      [&shell] {
                          if (shell.isShown("summary")) shell.hide("summary");
                          else shell.show("summary");
                      });
    shell.actions.add(
        {.id = "incident.recreate",
         .label = QT_TRANSLATE_NOOP("Shell", "Recreate in the simulator"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Plays the same faults in the simulator, where you can change them"),
         .button = {ButtonPlace::Bar::Strip, 31, {}, isShown},
         .isEnabled = [viewer] { return viewer->isShown() && viewer->hasHistory(); }},
        [viewer] { viewer->recreate(); });
    shell.actions.add({.id = "incident.back",
                       .label = QT_TRANSLATE_NOOP("Shell", "Back to the incident"),
                       .button = {ButtonPlace::Bar::Top, 5, {}, isAway, true},
                       .isEnabled = isAway},
                      [viewer] { viewer->show(); });
}

}  // namespace zab
