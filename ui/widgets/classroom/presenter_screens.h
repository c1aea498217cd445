// SPDX-License-Identifier: GPL-3.0-or-later
// Which window goes to which screen: the class's to the projector and the lecturer's to the own one; on one screen the lecturer's is a strip below the stage.
#pragma once

#include <QAction>

#include <functional>
#include <memory>

class QScreen;

namespace zab {

class MainWindow;
class PresenterWindow;

class PresenterScreens : public QObject {
    Q_OBJECT

public:
    /// `make` is called when the lecturer's window is first wanted.
    PresenterScreens(MainWindow& window, std::function<std::unique_ptr<PresenterWindow>()> make);
    ~PresenterScreens() override;

    QAction* on;    ///< checkable, F7
    QAction* swap;  ///< Shift+F7: the projector is the other screen

    /// Null until it was wanted.
    PresenterWindow* presenter() const { return m_presenter.get(); }
    /// The lecturer's screen is a part of the class's window.
    bool hasStrip() const;

signals:
    /// Before the strip takes its room, and after it has left.
    void stripChanged();

private:
    void setOn(bool wanted);
    void sendClassTo(QScreen& projector);
    void bringClassBack();
    void arrange();
    void retranslate();

    MainWindow& m_window;
    std::function<std::unique_ptr<PresenterWindow>()> m_make;
    std::unique_ptr<PresenterWindow> m_presenter;
    QByteArray m_desk;  ///< the geometry of the class's window, while that is on the projector
    bool m_wasProjector = false, m_swapped = false;
};

}  // namespace zab
