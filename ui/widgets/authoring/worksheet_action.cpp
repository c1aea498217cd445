// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/authoring/worksheet_action.h"

#include "engine/core/base/check.h"
#include "engine/core/base/phrases.h"
#include "engine/core/platform/browser.h"
#include "ui/bridge/lab_client.h"
#include "ui/features/export/worksheet_pages.h"
#include "ui/features/files/whole_file.h"
#include "ui/features/worksheet/worksheet_file.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/playback/lecture_lead.h"
#include "ui/widgets/shell/shell.h"
#include "ui/words/text/engine_text.h"

#include <QAction>
#include <QDir>
#include <QFileDialog>

namespace zab {
namespace {

/// Does one slice. The first one fills in `next`.
std::optional<Worksheet> continueWorksheet(Slices<Worksheet>& next, const std::string& document,
                                           const std::string& file) {
    Phrase problem;
    try {
        if (next) return next();
        const auto parsed = parseScript(document, file);
        if (const auto* script = std::get_if<Script>(&parsed)) {
            next = worksheetInSlices(*script);
            return std::nullopt;
        }
        problem = std::get<ScriptError>(parsed).message;
    } catch (const BrokenPromise& e) {
        problem = e.what();
    }
    Worksheet none;
    none.isBadInput = true;
    none.problem = problem;
    return none;
}

}  // namespace

WorksheetAction::WorksheetAction(Shell& shell)
    : QObject(&shell), m_shell(shell), m_bench(shell.bench), m_window(shell.window) {
    shell.actions.add({.id = "worksheet",
                       .label = QT_TRANSLATE_NOOP("Shell", "Create a worksheet…"),
                       .tip = QT_TRANSLATE_NOOP(
                           "Shell", "Turns this run or lecture into a worksheet for students, with an answer key"),
                       .menu = {"tools", 21}},
                      [this] { choose(); });
}

QString WorksheetAction::keyPathOf(const QString& path) {
    return QString(path).insert(path.lastIndexOf(QLatin1Char('.')), QLatin1String("-key"));
}

void WorksheetAction::choose() {
    const QString name = QFileInfo(QString::fromStdString(m_bench.client.script().file)).completeBaseName();
    if constexpr (platform::kIsBrowser)
        return askWhereToSave(m_window, {}, name + QLatin1String(".pdf"), QStringLiteral("pdf"),
                              [this](const QString& path) { writeTo(path); });
    auto* dialog = new QFileDialog(&m_window, tr("Save worksheet and answer key"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setOption(QFileDialog::DontConfirmOverwrite);  // writeTo() asks once for both files
    const QStringList filters{tr("PDF (*.pdf)"), tr("Web page (*.html)")};
    dialog->setNameFilters(filters);
    dialog->selectFile(name);
    connect(dialog, &QFileDialog::fileSelected, this, [this, dialog, filters](const QString& path) {
        writeTo(isWorksheetName(path)
                    ? path
                    : path + QLatin1String(dialog->selectedNameFilter() == filters.last() ? ".html" : ".pdf"));
    });
    dialog->open();
}

void WorksheetAction::writeTo(const QString& path) {
    if (!isWorksheetName(path))
        return m_shell.messages.complain("worksheet", tr("The worksheet's file name must end in .pdf or .html."));
    askToReplace(m_window, {path, keyPathOf(path)}, [this, path] { begin(path); });
}

void WorksheetAction::begin(const QString& path) {
    if (isSaving()) return m_shell.messages.complain("worksheet", tr("Another worksheet is still being created."));
    m_path = path;
    m_file = m_bench.client.script().file;
    m_shell.actions.action("worksheet").setEnabled(false);
    // A lesson or a run that is no part of the lecture gets its own worksheet.
    if (m_shell.part<LectureLead>().shownIndex() ||
        (!m_shell.progress().outline.empty() && m_shell.progress().branch.end == SimTime()))
        return m_shell.documents.fetchText([this](const QByteArray& document) { takeLecture(document); });
    m_bench.client.ask(FetchScript{[this](const std::string& script) { takeScript(script); }});
}

void WorksheetAction::takeScript(const std::string& script) {
    Slices<Worksheet> next;
    m_job.start([this, next, document = script, file = m_file](Job::Control& control) mutable -> Job::Then {
        if (control.shouldStop) return [] {};
        if (auto made = continueWorksheet(next, document, file))
            return [this, sheet = std::move(*made)] { finish(sheet); };
        return {};
    });
}

void WorksheetAction::takeLecture(const QByteArray& text) {
    Document document = std::get<Document>(parseDocument(text.toStdString(), m_file));
    m_job.start([this, next = lectureSheetInSlices(std::move(document))](Job::Control& control) -> Job::Then {
        if (control.shouldStop) return [] {};
        try {
            std::optional<LectureSheet> made = next();
            if (!made) return {};
            return [this, sheet = std::move(*made)] {
                writeBoth([&sheet](SheetSide side, const QString& file) { return writeWorksheet(sheet, side, file); },
                          {});
            };
        } catch (const BrokenPromise& e) {
            return [this, why = QString::fromUtf8(e.what())] {
                fail(tr("Cannot create a worksheet from this run: %1").arg(why));
            };
        }
    });
}

void WorksheetAction::finish(const Worksheet& sheet) {
    // The message omits the line number, which refers to the generated document and not to the user's file.
    const QString flaw = engineSentence(
        sheet.scenario.ensemble.myIds.in(sheet.problem.id == say::at.id ? sheet.problem.parts.back() : sheet.problem));
    if (sheet.isBadInput) return fail(tr("Cannot create a worksheet from this run: %1").arg(flaw));
    writeBoth([&sheet](SheetSide side, const QString& file) { return writeWorksheet(sheet, side, file); }, flaw);
}

void WorksheetAction::fail(const QString& sentence) {
    m_path.clear();
    m_shell.actions.action("worksheet").setEnabled(true);
    m_shell.messages.complain("worksheet", sentence);
    emit failed(sentence);
}

// Both files are written in one call, so that the language cannot change between the two.
void WorksheetAction::writeBoth(const std::function<QString(SheetSide, const QString&)>& write, const QString& flaw) {
    const QString path = std::exchange(m_path, QString()), keyPath = keyPathOf(path);
    for (const auto& [side, file] : {std::pair(SheetSide::Blanks, path), std::pair(SheetSide::Key, keyPath)})
        if (const QString reason = write(side, file); !reason.isEmpty())
            return fail(tr("Cannot write to %1: %2").arg(QDir::toNativeSeparators(file), reason));
    m_shell.actions.action("worksheet").setEnabled(true);
    const QString done =
        tr("Saved the worksheet as %1 and the answer key as %2.")
            .arg(shownPath(path), canWriteOver(keyPath) ? QFileInfo(keyPath).fileName() : shownPath(keyPath));
    m_shell.messages.confirm(flaw.isEmpty() ? done : tr("%1 Please review the answer key: %2").arg(done, flaw));
    emit saved();
}

}  // namespace zab
