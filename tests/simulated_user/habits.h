// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the next gesture from the seed and from what is on the screen.
#pragma once

#include "engine/core/base/prng.h"
#include "tests/simulated_user/gesture.h"

#include <QStringList>

#include <deque>
#include <functional>
#include <memory>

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
    void planTyping(const QWidget& dialog);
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

    // routines.cpp has the rest. A step plans its gestures when its turn has come.
    using Step = std::function<void(const Computer&)>;
    /// Adds so many steps, each of which is any of these.
    void mix(int count, const std::vector<Step>& steps);
    Step stepOf(const QStringList& lines);
    Step stepOfAny(const QStringList& lines);
    Step anyEdit();
    QString anyLink();
    void planDrag(const Computer& computer);
    void planRow(const Computer& computer);
    QString anyOpening(const Computer& computer);
    /// Adds the steps that open a run in a new document and work in it. They note their gestures in `visit`.
    void addVisit(const std::shared_ptr<QStringList>& visit);
    void planAnswerOrNext(const Computer& computer);
    void planOwnWork();
    void planRoutine();
    void planUndoRoutine();
    void planFileRoutine();
    void planStudyRoutine();
    void planChallengeRoutine();
    void planPathRoutine();
    void planSecondVisit();
    void planVisitInNewWindow();
    void planThereAndBack(const Computer& computer);

    Prng m_dice;
    std::uint64_t m_place;
    bool m_hasProjector, m_hasBegunRoutines = false;
    Role m_role = Role::Follower;
    std::deque<QString> m_planned;
    std::deque<Step> m_steps;
    int m_gestures = 0, m_texts = 0;
};

}  // namespace zab::tests
