// SPDX-License-Identifier: GPL-3.0-or-later
// File > Export. The program zab does the work, on the text of the document: the window goes on meanwhile, and keeps
// its language while zab writes both.
#pragma once

#include "ui/widgets/files/export_dialog.h"
#include "ui/widgets/shell/workbench.h"

#include <QProcess>

namespace zab {

class Documents;
class Shell;

class ExportAction : public QObject {
    Q_OBJECT

public:
    explicit ExportAction(Shell& shell);
    /// Ends an export that is not done; nothing is written then.
    ~ExportAction() override;

    void start(const ExportDialog::Choice& choice, const QString& path);

private:
    void askForFile(const ExportDialog::Choice& choice);
    QStringList wordsFor(const ExportDialog::Choice& choice, const QString& path) const;
    void readLines();
    void cancel();
    void finish(bool isWritten);
    void showProgress(int percent);

    Shell& m_shell;
    Workbench m_bench;
    Documents& m_documents;
    QWidget& m_window;
    QProcess m_zab;
    QString m_path, m_folder;  ///< what is being written; where the last export went
    QStringList m_remarks;
    bool m_isCancelled = false;
};

}  // namespace zab
