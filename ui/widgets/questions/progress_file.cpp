// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/progress_file.h"

#include "ui/features/course/study_record.h"
#include "ui/features/files/lab_file.h"
#include "ui/features/files/whole_file.h"
#include "ui/widgets/controls/save_dialog.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/shell/shell.h"

#include <QFileInfo>

namespace zab {
namespace {

constexpr const char* kProgressEnding = "zabprogress";

class ProgressFile {
    Q_DECLARE_TR_FUNCTIONS(zab::ProgressFile)
public:
    static void save(Shell& shell) {
        const QString ending = QLatin1String(kProgressEnding);
        askWhereToSave(shell.window, tr("Save my progress"), QStringLiteral("zablab.") + ending, ending,
                       [&shell](const QString& path) {
                           const QString why = writeWholeFile(path, StudyRecord::toFile());
                           if (!why.isEmpty())
                               return shell.messages.complain("document",
                                                              tr("Cannot write to %1: %2").arg(shownPath(path), why));
                           shell.messages.confirm(
                               tr("Saved as %1. Open that file to get your progress back.").arg(shownPath(path)));
                       });
    }

    static bool open(Shell& shell, StudyMode& study, const QStringList& paths) {
        if (paths.size() != 1 || !paths.first().contains(u'.' + QLatin1String(kProgressEnding), Qt::CaseInsensitive))
            return false;
        QString problem;
        if (const std::optional<std::string> text = readTextFile(paths.first(), std::nullopt, problem))
            if (const QString why = StudyRecord::addFile(QByteArray::fromStdString(*text)); !why.isEmpty())
                problem = tr("Cannot load %1. %2").arg(QFileInfo(paths.first()).fileName(), why);
        emit study.recordChanged();
        if (problem.isEmpty())
            shell.messages.confirm(
                tr("The progress in %1 was added to yours.").arg(QFileInfo(paths.first()).fileName()));
        else emit shell.documents.failed(problem);
        return true;
    }

    static void tellStored(Shell& shell, bool hasWorked) {
        if (hasWorked) return shell.messages.withdraw("progress");
        shell.messages.post(
            {.owner = "progress",
             .text = tr("Your progress cannot be saved, because the disk with ZabLab's settings is full or read-only."),
             .level = UserMessage::Level::Problem,
             .offers = {{tr("Save it to a file…"), [&shell] { save(shell); }}}});
    }
};

}  // namespace

void addProgressFile(Shell& shell, StudyMode& study) {
    shell.actions.add({.id = "study.save",
                       .label = QT_TRANSLATE_NOOP("Shell", "Save my progress to a file…"),
                       .tip = QT_TRANSLATE_NOOP(
                           "Shell", "Keeps your progress for another computer or browser. Open the file there.")},
                      [&shell] { ProgressFile::save(shell); });
    shell.documents.addReader(
        {[&shell, &study](const QStringList& paths) { return ProgressFile::open(shell, study, paths); }});
    QObject::connect(
        &StudyRecordSignals::shared(), &StudyRecordSignals::stored, &shell,
        [&shell](bool hasWorked) { ProgressFile::tellStored(shell, hasWorked); }, Qt::QueuedConnection);
}

}  // namespace zab
