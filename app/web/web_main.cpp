// SPDX-License-Identifier: GPL-3.0-or-later
// ZabLab in a browser: the desktop's window, which fills the page.
#include "app/web/page_services.h"
#include "app/web/probe.h"
#include "engine/core/platform/browser.h"
#include "ui/drawing/theme/icons.h"
#include "ui/features/course/link.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/questions/study_mode.h"
#include "ui/widgets/window/application.h"
#include "ui/widgets/window/main_window.h"
#include "ui/words/text/language.h"

#include <QApplication>
#include <QDir>
#include <QJsonObject>
#include <QLibraryInfo>
#include <QSettings>

namespace {

using namespace zab;

void applyLook(Appearance& look, const QJsonObject& start) {
    const QString catalog = QStringLiteral("/qtbase_zh_CN.qm");
    const QString folder = QLibraryInfo::path(QLibraryInfo::TranslationsPath);
    if (QDir().mkpath(folder)) QFile::rename(catalog, folder + catalog);
    look.setLanguage(start[u"language"].toString());
    const int theme = QSettings().value(QStringLiteral("window/theme")).toInt();
    look.setMode(static_cast<Appearance::Mode>(std::clamp(theme, 0, 2)));
}

void reopenLessonEditor(Shell& shell) {
    auto* waiting = new QObject(&shell);
    QObject::connect(&shell.bench.feed, &TraceFeed::batchArrived, waiting, [&shell, waiting] {
        if (shell.bench.feed.waits()) return;
        shell.bench.feed.disconnect(waiting);
        shell.actions.action("lesson.record").trigger();
    });
}

/// After a reload, the user's work comes before the link that led to it.
void openFirstRun(Shell& shell, const QJsonObject& start) {
    const QString link = start[u"link"].toString();
    const bool wasHome = start[u"wasHome"].toBool();
    auto& files = shell.part<DocumentActions>();
    const QString journal = start[u"journal"].toString();
    const bool hadDraft = QFileInfo(QStringLiteral("/journal/%1.draft").arg(journal)).size() > 0;
    files.keepJournal(QStringLiteral("/journal"));
    const bool resumes = files.resumeJournal(journal, wasHome);
    if (resumes && hadDraft) reopenLessonEditor(shell);
    if (!resumes) shell.documents.openReadyLesson();
    const bool linkOpens = hasLink(link) && !std::holds_alternative<QString>(readLink(link));
    if (resumes ? wasHome : !linkOpens) shell.actions.action("home").trigger();
    // Links are mostly opened by students, but one to the note is for a clicker.
    if (linkOpens && !std::holds_alternative<NoteLink>(readLink(link)))
        shell.part<StudyMode>().setOn(!StudyMode::wasTurnedOff());
    if (!resumes) openLink(shell, link);
}

}  // namespace

// The browser runs the event loop after main() has returned, so everything lives on the heap until the tab closes.
// The page reports an exception.
// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks,bugprone-exception-escape)
int main(int argc, char** argv) {
    QCoreApplication::setApplicationName(QStringLiteral("ZabLab"));
    QCoreApplication::setOrganizationName(QStringLiteral("ZabLab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(ZAB_VERSION));
    static int argumentCount = argc;
    new Application(argumentCount, argv);
    const QJsonObject start = platform::page::call("start").toObject();
    addDownloadedFonts();
    QGuiApplication::setWindowIcon(coloredIcon(QStringLiteral("zablab")));
    if (start[u"isDark"].toBool()) QApplication::setPalette(Theme::dark().palette());  // Appearance reads it
    auto* look = new Appearance;
    applyLook(*look, start);

    auto* window = new MainWindow(*look, installPageServices);
    SafetyNet::shared().setOn(true);
    emit window->shell().restoringSettings();
    offerProbe(window->shell());
    openFirstRun(window->shell(), start);
    window->showMaximized();
    window->shell().frame.focusView();
    return 0;
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks,bugprone-exception-escape)
