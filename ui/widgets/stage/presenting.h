// SPDX-License-Identifier: GPL-3.0-or-later
// Presenting: its switch, and the blank screen.
#pragma once

#include <QObject>

namespace zab {

class Shell;

class Presenting : public QObject {
    Q_OBJECT
public:
    explicit Presenting(Shell& shell);

private:
    void addBlankScreen();

    Shell& m_shell;
};

}  // namespace zab
