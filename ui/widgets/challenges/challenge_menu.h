// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the shipped challenges, and records which ones the user has won.
#pragma once

#include "ui/features/course/challenges.h"

#include <QObject>

namespace zab {

class Shell;
struct Challenge;
struct MenuEntry;

class ChallengeMenu : public QObject {
    Q_OBJECT
public:
    explicit ChallengeMenu(Shell& shell);

private:
    std::vector<MenuEntry> entries();
    /// The first one after that number that has not been won, or else simply the next.
    void openAfter(int number);
    void copyCodes();
    void followRun();

    Shell& m_shell;
    std::shared_ptr<const Challenge> m_shown;
    const CourseChallenge* m_shipped = nullptr;  ///< This is the built-in challenge that matches m_shown, if any.
    bool m_hasMoved = false;                     ///< A win counts only after a move, so a share code earns none.
    bool m_wasWon = false;
};

}  // namespace zab
