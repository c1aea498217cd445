// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the screens and the user's choice, and puts the class window and the main window where the plan says.
#pragma once

#include "engine/core/platform/x11_monitors.h"
#include "ui/widgets/classroom/screen_plan.h"
#include "ui/widgets/shell/action_spec.h"

#include <QObject>

#include <memory>
#include <optional>

class QScreen;

namespace zab {

class ClassWindow;
class Shell;

class ClassScreens : public QObject {
    Q_OBJECT

public:
    explicit ClassScreens(Shell& shell);
    ~ClassScreens() override;

    /// Unlike the menu, this does not store the choice.
    void choose(const ScreenChoice& choice);
    /// Presents in the main window this once, whichever screens there are.
    void presentHere();
    /// Returns nullptr unless the class window is open.
    ClassWindow* classWindow() const { return m_window.get(); }

signals:
    void opened();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    ScreenInfo infoOf(const QScreen& screen) const;
    QList<ScreenInfo> connectedScreens() const;
    QScreen* findScreen(const ScreenInfo& wanted) const;
    void addActions();
    std::vector<MenuEntry> screenEntries();
    void chooseAndStore(const ScreenChoice& choice);
    void watch(QScreen* screen);
    void plan();
    void checkPrivacy();
    void followMode();
    QScreen& screenForWindow() const;
    void openClassWindow();
    void moveMainWindowTo(QScreen& screen);

    Shell& m_shell;
    platform::X11Monitors m_monitors;
    ScreenChoice m_choice;
    ScreenPlan m_plan;
    std::optional<ScreenPlan> m_placed;  ///< The windows were last placed by this plan.
    std::unique_ptr<ClassWindow> m_window, m_closed;
    QSize m_windowSize{1280, 720};                  ///< The class window has this size when it fills no screen.
    std::optional<Qt::WindowStates> m_stateAtDesk;  ///< The main window had this state before Wayland had to move it.
    bool m_staysHere = false;
};

}  // namespace zab
