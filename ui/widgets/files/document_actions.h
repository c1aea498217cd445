// SPDX-License-Identifier: GPL-3.0-or-later
// These actions create, open and save documents, ask before changes are lost, and offer to recover unsaved work from
// the journal.
#pragma once

#include "ui/bridge/journal.h"
#include "ui/widgets/shell/workbench.h"

#include <QObject>

namespace zab {

class Documents;
class Shell;

class DocumentActions : public QObject {
    Q_OBJECT

public:
    explicit DocumentActions(Shell& shell);

    /// Calls `then` when the changes are saved or given up.
    void askToSave(const std::function<void()>& then);

    /// Starts a journal in `folder`, and offers to recover any work left there. The app calls this; most tests do not.
    void keepJournal(const QString& folder);
    /// After a tab was reloaded: opens the journal of that name without asking. False if there is none.
    bool resumeJournal(const QString& name, bool onlyIfWorked);
    /// Stores the lesson draft in the journal. Pass an empty string if there is no unsaved draft.
    void noteDraft(const std::string& lesson);

private:
    void openByDialog();
    void saveThen(bool asksForName, const std::function<void()>& then);
    void askToWriteOver(const std::function<void()>& then);
    void keepViewInJournal();
    void watchJournal(const QString& folder);
    void offerOrphan();
    void recover();

    Shell& m_shell;
    Workbench m_bench;
    Documents& m_documents;
    QWidget& m_window;
    std::unique_ptr<Journal> m_journal;
    std::vector<Journal::Orphan> m_orphans;
    bool m_journalFails = false;
};

}  // namespace zab
