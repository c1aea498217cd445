// SPDX-License-Identifier: GPL-3.0-or-later
// Puts the main window on the projector and the presenter view on the lecturer's screen. With only one screen, the
// presenter view is a strip in the main window.
#pragma once

#include <QAction>

#include <functional>
#include <memory>

class QScreen;

namespace zab {

class Shell;
class PresenterWindow;

class PresenterScreens : public QObject {
    Q_OBJECT

public:
    /// `make` is called when the lecturer's window is first wanted.
    PresenterScreens(Shell& shell, std::function<std::unique_ptr<PresenterWindow>()> make);
    ~PresenterScreens() override;

    /// Returns nullptr until the presenter view is first opened.
    PresenterWindow* presenter() const { return m_presenter.get(); }

private:
    bool isOn() const;
    void setOn(bool wanted);
    void setPresenting(bool on);
    void sendClassTo(QScreen& projector);
    void bringClassBack();
    void arrange();

    Shell& m_shell;
    std::function<std::unique_ptr<PresenterWindow>()> m_make;
    std::unique_ptr<PresenterWindow> m_presenter;
    QByteArray m_desk;  ///< the geometry of the class's window, while that is on the projector
    bool m_wasPresenting = false, m_swapped = false;
};

}  // namespace zab
