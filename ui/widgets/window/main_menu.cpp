// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/window/main_menu.h"

#include "engine/zab/variants.h"
#include "ui/text/property_words.h"
#include "ui/widgets/branches/what_if.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/calm_menu.h"
#include "ui/widgets/controls/tick_menu.h"
#include "ui/widgets/files/document_actions.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/questions/lesson_menu.h"
#include "ui/widgets/sandbox/call_actions.h"
#include "ui/widgets/sandbox/fault_actions.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/window/own_tools.h"

#include <QCoreApplication>
#include <QDockWidget>
#include <QFileInfo>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>

namespace zab {

MainMenu::MainMenu(const Workbench& bench, QMainWindow& window, Documents& documents, RunActions& run, FaultActions& faults, WhatIf& whatIf)
    : QObject(&window), m_bench(bench), m_window(window), m_documents(documents), m_run(run), m_faults(faults), m_whatIf(whatIf) {
    makeActions();
    makeTextSizes();
    makeMenus();
    retranslate();
    showState();
    connect(&bench.appearance, &Appearance::themeChanged, this, &MainMenu::showState);
    connect(&bench.appearance, &Appearance::languageChanged, this, &MainMenu::showState);
}

void MainMenu::makeActions() {
    for (QAction** a : {&copyMoment, &pasteMoment, &quit, &projector, &blank, &toRecipe, &resetLayout, &resetStage, &pings, &keys, &legend, &reference, &about, &breakSeals, &hunt, &startRecipe, &nextPart, &previousPart, &atViolation}) *a = new QAction(this);
    copyMoment->setShortcut(QKeySequence::Copy);
    pasteMoment->setShortcut(QKeySequence::Paste);
    quit->setShortcut(QKeySequence::Quit);
    quit->setMenuRole(QAction::QuitRole);
    about->setMenuRole(QAction::AboutRole);
    projector->setShortcuts({QKeySequence(Qt::Key_F5), QKeySequence(Qt::SHIFT | Qt::Key_F5)});   // a clicker sends either
    projector->setAutoRepeat(false);
    projector->setCheckable(true);
    blank->setShortcuts({QKeySequence(Qt::Key_B), QKeySequence(Qt::Key_Period)});
    blank->setCheckable(true);
    blank->setAutoRepeat(false);
    pings->setCheckable(true);
    toRecipe->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_J));
    hunt->setShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_F));
    nextPart->setShortcut(Qt::Key_F6);
    previousPart->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_F6));
    atViolation->setCheckable(true);
    keys->setShortcut(Qt::Key_F1);
    legend->setShortcut(Qt::Key_F2);
    reference->setShortcut(Qt::Key_F3);
    themes = new QActionGroup(this);
    for (int mode = 0; mode < 3; ++mode) {
        QAction* a = themes->addAction(QString());
        a->setCheckable(true);
        a->setData(mode);
    }
    connect(themes, &QActionGroup::triggered, this, [this](QAction* a) { m_bench.appearance.setMode(static_cast<Appearance::Mode>(a->data().toInt())); });
    languages = new QActionGroup(this);
    // A language is named in itself, so that who cannot read the present one finds it.
    for (const auto& [code, name] : {std::pair("en", "English"), std::pair("zh_CN", "简体中文")}) {
        QAction* a = languages->addAction(QString::fromUtf8(name));
        a->setCheckable(true);
        a->setData(QString::fromLatin1(code));
    }
    connect(languages, &QActionGroup::triggered, this, [this](QAction* a) { m_bench.appearance.setLanguage(a->data().toString()); });
}

void MainMenu::makeTextSizes() {
    for (QAction** a : {&largerText, &smallerText, &normalText}) *a = new QAction(this);
    largerText->setShortcuts({QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)});
    smallerText->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_Minus));
    Appearance* look = &m_bench.appearance;
    connect(largerText, &QAction::triggered, look, [look] { look->setTextPercent(look->textPercent() + Appearance::kTextStep); });
    connect(smallerText, &QAction::triggered, look, [look] { look->setTextPercent(look->textPercent() - Appearance::kTextStep); });
    connect(normalText, &QAction::triggered, look, [look] { look->setTextPercent(Appearance::kNormalText); });
}

void MainMenu::makeMenus() {
    QMenuBar* bar = m_window.menuBar();
    m_fileMenu = bar->addMenu(QString());
    m_recentMenu = m_fileMenu->addMenu(QString());
    m_fileMenu->addActions({copyMoment, pasteMoment});
    m_fileMenu->addSeparator();
    m_fileMenu->addAction(quit);
    m_runMenu = bar->addMenu(QString());
    m_runMenu->addActions({m_run.play, m_run.goOn, m_run.stepForward, m_run.stepBack, m_run.stop, m_run.reset, m_run.toViolation});
    m_stepMenu = m_runMenu->addMenu(QString());
    m_stepMenu->addActions(m_run.sizes->actions());
    m_runMenu->addSeparator();
    m_runMenu->addActions({m_run.faster, m_run.slower});
    m_runMenu->addActions(m_run.pacings->actions());
    m_runMenu->addAction(m_run.readingPauses);
    m_runMenu->addSeparator();
    m_runMenu->addActions({startRecipe, breakSeals, hunt});
    m_faultMenu = bar->addMenu(QString());
    m_faultMenu->addActions({m_faults.crash, m_faults.crashKeep, m_faults.restart, m_faults.freeze, m_faults.timeout});
    m_faultMenu->addSeparator();
    m_faultMenu->addActions({m_faults.cut, m_faults.partition, m_faults.sides, m_faults.healAll});
    m_faultMenu->addSeparator();
    m_faultMenu->addActions({m_faults.drop, m_faults.delay, m_faults.duplicate, m_faults.deliver});
    m_lessonMenu = new LessonMenu(m_documents, m_window);
    bar->addMenu(m_lessonMenu);
    m_scenarioMenu = bar->addMenu(QString());   // on the bar: its titles are long, and a menu that finds no room beside its parent covers it
    for (QMenu** menu : {&m_ruleMenu, &m_museumMenu}) *menu = new TickMenu(m_scenarioMenu);   // where an exhibit opens is ticked first
    bar->addMenu(m_whatIf.menu);
    m_viewMenu = bar->addMenu(QString());
    m_viewMenu->addActions({projector, blank});
    m_viewMenu->addSeparator();
    m_goMenu = m_viewMenu->addMenu(QString());
    m_goMenu->addActions({nextPart, previousPart});
    m_goMenu->addSeparator();
    m_panelMenu = m_viewMenu->addMenu(QString());
    m_viewMenu->addSeparator();
    m_viewMenu->addActions({toRecipe, pings, resetStage, resetLayout});
    m_viewMenu->addSeparator();
    m_textMenu = m_viewMenu->addMenu(QString());
    m_textMenu->addActions({largerText, smallerText, normalText});
    m_themeMenu = m_viewMenu->addMenu(QString());
    m_themeMenu->addActions(themes->actions());
    m_languageMenu = m_viewMenu->addMenu(QString());
    m_languageMenu->addActions(languages->actions());
    m_helpMenu = bar->addMenu(QString());
    m_helpMenu->addActions({reference, legend, keys, about});
    connect(m_recentMenu, &QMenu::aboutToShow, this, &MainMenu::fillRecent);
    // Without a menu bar (projector mode) the keys go on working: the window owns the actions too.
    m_window.addActions({copyMoment, pasteMoment, quit, projector, blank, keys, legend, reference, toRecipe, breakSeals, hunt, m_run.play, m_run.goOn, m_run.stepForward, m_run.stepBack, m_run.stop, m_run.reset, m_run.toViolation, m_run.faster, m_run.slower});
    m_window.addActions({m_whatIf.toLesson, m_whatIf.toOwn, m_whatIf.keep, m_whatIf.compare, m_whatIf.nextAsB, nextPart, previousPart, largerText, smallerText});
    m_window.addActions(m_run.sizes->actions());
    m_window.addActions({m_faults.crash, m_faults.restart, m_faults.cut, m_faults.partition, m_faults.sides, m_faults.healAll, m_faults.drop});
}

QAction* MainMenu::addPanel(QDockWidget& dock, const QKeySequence& key) {
    m_panelMenu->addAction(dock.toggleViewAction());
    QAction* go = m_goMenu->addAction(dock.windowTitle(), key);
    connect(&dock, &QWidget::windowTitleChanged, go, &QAction::setText);
    return go;
}

void MainMenu::addOwnTools(const OwnTools& own) {
    m_fileMenu->insertActions(m_recentMenu->menuAction(), {own.newEnsemble, own.search});
    m_fileMenu->insertSeparator(m_recentMenu->menuAction());
    m_window.menuBar()->insertMenu(m_faultMenu->menuAction(), own.calls);
}

void MainMenu::addFileTools(const DocumentActions& files, QAction* exports, QMenu* marks) {
    m_fileMenu->insertActions(m_recentMenu->menuAction(), {files.startAnew, files.open});
    m_fileMenu->insertActions(copyMoment, {files.save, files.saveAs, exports});
    for (QAction* first : {exports, copyMoment}) m_fileMenu->insertSeparator(first);
    m_runMenu->insertMenu(m_stepMenu->menuAction(), marks);
}

void MainMenu::addMenu(QMenu* menu) { m_window.menuBar()->insertMenu(m_whatIf.menu->menuAction(), menu); }

void MainMenu::fillRecent() {
    m_recentMenu->clear();
    for (const QString& path : m_documents.recentFiles()) {
        QAction* a = m_recentMenu->addAction(QFileInfo(path).fileName());
        a->setStatusTip(path);
        connect(a, &QAction::triggered, this, [this, path] { emit fileWanted(path); });
    }
    if (m_recentMenu->isEmpty()) m_recentMenu->addAction(tr("none yet"))->setEnabled(false);
}

/// A menu for each topic: all in one are more than a screen holds.
void MainMenu::fillScenarios() {
    m_scenarioMenu->clear();
    qDeleteAll(m_topicMenus);
    m_topicMenus.clear();
    for (const Documents::Lesson& scenario : m_documents.scenarios()) {
        while (static_cast<int>(m_topicMenus.size()) <= scenario.topic && scenario.topic < Documents::topics())
            m_topicMenus.push_back(m_scenarioMenu->addMenu(Documents::topicTitle(static_cast<int>(m_topicMenus.size()))));
        QMenu* of = scenario.topic < Documents::topics() ? m_topicMenus.back() : m_scenarioMenu;
        QAction* a = of->addAction(QCoreApplication::translate("Lesson", scenario.title.toUtf8().constData()));
        a->setStatusTip(tr("Opens the scenario, paused at its beginning"));
        connect(a, &QAction::triggered, this, [this, path = scenario.path] { emit fileWanted(path); });
    }
    m_scenarioMenu->addSeparator();
    m_scenarioMenu->addMenu(m_ruleMenu);
    m_ruleMenu->setTitle(tr("What each rule is good for"));
    fillExhibits(*m_ruleMenu, m_documents.rules());
    m_scenarioMenu->addMenu(m_museumMenu);
    m_museumMenu->setTitle(tr("Real ZooKeeper bugs"));
    fillExhibits(*m_museumMenu, m_documents.museum());
}

/// The defect that an exhibit of the museum is about, by its file's name such as zookeeper-2845-before; empty: a rule's.
QString MainMenu::defectOf(const QString& path) {
    for (std::size_t i = 0; i < static_cast<std::size_t>(Defect::Count_); ++i)
        if (const auto defect = static_cast<Defect>(i); QFileInfo(path).fileName().startsWith(defectExhibits(defect)))
            return tr("%1: %2").arg(QString::fromStdString(toString(defect)), defectTitle(defect));
    return {};
}

void MainMenu::fillExhibits(QMenu& menu, const std::vector<Documents::Lesson>& exhibits) {
    menu.clear();
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    menu.menuAction()->setVisible(!exhibits.empty());
    menu.addAction(atViolation);
    menu.addSeparator();
    // Before, after and the orders of one defect stand together: all in one menu are more than a small screen holds.
    QMenu* of = &menu;
    for (const Documents::Lesson& exhibit : exhibits) {
        const QString defect = defectOf(exhibit.path);
        if (defect.isEmpty()) of = &menu;
        else if (of->title() != defect) {
            of = new CalmMenu(defect, &menu);
            menu.addMenu(of);
        }
        QAction* a = of->addAction(QCoreApplication::translate("Lesson", exhibit.title.toUtf8().constData()));
        a->setStatusTip(tr("Opens the exhibit, paused at its beginning or where its property is violated"));
        connect(a, &QAction::triggered, this, [this, path = exhibit.path] { emit exhibitWanted(path); });
    }
}

void MainMenu::showState() {
    for (QAction* a : themes->actions()) a->setChecked(a->data().toInt() == static_cast<int>(m_bench.appearance.mode()));
    for (QAction* a : languages->actions()) a->setChecked(a->data().toString() == m_bench.appearance.language());
    projector->setChecked(m_bench.appearance.projector());
    const int percent = m_bench.appearance.textPercent();
    m_textMenu->setTitle(tr("Text size: %1%").arg(percent));
    largerText->setEnabled(percent < Appearance::kLargestText);
    for (QAction* a : {smallerText, normalText}) a->setEnabled(percent > Appearance::kNormalText);
}

void MainMenu::retranslate() {
    m_fileMenu->setTitle(tr("&File"));
    m_recentMenu->setTitle(tr("Open recent"));
    m_runMenu->setTitle(tr("&Run"));
    m_stepMenu->setTitle(tr("Step size"));
    m_faultMenu->setTitle(tr("F&aults"));
    m_scenarioMenu->setTitle(tr("&Scenarios"));
    m_viewMenu->setTitle(tr("&View"));
    m_goMenu->setTitle(tr("Go to"));
    m_panelMenu->setTitle(tr("Show panels"));
    m_themeMenu->setTitle(tr("Theme"));
    m_languageMenu->setTitle(QStringLiteral("Language / 语言"));
    m_helpMenu->setTitle(tr("&Help"));
    copyMoment->setText(tr("Copy this moment"));
    copyMoment->setStatusTip(tr("Copies a short text that shows this very picture in any ZabLab (Ctrl+C)"));
    pasteMoment->setText(tr("Paste a moment"));
    pasteMoment->setStatusTip(tr("Shows the moment whose text was copied; your futures stay (Ctrl+V)"));
    quit->setText(tr("Quit"));
    projector->setText(tr("Projector mode"));
    projector->setStatusTip(tr("Only the stage, the narration and the step button, in large letters (F5)"));
    blank->setText(tr("Blank the screen"));
    blank->setStatusTip(tr("Covers the window until a key is pressed (B or the full stop)"));
    toRecipe->setText(tr("Show in its recipe"));
    toRecipe->setStatusTip(tr("From a packet, a queue cell, an ACK, a session or a znode to the waiting client that it belongs to"));
    resetLayout->setText(tr("Reset the window's layout"));
    resetStage->setText(tr("Put servers back to their places"));
    pings->setText(tr("Show pings"));
    nextPart->setText(tr("Next bar or panel"));
    previousPart->setText(tr("Previous bar or panel"));
    largerText->setText(tr("Larger text"));
    smallerText->setText(tr("Smaller text"));
    normalText->setText(tr("Normal text size"));
    startRecipe->setText(tr("Start a recipe…"));
    startRecipe->setStatusTip(tr("Starts clients in a recipe: a lock, an election, a barrier, a queue and so on"));
    breakSeals->setText(tr("New run with rules switched off…"));
    breakSeals->setStatusTip(tr("Chooses rules of the protocol that a new run does without"));
    hunt->setText(tr("Look for a violation…"));
    hunt->setStatusTip(tr("Looks for a violated property in many runs, or in every run of a small ensemble (Ctrl+Shift+F)"));
    atViolation->setText(tr("Open where the property is violated"));
    atViolation->setStatusTip(tr("Ticked: an exhibit is played at once to the decisive event, and paused there"));
    keys->setText(tr("Keys"));
    legend->setText(tr("Legend"));
    legend->setStatusTip(tr("What the colours and signs on the stage mean"));
    reference->setText(tr("How ZooKeeper works"));
    reference->setStatusTip(tr("The page that rules and lessons cite by section (F3)"));
    about->setText(tr("About ZabLab"));
    const QString modes[] = {tr("Same as the system"), tr("Light"), tr("Dark")};
    for (QAction* a : themes->actions()) a->setText(modes[a->data().toInt()]);
    m_lessonMenu->retranslate();
    fillScenarios();
}

}  // namespace zab
