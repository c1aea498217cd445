// SPDX-License-Identifier: GPL-3.0-or-later
// "Make a worksheet": the shown run becomes a page for students and its key, side by side in one folder.
#pragma once

#include "engine/runtime/host/job.h"
#include "ui/features/worksheet/worksheet_html.h"
#include "ui/widgets/shell/workbench.h"

#include <QObject>
#include <QString>

class QWidget;

namespace zab {

class Shell;
struct Worksheet;

class WorksheetAction : public QObject {
    Q_OBJECT

public:
    explicit WorksheetAction(Shell& shell);

    /// What the action does when the file is chosen: `path` ends in .pdf or .html, and the key gets keyPathOf(path).
    /// Asks first if either is there. Returns at once: the run is played in the background, and the action is
    /// disabled until a message says how it went.
    void writeTo(const QString& path);
    /// "a/b.pdf": "a/b-key.pdf".
    static QString keyPathOf(const QString& path);
    bool isSaving() const { return !m_path.isEmpty(); }

signals:
    void saved();
    void failed(const QString& sentence);

private:
    void choose();
    void begin(const QString& path);
    void takeScript(const std::string& script);
    void takeLecture(const QByteArray& document);
    void finish(const Worksheet& sheet);
    /// `write` returns the reason if it fails. `flaw` is what the lecturer should check in the key.
    void writeBoth(const std::function<QString(SheetSide, const QString&)>& write, const QString& flaw);
    void fail(const QString& sentence);

    Shell& m_shell;
    Workbench m_bench;
    QWidget& m_window;
    QString m_path;  ///< empty unless one is being made
    std::string m_file;
    Job m_job;
};

}  // namespace zab
