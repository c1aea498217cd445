// SPDX-License-Identifier: GPL-3.0-or-later
// Presenting: its switch, and the blank screen.
#pragma once

#include <QObject>

namespace zab {

class BlankCover;
class Shell;

class Presenting : public QObject {
    Q_OBJECT
public:
    explicit Presenting(Shell& shell);

private:
    void stop();
    void addBlankScreen();
    void showBlank();
    void sayWhatClassSees();

    Shell& m_shell;
    BlankCover* m_cover = nullptr;
    bool m_hadClassWindow = false;
};

}  // namespace zab
