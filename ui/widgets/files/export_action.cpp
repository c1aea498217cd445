// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/files/export_action.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/shell/shell.h"

#include <QAction>
#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTimer>

namespace zab {
namespace {

constexpr int kPatienceWithZabMs = 2000;

/// Beside this program; for a test one folder up.
QString programZab() {
    const QString here = QCoreApplication::applicationDirPath();
    return QStandardPaths::findExecutable(QStringLiteral("zab"), {here, here + QLatin1String("/..")});
}

}  // namespace

ExportAction::ExportAction(Shell& shell)
    : QObject(&shell), m_shell(shell), m_bench(shell.bench), m_documents(shell.documents), m_window(shell.window) {
    shell.actions.add({.id = "file.export",
                       .label = QT_TRANSLATE_NOOP("Shell", "Export…"),
                       .tip = QT_TRANSLATE_NOOP("Shell", "Saves the lecture as a web page, images, a video, or text"),
                       .keys = "Ctrl+E",
                       .menu = {"file", 22},
                       .isEnabled = [this] { return m_path.isEmpty(); }},
                      [this] {
                          if (!m_bench.feed.progress().branch.script) return;
                          m_bench.client.pause();
                          auto* dialog = new ExportDialog(m_bench.feed.progress(), m_window);
                          connect(dialog, &QDialog::accepted, this, [this, dialog] { askForFile(dialog->choice()); });
                          setRoomFont(*dialog, m_bench.appearance.theme(), m_window);
                          dialog->open();
                      });
    m_zab.setReadChannel(QProcess::StandardError);
    connect(&m_zab, &QProcess::readyReadStandardError, this, &ExportAction::readLines);
    connect(&m_zab, &QProcess::finished, this,
            [this](int code, QProcess::ExitStatus status) { finish(status == QProcess::NormalExit && code <= 1); });
    connect(&m_zab, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            m_remarks << tr("The zab program is missing from the ZabLab folder."), finish(false);
    });
}

ExportAction::~ExportAction() {
    m_zab.disconnect(this);
    m_zab.terminate();
    if (!m_zab.waitForFinished(kPatienceWithZabMs)) m_zab.kill();
}

void ExportAction::askForFile(const ExportDialog::Choice& choice) {
    static const QRegularExpression noPartOfName(QStringLiteral("[^\\p{L}\\p{N}]+"));
    const bool isSite = choice.kind == ExportDialog::Choice::Kind::Site;
    const QString title =
        m_documents.path().isEmpty()
            ? m_documents.title().toLower().left(50).split(noPartOfName, Qt::SkipEmptyParts).join(QLatin1Char('-'))
            : QFileInfo(m_documents.path()).completeBaseName();
    // The site, too, gets a name: in a folder that is there it would replace an index.html.
    const QString name = isSite
                             ? QStringLiteral("zablab-lessons")
                             : (title.isEmpty() ? QStringLiteral("zablab") : title) + QLatin1Char('.') + choice.ending;
    const QString proposal =
        QDir(m_folder.isEmpty() ? QFileInfo(m_documents.path()).path() : m_folder).absoluteFilePath(name);
    askWhereToSave(m_window, isSite ? tr("Choose a folder for the website") : tr("Export as"), proposal,
                   isSite ? QString() : choice.ending, [this, choice](const QString& path) { start(choice, path); });
}

QStringList ExportAction::wordsFor(const ExportDialog::Choice& choice, const QString& path) const {
    using enum ExportDialog::Choice::Kind;
    const Appearance& look = m_bench.appearance;
    QStringList words{QStringLiteral("export"),
                      choice.kind == Site ? QStringLiteral("--all") : QStringLiteral("-"),
                      QLatin1String("--") + choice.format,
                      path,
                      QStringLiteral("--progress"),
                      QStringLiteral("--lang"),
                      look.language()};
    if (look.theme().isDark()) words << QStringLiteral("--theme=dark");
    if (look.projector()) words << QStringLiteral("--projector");
    if (!choice.range.isEmpty()) words << QStringLiteral("--at=") + choice.range;
    if (choice.kind == Timeline) words << QStringLiteral("--timeline");
    if (choice.kind != Stage && choice.kind != Timeline) return words;
    const QSize size = m_shell.frame.viewArea().size().expandedTo({200, 200}).boundedTo({4096, 4096});
    return words << QStringLiteral("--scale=2") << QStringLiteral("--size=%1x%2").arg(size.width()).arg(size.height())
                 << QStringLiteral("--screen=%1").arg(std::clamp(m_window.height(), 200, 8192));
}

void ExportAction::start(const ExportDialog::Choice& choice, const QString& path) {
    if (!m_path.isEmpty()) return;
    m_path = QFileInfo(path).absoluteFilePath();
    m_folder = QFileInfo(m_path).path();
    const QStringList words = wordsFor(choice, m_path);
    m_remarks.clear();
    m_isCancelled = false;
    m_shell.actions.refresh();
    showProgress(-1);
    m_documents.fetchText([this, words](const QByteArray& text) {
        if (m_isCancelled) return finish(false);
        m_zab.start(programZab(), words);
        if (m_zab.state() == QProcess::NotRunning) return;
        if (words.contains(QLatin1String("-"))) m_zab.write(text);
        m_zab.closeWriteChannel();
    });
}

void ExportAction::readLines() {
    static const QRegularExpression percent(QStringLiteral("^\\d+%$")), name(QStringLiteral("^zab: "));
    while (m_zab.canReadLine()) {
        QString line = QString::fromUtf8(m_zab.readLine()).trimmed();
        if (percent.match(line).hasMatch()) showProgress(line.chopped(1).toInt());
        else m_remarks << line.remove(name);
    }
}

void ExportAction::cancel() {
    m_isCancelled = true;
    m_zab.terminate();
    QTimer::singleShot(kPatienceWithZabMs, this, [this] {
        if (m_isCancelled) m_zab.kill();
    });
}

void ExportAction::finish(bool isWritten) {
    readLines();
    const QString path = QDir::toNativeSeparators(std::exchange(m_path, {}));
    m_shell.actions.refresh();
    if (m_isCancelled && !isWritten) return m_shell.messages.withdraw("export");
    m_remarks.prepend(isWritten ? tr("Exported: %1").arg(path) : tr("Export failed: %1").arg(path));
    m_shell.messages.post({"export", m_remarks.mid(0, 3).join(QLatin1Char('\n')),
                           isWritten ? UserMessage::Level::Done : UserMessage::Level::Problem,
                           UserMessage::Until::NextRun});
}

void ExportAction::showProgress(int percent) {
    m_shell.messages.post({.owner = "export",
                           .text = tr("Exporting %1…").arg(QFileInfo(m_path).fileName()),
                           .offers = {{tr("Cancel"), [this] { cancel(); }}},
                           .percent = percent});
}

}  // namespace zab
