// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/files/export_action.h"

#include "engine/core/platform/browser.h"
#include "engine/simulator/lab/view_kind.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/features/files/whole_file.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/shell/shell.h"

#include <QDir>
#include <QRegularExpression>

namespace zab {

ExportAction::ExportAction(Shell& shell)
    : QObject(&shell), m_shell(shell), m_bench(shell.bench), m_documents(shell.documents), m_window(shell.window) {
    shell.actions.add(
        {.id = "file.export",
         .label = QT_TRANSLATE_NOOP("Shell", "Export…"),
         .tip = platform::kHasProcesses
                    ? QT_TRANSLATE_NOOP("Shell", "Saves the lecture as a web page, images, a video, or text")
                    : QT_TRANSLATE_NOOP("Shell", "Saves an image of the view or the timeline"),
         .keys = "Ctrl+E",
         .menu = {"file", 22},
         .isEnabled = [this] { return m_path.isEmpty(); }},
        [this] {
            if (!m_bench.feed.progress().branch.script) return;
            m_bench.client.pause();
            auto* dialog = new ExportDialog(m_bench.feed.progress(), m_bench.feed.trace(), m_window);
            if (m_unfinished) dialog->setChoice(*m_unfinished);
            connect(dialog, &QDialog::accepted, this, [this, dialog] { askForFile(dialog->choice()); });
            setRoomFont(*dialog, m_bench.appearance.theme(), m_window);
            dialog->open();
        });
    connect(&m_documents, &Documents::opened, this, [this] { m_unfinished.reset(); });
}

void ExportAction::askForFile(const ExportDialog::Choice& choice) {
    static const QRegularExpression noPartOfName(QStringLiteral("[^\\p{L}\\p{N}]+"));
    const bool isSite = choice.kind == ExportDialog::Choice::Kind::Site;
    const QString title =
        m_documents.path().isEmpty()
            ? m_documents.title().toLower().left(50).split(noPartOfName, Qt::SkipEmptyParts).join(QLatin1Char('-'))
            : QFileInfo(m_documents.path()).completeBaseName();
    // A website gets a folder of its own, because it could overwrite index.html in an existing one.
    const QString name = isSite
                             ? QStringLiteral("zablab-lessons")
                             : (title.isEmpty() ? QStringLiteral("zablab") : title) + QLatin1Char('.') + choice.ending;
    const QString proposal =
        QDir(m_folder.isEmpty() ? QFileInfo(m_documents.path()).path() : m_folder).absoluteFilePath(name);
    askWhereToSave(m_window, isSite ? tr("Choose a folder for the website") : tr("Export as"), proposal,
                   isSite ? QString() : choice.ending, [this, choice](const QString& path) { start(choice, path); });
}

QSize ExportAction::imageSize() const {
    return m_shell.frame.viewArea().size().expandedTo({200, 200}).boundedTo({4096, 4096});
}

int ExportAction::screenHeight() const { return std::clamp(m_window.height(), 200, 8192); }

void ExportAction::start(const ExportDialog::Choice& choice, const QString& path) {
    if (!m_path.isEmpty()) return;
    m_path = QFileInfo(path).absoluteFilePath();
    m_folder = QFileInfo(m_path).path();
    m_isCancelled = false;
    m_unfinished = choice;
    m_shell.actions.refresh();
    showProgress(-1);
    // In the size of the view, a title and a key would crowd out lanes.
    ExportDialog::Choice fitting = choice;
    if (choice.kind == ExportDialog::Choice::Kind::Stage && viewNamed(m_shell.mode.layout().view) == ViewKind::Sequence)
        fitting.kind = ExportDialog::Choice::Kind::Sequence;
    write(fitting, m_path);
}

void ExportAction::finish(bool isWritten, QStringList remarks) {
    const QString path = shownPath(std::exchange(m_path, {}));
    m_shell.actions.refresh();
    if (isWritten) m_unfinished.reset();
    if (m_isCancelled && !isWritten) return m_shell.messages.withdraw("export");
    UserMessage::Until until = UserMessage::Until::NextRun;
    if (isWritten) until = remarks.isEmpty() ? UserMessage::Until::Timeout : UserMessage::Until::NextRequest;
    remarks.prepend(isWritten ? tr("Exported: %1").arg(path) : tr("Export failed: %1").arg(path));
    m_shell.messages.post({"export", remarks.mid(0, 3).join(QLatin1Char('\n')),
                           isWritten ? UserMessage::Level::Done : UserMessage::Level::Problem, until});
}

void ExportAction::showProgress(int percent) {
    const auto cancel = [this] {
        m_isCancelled = true;
        stop();
    };
    m_shell.messages.post({.owner = "export",
                           .text = tr("Exporting %1…").arg(QFileInfo(m_path).fileName()),
                           .offers = {{tr("Cancel"), cancel}},
                           .percent = percent});
}

}  // namespace zab
