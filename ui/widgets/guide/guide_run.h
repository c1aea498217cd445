// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the run of an entry of the study guide just before its evidence, and gives the verdict when that is reached.
#pragma once

#include "ui/features/course/guide.h"

#include <QObject>

namespace zab {

class Shell;

class GuideRun : public QObject {
    Q_OBJECT

public:
    explicit GuideRun(Shell& shell, QObject* parent);

    /// The run then waits for Next or Play.
    void open(const GuideEntry& entry) { openAt(entry, &GuidePlace::start, false); }
    /// Waits at the run's own question. Does nothing if it has none.
    void openAtQuestion(const GuideEntry& entry) { openAt(entry, &GuidePlace::question, false); }
    /// A walk has its own way to the next claim, and each claim's run takes the place of the last.
    void openInWalk(const GuideEntry& claim) { openAt(claim, &GuidePlace::start, true); }
    /// Records the student's answer to the opened claim. The verdict then begins with their own result.
    void judge(Truth guess);

    /// Returns the entry whose run, or a branch of it, is on the screen. Otherwise, it returns nullptr.
    const GuideEntry* shown() const;
    bool isInWalk() const { return m_isInWalk && shown(); }
    const GuidePlace& place() const { return m_place; }

signals:
    /// The student wants to return to the guide, at that entry.
    void entryWanted(const zab::GuideEntry* entry);
    void nextClaimWanted(const zab::GuideEntry* after);

private:
    void openAt(const GuideEntry& entry, int GuidePlace::* caption, bool isInWalk);
    void resume(const GuideEntry* entry);
    void begin(const GuideEntry& entry, const Script& script, const GuidePlace& place, bool isInWalk);
    void follow();
    void tell(bool isAnswered);

    Shell& m_shell;
    const GuideEntry* m_entry = nullptr;
    std::string m_title;  ///< This is the title of the entry's script.
    GuidePlace m_place;
    std::optional<Truth> m_guess;
    bool m_wasAnswered = false, m_isInWalk = false;
};

/// Returns the verdict with the correction, or with the reason if the claim is right.
QString verdictOnClaim(const GuideEntry& claim, const ClaimGrade& grade);

}  // namespace zab
