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
    void open(const GuideEntry& entry) { openAt(entry, &GuidePlace::start); }
    /// Waits at the run's own question. Does nothing if it has none.
    void openAtQuestion(const GuideEntry& entry) { openAt(entry, &GuidePlace::question); }

signals:
    /// The student wants to return to the guide, at that entry.
    void entryWanted(const zab::GuideEntry* entry);
    void nextClaimWanted(const zab::GuideEntry* after);

private:
    void openAt(const GuideEntry& entry, int GuidePlace::* caption);
    void follow();
    void tell(bool isAnswered);

    Shell& m_shell;
    const GuideEntry* m_entry = nullptr;
    GuidePlace m_place;
    bool m_wasAnswered = false;
};

}  // namespace zab
