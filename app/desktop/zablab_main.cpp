// SPDX-License-Identifier: GPL-3.0-or-later
// The desktop program: composes the window from its parts and opens Home or a file.
#include "app/desktop/zablab_bench.h"
#include "app/desktop/zablab_headless.h"
#include "app/desktop/zablab_options.h"
#include "engine/core/platform/console.h"
#include "engine/core/platform/desktop.h"
#include "engine/core/platform/process.h"
#include "ui/bridge/lab_client.h"
#include "ui/widgets/window/application.h"
#include "ui/words/text/language.h"
#include "ui/drawing/theme/icons.h"
#include "ui/features/course/study_record.h"
#include "ui/widgets/attach/attachment.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/window/main_window.h"

#include <QApplication>
#include <QDir>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>

#include <cstdlib>

namespace {

using namespace zab;

/// Said when Qt finds no way to open a window; made while texts can still be translated. Empty: nothing is being opened.
QString noDisplay, noPlugin;

/// Qt ends a program that finds no display by abort. Here it ends with one sentence; what Qt warns of before belongs to it.
void quietWhileOpening(QtMsgType type, const QMessageLogContext&, const QString& text) {
    static QString warnings;
    warnings += text + QLatin1Char('\n');
    if (type != QtFatalMsg) return;
    // Qt "could not load" a plugin both if a library is missing and if the plugin has complained of the display.
    const QRegularExpression failed(warnings.contains(QLatin1String("display")) ? "not find the Qt platform plugin \"(.*?)\""
                                                                                : "the Qt platform plugin \"(.*?)\"");
    const QString plugin = failed.match(warnings).captured(1);
    complain(plugin.isEmpty() ? noDisplay : noPlugin.arg(plugin));
    std::_Exit(2);
}

/// Everything that needs no display. An exit code if there is nothing more to do.
std::optional<int> beforeTheWindow(int argc, char** argv, Options& options) {
    const QCoreApplication app(argc, argv);
    Language texts;
    texts.use(wantedLanguage(QCoreApplication::arguments()));
    noDisplay = QCoreApplication::translate("Options", "Cannot open a window: no usable display was found. Use "
                                                       "'zablab --headless DIR' to run without one.");
    noPlugin = QCoreApplication::translate("Options", "Cannot open a window: Qt's platform plugin '%1' is missing or cannot be loaded. "
                                                      "Install it, or install ZabLab again with all its files.");
    return readOptions(QCoreApplication::arguments(), options);
}

void applySettings(Appearance& look, const Options& options) {
    look.setLanguage(options.language);
    if (!options.theme.isEmpty()) look.setMode(Appearance::modeByName(options.theme));
    else if (!options.wantsPictures()) look.setMode(static_cast<Appearance::Mode>(qBound(0, QSettings().value(QStringLiteral("window/theme"), 0).toInt(), 2)));
}

/// A click on the icon starts the program in its own folder, or in the root. Save and Export should not propose those.
void startInDocuments() {
    if (qEnvironmentVariableIsSet("TERM")) return;   // in a terminal, the user chose the folder
    if (QDir::current().isRoot() || QDir::current() == QDir(QCoreApplication::applicationDirPath()))
        QDir::setCurrent(QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation));
}

int openWindow(const Options& options) {
    Appearance look;
    applySettings(look, options);
    if (options.bench) return benchWindow(look, options.bench);
    MainWindow window(look);
    QString problem;
    QObject::connect(&window.documents(), &Documents::failed, &window, [&problem](const QString& sentence) { problem = sentence; });
    // Only the window can offer other encodings, and after a double click there is no terminal to complain to.
    bool offersEncodings = false;
    QObject::connect(&window.documents(), &Documents::encodingWanted, &window, [&] { offersEncodings = !options.wantsPictures(); });
    const bool opened = window.start(options.file, options.wantsHome()) || offersEncodings;
    if (!opened) return complain(problem.isEmpty() ? QCoreApplication::translate("Options", "There is no lesson to open.") : problem);
    if (options.wantsPictures()) StudyRecord::stopRecording();   // A progress file has been added by now.
    if (options.attach) window.part<Attachment>().attach(*options.attach);
    if (!options.headless.isEmpty()) return playHeadless(window, options.headless, options.pictures);
    if (!options.screenshot.isEmpty()) return takePicture(window, options.screenshot, options.pictures);
    platform::leaveConsole();
    platform::raiseDescriptorLimit();   // macOS allows only 256 at first, too few for phones and real clients
    if (options.file.isEmpty()) startInDocuments();
    window.restoreSettings();
    window.part<DocumentActions>().keepJournal(QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation) + QStringLiteral("/journal"));
    showWindow(window, options.pictures);
    goTo(window, options.pictures);
    SafetyNet::shared().setOn(true);
    return QApplication::exec();
}

}  // namespace

int main(int argc, char** argv) {
    platform::openConsole();
    platform::keepSettingsInFile();
    QCoreApplication::setApplicationName(QStringLiteral("ZabLab"));
    QCoreApplication::setOrganizationName(QStringLiteral("ZabLab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(ZAB_VERSION));
    Options options;
    if (const std::optional<int> done = beforeTheWindow(argc, argv, options)) return *done;
    // The platform has to be chosen before the application exists.
    if (options.wantsPictures() && !qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
    qInstallMessageHandler(quietWhileOpening);
    const Application app(argc, argv);
    qInstallMessageHandler(nullptr);
    if (options.checkDisplay) return 0;
    QGuiApplication::setDesktopFileName(QStringLiteral("zablab"));
    QGuiApplication::setWindowIcon(coloredIcon(QStringLiteral("zablab")));
    return openWindow(options);
}
