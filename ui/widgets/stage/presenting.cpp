// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/presenting.h"

#include "ui/widgets/controls/blank_cover.h"
#include "ui/widgets/shell/shell.h"

#include <QApplication>
#include <QMouseEvent>
#include <QWindow>

namespace zab {

Presenting::Presenting(Shell& shell) : QObject(&shell), m_shell(shell) {
    const auto presents = [&shell] { return shell.mode.state().presents; };
    // A clicker sends either key.
    shell.actions.add(
        {.id = "present",
         .label = [presents] { return presents() ? tr("Stop presenting") : tr("Present"); },
         .tip = QT_TRANSLATE_NOOP("Shell", "Full screen, with large text for the back row"),
         .keys = "F5; Shift+F5",
         .menu = {"view", 30},
         .button = {ButtonPlace::Bar::Top, 21, [presents] { return presents() ? tr("Exit") : tr("Present"); }},
         .isOnViewMenu = true},
        [&shell, presents] {
            shell.mode.set(&WindowState::isHome, false);
            shell.mode.set(&WindowState::presents, !presents());
        });
    addBlankScreen();

    constexpr int kControlsStayMs = 3000;
    m_idle.setSingleShot(true);
    m_idle.setInterval(kControlsStayMs);
    connect(&m_idle, &QTimer::timeout, this, [this] {
        const QWidget* bar = m_shell.frame.findChild<QWidget*>(QStringLiteral("floatingBar"));
        if (bar->underMouse()) m_idle.start();
        else m_shell.mode.set(&WindowState::hasPointerMoved, false);
    });
    connect(&shell, &Shell::refreshed, this, [this, presents] {
        if (std::exchange(m_watches, presents()) == presents()) return;
        if (!m_watches) return qApp->removeEventFilter(this);
        qApp->installEventFilter(this);
        showControls();  // so that a first-time lecturer has seen the way out
    });
    connect(&shell, &Shell::savingSettings, this, [&shell] { shell.mode.set(&WindowState::presents, false); });
}

void Presenting::addBlankScreen() {
    auto* cover = new BlankCover(&m_shell.window);
    QAction* blank = m_shell.actions.add({.id = "blank",
                                          .label = QT_TRANSLATE_NOOP("Shell", "Blank the screen"),
                                          .keys = "B; .",
                                          .menu = {"view", 31},
                                          .isChecked = [cover] { return !cover->isHidden(); }},
                                         [cover] { cover->setCovering(cover->isHidden()); });
    connect(cover, &BlankCover::lifted, blank, &QAction::trigger);
}

void Presenting::showControls() {
    m_idle.start();
    m_shell.mode.set(&WindowState::hasPointerMoved, true);
}

// The QWindow gets every move, also over widgets that do not track the mouse.
bool Presenting::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::MouseMove || watched != m_shell.window.windowHandle()) return false;
    const QPoint at = static_cast<QMouseEvent*>(event)->globalPosition().toPoint();
    if (std::exchange(m_pointer, at) != at) showControls();
    return false;
}

}  // namespace zab
