// SPDX-License-Identifier: GPL-3.0-or-later
// What a student has answered or won is recorded, and stays. So do the settings that a user has chosen.
#pragma once

#include "tests/simulated_user/gesture.h"
#include "ui/features/course/study_record.h"

#include <QDate>
#include <QObject>

#include <map>
#include <set>

namespace zab {
struct GuideEntry;
}

namespace zab::tests {

class Computer;

class ProgressChecks : public QObject {
public:
    explicit ProgressChecks(const Computer& computer) : m_computer(computer) {}

    void watchNewWindow();
    void noteGesture(const Gesture& gesture);
    void look(bool hasRested);

private:
    /// This question waited for the student's first answer before the gesture.
    struct Waiting {
        std::string text;
        std::size_t right = 0;
        const GuideEntry* claim = nullptr;
        std::optional<ProblemName> problem = {};
    };

    std::optional<Waiting> waiting() const;
    void checkNothingIsLost();
    void checkAnswer();
    void checkPlace(bool hasRested);
    void checkVerdict() const;
    void checkWin();
    QString settings() const;

    const Computer& m_computer;
    int m_gestures = 0;  ///< These came since the last look.
    std::optional<Waiting> m_waiting;
    std::optional<std::size_t> m_answer;
    /// The student has answered these questions, or seen their answers, since the run was opened.
    std::set<std::string> m_known;
    std::map<std::string, QDate> m_answeredOn;
    bool m_isRetry = false, m_hasErased = false, m_hasMoved = false;
    std::map<const Plan*, StudyRecord::Place> m_places;  ///< The student has left each path there.
    const Plan* m_resumed = nullptr;
    bool m_isOnTrack = false;  ///< The student has taken up a path, and opened nothing else since.
    std::map<QString, QString> m_stored;
    std::optional<QString> m_settingsAtQuit;
};

}  // namespace zab::tests
