// SPDX-License-Identifier: GPL-3.0-or-later
// Plays the run of an entry of the study guide, from before the event to the answer.
#pragma once

#include "ui/features/course/guide.h"

#include <QObject>
#include <QTimer>

namespace zab {

class Shell;

class GuideRun : public QObject {
    Q_OBJECT

public:
    explicit GuideRun(Shell& shell, QObject* parent);

    void play(const GuideEntry& entry);
    /// Waits at the run's own question. Does nothing if it has none.
    void stopAtQuestion(const GuideEntry& entry);

signals:
    /// The student wants to return to the guide, at that entry.
    void entryWanted(const zab::GuideEntry* entry);

private:
    /// False if the entry has no such text.
    bool open(const GuideEntry& entry, int GuidePlace::*text);
    void follow();
    void playOn();
    void tell(bool isAnswered);

    Shell& m_shell;
    const GuideEntry* m_entry = nullptr;
    GuidePlace m_place;
    int m_playedFrom = 0;          ///< the newest text from which it has played on, or is about to
    QTimer m_reading;              ///< until that text has been read
    std::int64_t m_readingAt = 0;  ///< the step of that text
};

}  // namespace zab
