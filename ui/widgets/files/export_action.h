// SPDX-License-Identifier: GPL-3.0-or-later
// File > Export. The program zab does the work, on the text of the document: the window goes on meanwhile, and keeps its language while zab writes both.
#pragma once

#include "ui/widgets/files/export_dialog.h"
#include "ui/widgets/shell/workbench.h"

#include <QProcess>

namespace zab {

class Documents;
class NoticeBar;

class ExportAction : public QObject {
    Q_OBJECT

public:
    /// `stages`: a picture of the stage has its size.
    ExportAction(const Workbench& bench, Documents& documents, QWidget& window, const QWidget& stages);
    /// Ends an export that is not done; nothing is written then.
    ~ExportAction() override;

    QAction* action;  ///< Ctrl+E
    NoticeBar* bar;   ///< for above the stage: how far it is, and what has come of it

    void start(const ExportDialog::Choice& choice, const QString& path);

signals:
    /// For a screen reader.
    void said(const QString& words);

private:
    void askForFile(const ExportDialog::Choice& choice);
    QStringList wordsFor(const ExportDialog::Choice& choice, const QString& path) const;
    void readLines();
    void cancel();
    void finish(bool isWritten);
    void retranslate();

    Workbench m_bench;
    Documents& m_documents;
    QWidget& m_window;
    const QWidget& m_stages;
    QProcess m_zab;
    QString m_path, m_folder;  ///< what is being written; where the last export went
    QStringList m_remarks;
    bool m_isCancelled = false;
};

}  // namespace zab
