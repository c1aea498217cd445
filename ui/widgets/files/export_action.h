// SPDX-License-Identifier: GPL-3.0-or-later
// File > Export: the dialog, the file's name, and the messages. A subclass writes the file.
#pragma once

#include "ui/widgets/files/export_dialog.h"
#include "ui/widgets/shell/workbench.h"

#include <optional>

namespace zab {

class Documents;
class Shell;

class ExportAction : public QObject {
    Q_OBJECT
public:
    explicit ExportAction(Shell& shell);

    void start(const ExportDialog::Choice& choice, const QString& path);

protected:
    /// Calls finish() when it is done, at once or later.
    virtual void write(const ExportDialog::Choice& choice, const QString& path) = 0;
    /// The user has canceled.
    virtual void stop() {}

    void showProgress(int percent);
    void finish(bool isWritten, QStringList remarks);
    bool isCanceled() const { return m_isCancelled; }
    QSize imageSize() const;
    int screenHeight() const;

private:
    void askForFile(const ExportDialog::Choice& choice);

    Shell& m_shell;
    Workbench m_bench;
    Documents& m_documents;
    QWidget& m_window;
    QString m_path, m_folder;                          ///< what is being written; where the last export went
    std::optional<ExportDialog::Choice> m_unfinished;  ///< The dialog offers this choice again after a failure.
    bool m_isCancelled = false;
};

}  // namespace zab
