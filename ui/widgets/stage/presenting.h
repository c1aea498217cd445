// SPDX-License-Identifier: GPL-3.0-or-later
// Presenting: its switch, the blank screen, and the watch on the mouse that brings up the controls.
#pragma once

#include <QPoint>
#include <QTimer>

namespace zab {

class Shell;

class Presenting : public QObject {
    Q_OBJECT
public:
    explicit Presenting(Shell& shell);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addBlankScreen();
    void showControls();

    Shell& m_shell;
    QTimer m_idle;
    QPoint m_pointer;
    bool m_watches = false;
};

}  // namespace zab
