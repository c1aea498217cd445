// SPDX-License-Identifier: GPL-3.0-or-later
// A run that was saved is played again, perhaps by a lab that has become more exact since. As long as it goes the way that its marks
// say, its commands come at their steps; from where it goes another way, at their times.
#pragma once

#include "engine/script/language/script.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace zab::script {

class SavedRun {
public:
    explicit SavedRun(const Script& script) : m_version(script.version), m_lenient(script.lenient), m_notes(script.notes) {}

    /// How the lab carries out a run: to the moment of a line by its step, or by its time alone.
    RunUntil wayTo(RunUntil run) const;
    /// The same for a run that begins here. In a lenient script a goal that would not come gives way to a time.
    RunUntil wayTo(const RunUntil& run, const Lab& lab);
    /// The lab has come there. True if that is not where the run was when it was saved: then it goes there by wayTo() once more.
    bool partsAt(const RunUntil& moment, const Lab& lab);
    /// The world has refused a command. True if it is left out, as in a saved run, where it has made sense.
    bool leavesOut(const Statement& statement, const Phrase& why, const Lab& lab);
    /// An expectation does not hold. Format 1 has no marks, so it may have gone another way unnoticed.
    void disappoints();
    /// A person does something else: nothing has to agree any more.
    void leave() { m_same = false, m_detour = true; }
    /// A person runs on by themselves, perhaps past a moment of the file: that needs no word.
    void makeDetour() { m_detour = true; }
    bool isDetour() const { return m_detour; }
    bool isSame() const { return m_same; }

    /// What is to be said of it since the last call: from when on it goes another way, which command was the first to be left out.
    std::vector<Phrase> takeNotes() { return std::exchange(m_notes, {}); }
    int leftOut() const { return m_leftOut; }

private:
    int m_version;
    bool m_lenient, m_missedGoal = false;
    bool m_same = true, m_detour = false;
    int m_leftOut = 0;
    std::vector<Phrase> m_notes;
};

}  // namespace zab::script
