// SPDX-License-Identifier: GPL-3.0-or-later
// Opening, saving, sharing and exporting.
#include "engine/core/platform/browser.h"
#include "ui/widgets/authoring/lesson_recorder.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/files/error_report.h"
#include "ui/widgets/files/export_process.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/shell/features.h"

#include <QApplication>
#include <QFileInfo>
#include <QFileOpenEvent>
#include <QTimer>

namespace zab {
namespace {

void showWindowTitle(Shell& shell) {
    const Documents& documents = shell.documents;
    QStringList names{QFileInfo(documents.path()).fileName(), shell.mode.layout().home ? QString() : documents.title()};
    names.removeAll(QString());
    names.removeDuplicates();
    const QString mark = QLatin1String(documents.isModified() ? "*" : ""), shown = names.join(QStringLiteral(" · "));
    QString title = mark + (shown.isEmpty() ? QStringLiteral("ZabLab") : DocumentActions::tr("%1 – ZabLab").arg(shown));
    shell.window.setWindowTitle(title.replace(QLatin1String("[*]"), QLatin1String("[*][*]")));
}

void addQuit(Shell& shell) {
    QAction* quit = shell.actions.add(
        {.id = "quit", .label = QT_TRANSLATE_NOOP("Shell", "Quit"), .keys = "Ctrl+Q", .menu = {"file", 40}},
        [&shell] { shell.window.close(); });
    quit->setMenuRole(QAction::QuitRole);
}

/// Opens the files that macOS hands over after a double-click in Finder. They come as events, not as arguments.
class FinderFiles : public QObject {
public:
    explicit FinderFiles(Shell& shell) : QObject(&shell), m_shell(shell) { qApp->installEventFilter(this); }

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        if (event->type() != QEvent::FileOpen) return false;
        const QString path = static_cast<QFileOpenEvent*>(event)->file();
        if (!path.isEmpty()) openWhenFree(path);
        return true;
    }

private:
    /// Waits while a modal dialog is open, because that dialog is about the current document.
    void openWhenFree(const QString& path) {
        constexpr int kRetryMs = 200;
        if (QApplication::activeModalWidget()) QTimer::singleShot(kRetryMs, this, [this, path] { openWhenFree(path); });
        else m_shell.documents.open(path);
    }

    Shell& m_shell;
};

}  // namespace

void installFiles(Shell& shell) {
    auto* files = new DocumentActions(shell);
    if constexpr (platform::kHasProcesses) shell.addForSimulator([&shell] { addExportByProcess(shell); });
    new ShareCodes(shell);
    new FinderFiles(shell);
    addErrorReport(shell);
    if (!platform::kIsBrowser) addQuit(shell);
    shell.addQuitGuard([&shell, files](const std::function<void()>& agreed) {
        if (shell.documents.isModified()) files->askToSave(agreed);
        return !shell.documents.isModified();
    });

    const LessonDraft& draft = shell.part<LessonRecorder>().draft();
    QObject::connect(&draft, &LessonDraft::changed, files,
                     [files, &draft] { files->noteDraft(draft.hasUnsavedWork() ? draft.text() : std::string()); });
    QObject::connect(&shell.documents, &Documents::stateChanged, files, [&shell] { showWindowTitle(shell); });
    QObject::connect(&shell.documents, &Documents::opened, files, [&shell] { showWindowTitle(shell); });
    QObject::connect(&shell, &Shell::refreshed, files, [&shell] { showWindowTitle(shell); });
}

}  // namespace zab
