// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/window/main_window.h"

#include "engine/core/platform/browser.h"
#include "ui/features/course/link.h"
#include "ui/widgets/controls/keyboard.h"
#include "ui/widgets/files/share_codes.h"
#include "ui/widgets/shell/features.h"
#include "ui/widgets/window/preferences.h"

#include <QCloseEvent>
#include <QFileInfo>
#include <QScreen>
#include <QSettings>

namespace zab {
namespace {

template <void (*Install)(Shell&)>
void forSimulator(Shell& shell) {
    shell.addForSimulator([&shell] { Install(shell); });
}

void installAttachIfPossible([[maybe_unused]] Shell& shell) {
    if constexpr (platform::kHasSockets) installAttach(shell);
}

/// A feature may use the parts of those before it.
constexpr void (*kFeatures[])(Shell&) = {
    installPreferences,
    installKeepAwake,
    installStage,
    installPlayback,
    forSimulator<installResults>,
    installElectionControls,
    installInspect,
    installTimeline,
    forSimulator<installRecipes>,
    forSimulator<installHunt>,
    forSimulator<installAuthoring>,
    forSimulator<installBranches>,
    installQuestions,
    installGuide,
    forSimulator<installSandbox>,
    installChallenges,
    installFiles,
    installAttachIfPossible,
    installIncidents,
    installClassroom,
    installHelp,
    installHome,
};

QString geometryKey() { return QStringLiteral("window/geometry"); }

void addKeyboardActions(Shell& shell, Keyboard& keyboard) {
    shell.actions.add({.id = "focus.next", .label = QT_TRANSLATE_NOOP("Shell", "Next bar or panel"), .keys = "F6", .repeats = true},
                      [&keyboard] { keyboard.toNextPart(true); });
    shell.actions.add({.id = "focus.previous", .label = QT_TRANSLATE_NOOP("Shell", "Previous bar or panel"), .keys = "Shift+F6", .repeats = true},
                      [&keyboard] { keyboard.toNextPart(false); });
    shell.actions.add({.id = "message.accept", .label = QT_TRANSLATE_NOOP("Shell", "Accept a banner's suggested action"), .keys = "Ctrl+Return; Ctrl+Enter",
                       .isSearchable = false}, [&shell] {
        const std::vector<UserMessage>& all = shell.messages.all();
        const auto last = std::find_if(all.rbegin(), all.rend(), [](const UserMessage& m) { return !m.offers.empty(); });
        if (last != all.rend()) shell.messages.takeOffer(std::string(last->owner), 0);
    });
    shell.actions.addKeyHelp(QT_TRANSLATE_NOOP("Shell", "Tab, Shift+Tab"), QT_TRANSLATE_NOOP("Shell", "Go to the next or previous control. Space or Enter activates a button."));
    shell.actions.addKeyHelp(QT_TRANSLATE_NOOP("Shell", "Esc"), QT_TRANSLATE_NOOP("Shell", "Close the details and clear the selection, or stop presenting"));
    QObject::connect(&shell, &Shell::panelEntered, &keyboard, &Keyboard::enter);
}

}  // namespace

MainWindow::MainWindow(Appearance& appearance, void (*installLast)(Shell&))
    : m_client(m_engine),
      m_feed(m_engine, m_client),
      m_shell(std::make_unique<Shell>(Workbench{m_client, m_feed, m_lens, appearance}, *this)) {
    setObjectName(QStringLiteral("mainWindow"));
    resize(1366, 768);
    for (const auto install : kFeatures) install(*m_shell);
    if (installLast) installLast(*m_shell);
    m_keyboard = std::make_unique<Keyboard>(*this, appearance, [this] { m_shell->frame.focusView(); });
    addKeyboardActions(*m_shell, *m_keyboard);
    m_shell->finish();
}

// The features use the shell and the engine. QWidget would delete them only after those members are gone.
MainWindow::~MainWindow() {
    m_keyboard.reset();
    m_shell->uninstall();
}

// Every action counts on a run, but a progress file or a link to the study guide brings none. So the tour comes first.
bool MainWindow::start(const QString& argument, bool wantsHome) {
    if (!documents().openReadyLesson()) return false;
    const std::uint64_t tour = m_client.run();
    if (!argument.isEmpty()) {
        const bool isLink = hasLink(argument) && !QFileInfo::exists(argument);
        if (!(isLink ? part<ShareCodes>().open(argument) : documents().open(argument))) return false;
    }
    if (wantsHome && m_client.run() == tour && !m_shell->mode.layout().guide) m_shell->actions.action("home").trigger();
    return true;
}

void MainWindow::restoreSettings() {
    emit m_shell->restoringSettings();
    if (restoreGeometry(QSettings().value(geometryKey()).toByteArray())) return;
    resize(screen()->availableSize() * 0.92);
    setWindowState(windowState() | Qt::WindowMaximized);
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (!m_shell->mayQuit()) return event->ignore();
    emit m_shell->savingSettings();
    QSettings().setValue(geometryKey(), saveGeometry());
    QMainWindow::closeEvent(event);
}

void MainWindow::resizeEvent(QResizeEvent* event) {
    QMainWindow::resizeEvent(event);
    m_shell->mode.set(&WindowState::size, contentsRect().size());   // The lesson recorder may cover a margin.
}

void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Escape) return QMainWindow::keyPressEvent(event);
    WindowMode& mode = m_shell->mode;
    // Esc first closes what it can, because the end of presenting shows the class the lecturer's desktop.
    const bool leavesPanel = mode.layout().hasClassWindow && m_shell->frame.bottomPanels().isAncestorOf(focusWidget());
    const bool closesMeaning = m_shell->messages.find("term") != nullptr;
    m_shell->messages.withdraw("term");
    if (mode.state().sideDrawer.empty() && !leavesPanel && !closesMeaning) m_shell->actions.action("present.stop").trigger();
    mode.set(&WindowState::sideDrawer, {});
    m_lens.select({});
    m_shell->frame.focusView();
}

bool MainWindow::focusNextPrevChild(bool next) { return m_keyboard && m_keyboard->toNextControl(next); }

}  // namespace zab
