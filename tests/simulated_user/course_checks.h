// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of a course that no other check has: the place is known, Next is honest, and Home keeps its shape.
#pragma once

#include "tests/simulated_user/gesture.h"

#include <QObject>

#include <optional>
#include <set>

namespace zab::tests {

class Computer;

class CourseChecks : public QObject {
public:
    explicit CourseChecks(const Computer& computer) : m_computer(computer) {}

    void watchNewWindow();
    void noteGesture(const Gesture& gesture);
    void look(bool hasRested);

private:
    struct State {
        QString place, wayBack;  ///< Each names the kind of course and its stop, or is empty.
        QString screen;
        bool nextIsEnabled = false, offersRecovery = false, wantsToStudy = false;
    };

    State state() const;
    void checkPlace(const State& before, const State& now) const;
    void checkHome() const;

    const Computer& m_computer;
    std::optional<State> m_last, m_killed;
    std::set<std::string> m_actions;
    int m_gestures = 0;
    QString m_gesture;
};

}  // namespace zab::tests
