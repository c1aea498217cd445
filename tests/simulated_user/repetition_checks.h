// SPDX-License-Identifier: GPL-3.0-or-later
// The same gestures lead to the same screen, whatever came before the run, and whichever settings were changed and
// changed back. A part of the window that forgets to follow such a change breaks this rule.
#pragma once

#include "tests/simulated_user/gesture.h"

#include <QObject>
#include <QStringList>

#include <map>

namespace zab::tests {

class Computer;

/// Returns the ids of the checked actions that stay so when another run opens. Any other check mark is the run's own.
QStringList lastingChoices(const Computer& computer);

class RepetitionChecks : public QObject {
public:
    explicit RepetitionChecks(const Computer& computer) : m_computer(computer) {}

    void noteGesture(const Gesture& gesture);
    void look(bool hasRested);

private:
    QString surroundings() const;
    QString settings() const;
    void compareWithEarlier(const char* rule, const QString& key, const QStringList& screen);
    QStringList screen() const;
    void checkLanguage(const QStringList& screen) const;

    const Computer& m_computer;
    /// These are the gestures since a run was opened, each with the settings under which it was made.
    QString m_story;
    /// These are the same gestures, but with only the settings that may outlast a run. It is empty if one was hasty.
    QString m_visit;
    bool m_hasRested = false;
    int m_unknowns = 0;
    std::map<std::size_t, QStringList> m_screens;  ///< The key is a hash of the story and the settings.
};

}  // namespace zab::tests
