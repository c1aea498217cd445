// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/presenting.h"

#include "engine/core/platform/browser.h"
#include "ui/widgets/controls/blank_cover.h"
#include "ui/widgets/controls/wayland.h"
#include "ui/widgets/shell/shell.h"

namespace zab {
namespace {

[[maybe_unused]] void addFullScreen(Shell& shell) {
    shell.actions.add({.id = "view.fullScreen",
                       .label = QT_TRANSLATE_NOOP("Shell", "Full screen"),
                       .keys = "F11",
                       .menu = {"view", 31},
                       .isEnabled = [&shell] { return !shell.mode.layout().fullScreen; }},
                      [&window = shell.window] {
                          if (window.isFullScreen())
                              leaveFullScreen(window, window.windowState() & ~Qt::WindowFullScreen);
                          else window.setWindowState(window.windowState() | Qt::WindowFullScreen);
                      });
}

}  // namespace

Presenting::Presenting(Shell& shell) : QObject(&shell), m_shell(shell) {
    const auto presents = [&shell] { return shell.mode.state().presents; };
    const auto hasClassWindow = [&shell] { return shell.mode.state().hasClassWindow(); };
    // A clicker sends either key.
    shell.actions.add(
        {.id = "present",
         .label = [presents] { return presents() ? tr("Stop presenting") : tr("Present"); },
         .tip = QT_TRANSLATE_NOOP("Shell", "Fills the projector or this screen, with large text for the back row"),
         .keys = "F5; Shift+F5",
         .menu = {"view", 30},
         .button = {.bar = ButtonPlace::Bar::Top,
                    .rank = 21,
                    .label = [presents] { return presents() ? tr("Exit") : tr("Present"); },
                    .isShown = std::not_fn(hasClassWindow),
                    .isEssential = true},
         .isOnViewMenu = true},
        [this, &shell, presents] {
            if (presents()) return stop();
            shell.mode.set(&WindowState::isHome, false);
            shell.mode.set(&WindowState::presents, true);
        });
    // The presenter view opens the class window too, and F5 after F7 must not close it. So this is a separate action.
    shell.actions.add({.id = "present.stop",
                       .label = [] { return tr("Stop presenting"); },
                       .button = {.bar = ButtonPlace::Bar::Top,
                                  .rank = 21,
                                  .label = [] { return tr("Exit"); },
                                  .isShown = hasClassWindow,
                                  .isEssential = true},
                       .isSearchable = false},
                      [this] { stop(); });
    // A browser has this key itself.
    if constexpr (!platform::kIsBrowser) addFullScreen(shell);
    addBlankScreen();
    connect(&shell, &Shell::refreshed, this, &Presenting::sayWhatClassSees);
    connect(&shell, &Shell::savingSettings, this, &Presenting::stop);
}

void Presenting::stop() {
    WindowMode& mode = m_shell.mode;
    if (mode.state().hasClassWindow()) mode.set(&WindowState::hasPresenterView, false);
    mode.set(&WindowState::presents, false);
}

void Presenting::addBlankScreen() {
    WindowMode& mode = m_shell.mode;
    m_cover = new BlankCover(&m_shell.window);
    QAction* blank = m_shell.actions.add({.id = "blank",
                                          .label = QT_TRANSLATE_NOOP("Shell", "Blank the screen"),
                                          .keys = "B; .",
                                          .menu = {"view", 32},
                                          .isChecked = [&mode] { return mode.state().isBlank; }},
                                         [&mode] { mode.set(&WindowState::isBlank, !mode.state().isBlank); });
    connect(m_cover, &BlankCover::lifted, blank, &QAction::trigger);
    connect(&m_shell, &Shell::refreshed, this, &Presenting::showBlank);
}

void Presenting::showBlank() {
    const WindowState& state = m_shell.mode.state();
    const bool hadClassWindow = std::exchange(m_hadClassWindow, state.hasClassWindow());
    // The blank was meant for the projector, so it must not fall on the lecturer when the presentation ends.
    if (hadClassWindow && !state.presents && !state.hasPresenterView) m_shell.mode.set(&WindowState::isBlank, false);
    const bool coversWindow = state.isBlank && !state.hasClassWindow();
    if (coversWindow == m_cover->isHidden()) m_cover->setCovering(coversWindow);
}

// The laptop says so whenever it does not show what the class sees.
void Presenting::sayWhatClassSees() {
    const WindowLayout& layout = m_shell.mode.layout();
    UserMessage message{.owner = "class", .text = {}};
    if (layout.hasClassWindow && m_shell.mode.state().isBlank) {
        message.text = tr("The class sees a blank screen.");
        message.level = UserMessage::Level::Problem;
        message.isClosable = false;
        message.offers = {{tr("Show (B)"), [this] { m_shell.actions.action("blank").trigger(); }}};
    } else if (layout.holdsClassPicture) {
        const auto pickEntry = [this] { m_shell.mode.set(&WindowState::isEntryPicked, true); };
        message.text = tr("The class still sees the last picture.");
        if (layout.guide) message.offers = {{tr("Show this entry"), pickEntry}};
        else message.offers = {{tr("Stop presenting"), [this] { stop(); }}};
    }
    m_shell.messages.post(std::move(message));
}

}  // namespace zab
