// SPDX-License-Identifier: GPL-3.0-or-later
// Which window goes to which screen: the class's to the projector and the lecturer's to the own one; on one screen the
// lecturer's is a strip below the stage.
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

    /// Null until it was wanted.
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
