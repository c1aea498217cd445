// SPDX-License-Identifier: GPL-3.0-or-later
// The search for violations.
#include "ui/widgets/controls/for_class.h"
#include "ui/widgets/hunt/hunt_dialog.h"
#include "ui/widgets/shell/features.h"

namespace zab {
namespace {

/// One dialog lasts as long as the window: it keeps its findings, and a search goes on while it is closed.
HuntDialog& huntDialogOf(Shell& shell) {
    if (auto* made = shell.window.findChild<HuntDialog*>()) return *made;
    auto* dialog = new HuntDialog(&shell.window);
    showToClass(*dialog);
    // The dialog keeps the focus after it opens a finding, so it must handle a clicker's keys too.
    for (const auto& [key, id] : {std::pair(Qt::Key_PageDown, "run.next"), std::pair(Qt::Key_PageUp, "run.back")})
        dialog->addAction(QString(), key, &shell.actions.action(id), &QAction::trigger);
    QObject::connect(dialog, &HuntDialog::wanted, &shell, [&shell](const Script& script) {
        shell.documents.open(script);
        shell.documents.goToViolation();
    });
    QObject::connect(&dialog->client(), &HuntClient::ended, dialog, [&shell, dialog] {
        if (dialog->isVisible()) return;
        const UserMessage::Offer show{HuntDialog::tr("Show result"),
                                      [&shell] { shell.actions.action("hunt").trigger(); }};
        shell.messages.post(
            {.owner = "hunt", .text = dialog->endText(), .level = UserMessage::Level::Done, .offers = {show}});
    });
    return *dialog;
}

}  // namespace

void installHunt(Shell& shell) {
    shell.actions.add(
        {.id = "hunt",
         .label = QT_TRANSLATE_NOOP("Shell", "Find a violation…"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell",
             "Searches for a property violation in many random runs, or in every possible run of a small ensemble"),
         .keys = "Ctrl+Shift+F",
         .menu = {"advanced", 21}},
        [&shell] {
            HuntDialog& dialog = huntDialogOf(shell);
            if (!dialog.client().isOn()) {
                dialog.setPresent(shell.bench.client.script(), shell.documents.title());
                dialog.setBroken(shell.bench.client.scenario().ensemble.variants.broken);
            }
            shell.messages.withdraw("hunt");
            dialog.show();
            dialog.raise();
            dialog.activateWindow();
        });
}

}  // namespace zab
