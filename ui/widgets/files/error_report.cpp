// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/files/error_report.h"

#include "ui/bridge/safety_net.h"
#include "ui/features/files/whole_file.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/shell/shell.h"

#include <QCoreApplication>
#include <QDir>

namespace zab {
namespace {

/// A picture depends on the window too, which a document does not describe.
QByteArray headOfReport(const Shell& shell, const QString& what) {
    const QSize size = shell.mode.state().size;
    return QStringLiteral("# ZabLab %1, %2x%3, %4%5: %6\n")
        .arg(QCoreApplication::applicationVersion(), QString::number(size.width()), QString::number(size.height()),
             shell.bench.appearance.language(), QLatin1String(shell.mode.layout().isPresenting() ? ", presenting" : ""),
             what.simplified())
        .toUtf8();
}

// The report is a copy, so the user's own document keeps its file.
void saveReport(Shell& shell, const QByteArray& report) {
    const QString proposal = QDir().absoluteFilePath(QStringLiteral("zablab-error.lab"));
    askWhereToSave(shell.window, DocumentActions::tr("Save a file that reproduces it"), proposal, QStringLiteral("lab"),
                   [&shell, report](const QString& path) {
                       const QString why = writeWholeFile(path, report);
                       if (why.isEmpty()) shell.messages.confirm(Shell::tr("Saved as %1").arg(shownPath(path)));
                       else
                           shell.messages.complain("document",
                                                   Documents::tr("Cannot write to %1: %2").arg(shownPath(path), why));
                   });
}

void reportError(Shell& shell, const QString& what) {
    qCritical("Internal error: %s", qUtf8Printable(what));
    const auto report = std::make_shared<QByteArray>(headOfReport(shell, what));
    shell.messages.post(
        {"error",
         DocumentActions::tr("ZabLab had an internal error, but your work is safe and you can continue."),
         UserMessage::Level::Problem,
         UserMessage::Until::NextRun,
         {{DocumentActions::tr("Save a file that reproduces it"), [&shell, report] { saveReport(shell, *report); }}}});
    // The batch that answers this also lets the window catch up with whatever the error has skipped.
    shell.documents.fetchText([report](const QByteArray& document) { *report += document; });
}

}  // namespace

// The same check may fail in every frame, and is reported once for each run.
void addErrorReport(Shell& shell) {
    const auto reportOnce = [&shell, run = std::uint64_t(), known = QStringList()](const QString& what) mutable {
        if (std::exchange(run, shell.bench.client.run()) != shell.bench.client.run()) known.clear();
        if (known.contains(what)) return;
        known << what;
        reportError(shell, what);
    };
    QObject::connect(&SafetyNet::shared(), &SafetyNet::caught, &shell, reportOnce, Qt::QueuedConnection);
}

}  // namespace zab
