// SPDX-License-Identifier: GPL-3.0-or-later
// The class window, the presenter view, and the phones of a class.
#include "engine/core/platform/browser.h"
#include "ui/widgets/classroom/class_screens.h"
#include "ui/widgets/classroom/phone_votes.h"
#include "ui/widgets/classroom/presenter_notes.h"
#include "ui/widgets/classroom/presenter_strip.h"
#include "ui/widgets/classroom/presenter_words.h"
#include "ui/widgets/shell/features.h"

namespace zab {
namespace {

void addPresenterView(Shell& shell) {
    WindowMode& mode = shell.mode;
    shell.actions.add(
        {.id = "presenter",
         .label = QT_TRANSLATE_NOOP("Shell", "Presenter view"),
         .tip = QT_TRANSLATE_NOOP("Shell", "Shows notes, the correct answer, votes, and a timer on your own screen"),
         .keys = "F7",
         .menu = {"tools", 1},
         .isChecked = [&mode] { return mode.state().hasPresenterView; }},
        [&mode] {
            const bool isWanted = !mode.state().hasPresenterView;
            if (isWanted) mode.set(&WindowState::isHome, false);
            mode.set(&WindowState::hasPresenterView, isWanted);
        });
    shell.actions.addKeyHelp(QT_TRANSLATE_NOOP("Shell", "Hold I"),
                             QT_TRANSLATE_NOOP("Shell", "Show the answer and notes in the presenter bar"));
    const auto* words = new PresenterWords(shell);
    // The widgets are made when they are first wanted, because every widget slows down each change of theme.
    QObject::connect(&mode, &WindowMode::changed, &shell, [&shell, words, isMade = false]() mutable {
        if (!shell.mode.state().hasPresenterView || std::exchange(isMade, true)) return;
        shell.frame.setPresenterView(new PresenterStrip(shell, *words), new PresenterNotes(shell, *words));
    });
}

}  // namespace

void installClassroom(Shell& shell) {
    new ClassScreens(shell);
    addPresenterView(shell);
    if constexpr (platform::kHasSockets) addPhones(shell);
}

}  // namespace zab
