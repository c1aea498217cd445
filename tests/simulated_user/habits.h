// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the next gesture from the seed and from what is on the screen.
#pragma once

#include "engine/core/base/prng.h"
#include "tests/simulated_user/gesture.h"

#include <QStringList>

#include <deque>

class QMenu;
class QWidget;

namespace zab::tests {

class Computer;

class Habits {
public:
    explicit Habits(std::uint64_t seed);

    bool hasProjector() const { return m_hasProjector; }
    Gesture next(const Computer& computer);

private:
    /// It decides how often the user has each intention.
    enum class Role : std::uint8_t { Follower, Experimenter, Lecturer };

    int below(qsizetype count) { return static_cast<int>(m_dice.below(count)); }
    QString anyOf(const QStringList& choices) { return choices[below(choices.size())]; }
    QString newText();
    /// Each line is a gesture. One that ends in "." waits until the window is at rest.
    void plan(const QStringList& lines);
    void planOpening();
    void planWayIn();
    void planInMainWindow(const Computer& computer);
    void planInDialog(QWidget& dialog);
    void planInMenu(const QMenu& menu);
    void planControl(QWidget& window);
    void planOnPicture(const Computer& computer);
    void planAction(const Computer& computer, bool byKey);
    void planExperiment();
    void planComparison();
    void planLectureEdit(const Computer& computer);
    void planUndo();
    void planFiles();
    void planSetting(const Computer& computer);
    int drawWaitMs();

    Prng m_dice;
    std::uint64_t m_place;
    bool m_hasProjector;
    Role m_role = Role::Follower;
    std::deque<QString> m_planned;
    int m_gestures = 0, m_texts = 0;
};

}  // namespace zab::tests
