// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/presenting.h"

#include "ui/widgets/controls/blank_cover.h"
#include "ui/widgets/shell/shell.h"

namespace zab {

Presenting::Presenting(Shell& shell) : QObject(&shell), m_shell(shell) {
    const auto presents = [&shell] { return shell.mode.state().presents; };
    // A clicker sends either key.
    shell.actions.add({.id = "present",
                       .label = [presents] { return presents() ? tr("Stop presenting") : tr("Present"); },
                       .tip = QT_TRANSLATE_NOOP("Shell", "Full screen, with large text for the back row"),
                       .keys = "F5; Shift+F5",
                       .menu = {"view", 30},
                       .button = {.bar = ButtonPlace::Bar::Top,
                                  .rank = 21,
                                  .label = [presents] { return presents() ? tr("Exit") : tr("Present"); },
                                  .isEssential = true},
                       .isOnViewMenu = true},
                      [&shell, presents] {
                          shell.mode.set(&WindowState::isHome, false);
                          shell.mode.set(&WindowState::presents, !presents());
                      });
    addBlankScreen();

    connect(&shell, &Shell::savingSettings, this, [&shell] { shell.mode.set(&WindowState::presents, false); });
}

void Presenting::addBlankScreen() {
    auto* cover = new BlankCover(&m_shell.window);
    QAction* blank = m_shell.actions.add({.id = "blank",
                                          .label = QT_TRANSLATE_NOOP("Shell", "Blank the screen"),
                                          .keys = "B; .",
                                          .menu = {"view.options", 31},
                                          .isChecked = [cover] { return !cover->isHidden(); }},
                                         [cover] { cover->setCovering(cover->isHidden()); });
    connect(cover, &BlankCover::lifted, blank, &QAction::trigger);
}

}  // namespace zab
