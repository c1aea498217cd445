// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/window/main_window.h"

#include "ui/course/poll.h"
#include "ui/models/recipe_inspection.h"
#include "ui/text/engine_text.h"
#include "ui/widgets/branches/twin_actions.h"
#include "ui/widgets/branches/twin_panel.h"
#include "ui/widgets/branches/what_if.h"
#include "ui/widgets/classroom/presenter_screens.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/blank_cover.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/keyboard.h"
#include "ui/widgets/controls/message_bar.h"
#include "ui/widgets/controls/status_line.h"
#include "ui/widgets/help/legend_dialog.h"
#include "ui/widgets/inspect/inspector_panel.h"
#include "ui/widgets/inspect/lamp_strip.h"
#include "ui/widgets/inspect/property_panel.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/playback/busy_strip.h"
#include "ui/widgets/playback/narration_strip.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/playback/run_bar.h"
#include "ui/widgets/questions/question_actions.h"
#include "ui/widgets/questions/question_panel.h"
#include "ui/widgets/questions/study_bar.h"
#include "ui/widgets/recipes/cap_panel.h"
#include "ui/widgets/recipes/recipe_canvas.h"
#include "ui/widgets/recipes/recipe_panel.h"
#include "ui/widgets/sandbox/answer_bar.h"
#include "ui/widgets/sandbox/call_actions.h"
#include "ui/widgets/sandbox/fault_actions.h"
#include "ui/widgets/sandbox/fault_bar.h"
#include "ui/widgets/sandbox/gateway_bar.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/stage/stage_controller.h"
#include "ui/widgets/stage/stage_frame.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"
#include "ui/widgets/window/main_menu.h"
#include "ui/widgets/window/own_tools.h"
#include "ui/widgets/window/projector.h"
#include "ui/widgets/window/teaching_tools.h"

#include <QApplication>
#include <QDir>
#include <QDockWidget>
#include <QKeyEvent>
#include <QLabel>
#include <QScreen>
#include <QSettings>
#include <QStatusBar>
#include <QStyle>
#include <QTimer>
#include <QVBoxLayout>

#include <utility>

namespace zab {
namespace {

constexpr int kLayoutVersion = 5;

}  // namespace

MainWindow::MainWindow(Appearance& appearance)
    : m_appearance(appearance), m_client(m_engine), m_feed(m_engine, m_client), m_bench{m_client, m_feed, m_lens, appearance},
      m_documents(new Documents(m_bench, this)), m_run(new RunActions(m_bench, this)), m_faults(new FaultActions(m_bench, this)),
      m_problem(new ElidedLabel(Qt::ElideRight)) {
    setObjectName(QStringLiteral("mainWindow"));
    setAcceptDrops(true);
    resize(1366, 768);
    setStatusBar(new StatusLine);
    makeCentre();
    makeBars();
    makeDocks();
    m_menu = new MainMenu(m_bench, *this, *m_documents, *m_run, *m_faults, *m_whatIf);
    m_cover = new BlankCover(this);
    m_lamps = new LampStrip(m_bench, m_properties->model());
    statusBar()->addPermanentWidget(m_lamps);
    m_projector = new Projector(m_bench, *this, m_docks, m_recipeDock, m_capDock);
    m_announcer = new Announcer(m_bench, *m_narration, this);
    addOwnTools();
    addTeachingTools();
    addFileTools();
    m_keyboard = new Keyboard(*this, *m_stage, appearance);
    connectTwins();
    connectParts();
    connectMenu();
    connectKeys();
    retranslate();
    m_stage->setFocus();
}

MainWindow::~MainWindow() {
    delete m_keyboard;   // it hears of every event, also of those of a window that is half gone
    delete m_teaching;
}

void MainWindow::makeCentre() {
    auto* centre = new QWidget;
    centre->setObjectName(QStringLiteral("centre"));
    auto* column = new QVBoxLayout(centre);
    column->setContentsMargins(0, 8, 0, 0);
    column->setSpacing(8);
    m_twinActions = new TwinActions(m_bench, *this);
    m_stages = new TwinStages(m_bench, *m_twinActions);
    m_stage = &m_stages->shown().stage();
    m_whatIf = new WhatIf(m_bench, *m_documents, m_stages->shown());
    m_narration = new NarrationStrip(m_bench, m_whatIf, new TwinPanel(m_bench, *m_twinActions, *centre));
    m_narration->setStepAction(m_run->stepForward);
    m_messages = new MessageBar;
    column->addWidget(m_messages);
    column->addWidget(m_stages, 1);
    column->addWidget(m_narration);
    setCentralWidget(centre);
    m_stageController = new StageController(m_bench, *m_stage, this);
}

void MainWindow::makeBars() {
    m_runBar = new RunBar(m_bench, *m_run);
    m_faultBar = new FaultBar(*m_faults);
    addToolBar(m_runBar);
    addToolBar(m_faultBar);
    m_problem->setObjectName(QStringLiteral("problem"));
    statusBar()->addPermanentWidget(m_problem);
    statusBar()->addPermanentWidget(new BusyStrip(m_bench, *m_run));
    statusBar()->setSizeGripEnabled(false);
}

void MainWindow::addOwnTools() {
    auto* own = new OwnTools(*this, *m_tree);
    auto* column = static_cast<QVBoxLayout*>(centralWidget()->layout());
    column->insertWidget(column->indexOf(m_narration), own->answers);
    auto* gateway = new GatewayBar(m_bench, this);
    column->insertWidget(column->indexOf(own->answers), gateway);
    own->calls->addSeparator();
    own->calls->addAction(gateway->action);
    connect(gateway, &GatewayBar::opened, this, [this](const QString& sentence) { m_problem->clear(), m_announcer->say(sentence); });
    connect(gateway, &GatewayBar::closed, this, &MainWindow::showProblem, Qt::QueuedConnection);
    m_menu->addOwnTools(*own);
    m_faultBar->addSeparator();
    m_faultBar->addAction(own->newEnsemble);
    m_faultBar->widgetForAction(own->newEnsemble)->setFocusPolicy(Qt::TabFocus);
    connect(m_stage, &StageView::menuBegun, own->calls, &CallActions::fillFor);
    connect(own->answers, &AnswerBar::said, m_announcer, &Announcer::say);
}

void MainWindow::addTeachingTools() {
    m_teaching = new TeachingTools(*this, *m_menu);
    static_cast<QVBoxLayout*>(centralWidget()->layout())->insertWidget(0, m_teaching->studyBar);
    connect(m_teaching, &TeachingTools::said, m_announcer, &Announcer::say);
    connect(m_teaching->questions, &QuestionActions::whyWanted, this, [this] {
        if (m_appearance.projector()) m_teaching->panel->toggleStory();
        else showPanel(QStringLiteral("inspector"));
        m_announcer->explain(m_teaching->poll->question()->evidence.event);
    });
    connect(m_projector, &Projector::crowdedChanged, m_teaching->panel, &QuestionPanel::setMakesWay);
    connect(m_teaching->screens, &PresenterScreens::stripChanged, this, &MainWindow::fitRoom);
    connect(m_teaching->poll, &Poll::changed, this, [this] {
        m_projector->setAsking(m_teaching->poll->question() != nullptr);
        fitRoom();
    });
}

void MainWindow::connectTwins() {
    m_stageController->pairWith(m_stages->besideController());
    m_twinActions->addTo(*m_whatIf->menu);
    connect(m_twinActions->swap, &QAction::triggered, this, &MainWindow::showTitle);
    connect(m_menu->pings, &QAction::toggled, &m_stages->beside().stage(), &StageView::setPingsVisible);
    connect(m_menu->resetStage, &QAction::triggered, &m_stages->beside().stage(), &StageView::resetLayout);
    // The panels go before the second stage comes, and come after it has gone: with all at once the window would grow.
    connect(&m_feed, &TraceFeed::progressChanged, this, [this] {
        if (m_feed.progress().comparison) fitRoom();
    });
    connect(&m_feed, &TraceFeed::batchArrived, this, &MainWindow::fitRoom);
}

void MainWindow::fitRoom() {
    constexpr int kHeightForStrip = 900, kHeightForOptions = 700;   // with letters of the normal size
    if (!isVisible() || m_appearance.projector()) return;
    const double room = height() / m_docks.textScale();
    const bool crowded = (m_teaching->screens->hasStrip() && room < kHeightForStrip) || (m_teaching->poll->question() && m_docks.textScale() > 1 && room < kHeightForOptions);
    const bool benchMakesWay = crowded && m_teaching->poll->question() && m_projector->picture() == m_capDock;   // as on a low projector
    m_room.setMade(crowded || m_feed.progress().comparison, benchMakesWay ? nullptr : m_projector->picture());
}

void MainWindow::connectParts() {
    const auto hint = [this](const QString& text) { statusBar()->showMessage(m_hint = text); };
    connect(m_stageController, &StageController::hinted, this, hint);
    connect(&m_feed, &TraceFeed::eventsAppended, this, [this] {   // a hint tells a state, which may be another one now
        if (statusBar()->currentMessage() == std::exchange(m_hint, {})) statusBar()->clearMessage();
    });
    connect(m_stageController, &StageController::inspectorWanted, this, [this] {
        m_inspectorDock->show();
        m_inspectorDock->raise();
    });
    connect(m_stage, &StageView::pointedAt, m_lamps, [this](const HitTarget& t) { m_lamps->pointAt(t.kind == HitKind::Variant ? t.path : std::string()); });
    connect(m_lamps, &LampStrip::wanted, this, [this](const QString& property) {
        m_lens.select(Selection::ofProperty(property.toStdString()));
        m_inspectorDock->show();
        m_inspectorDock->raise();
    });
    connect(m_stageController, &StageController::recipeWanted, this, &MainWindow::showPart);
    connect(&m_lens, &Lens::changed, this, [this](Lens::Changes what) {
        if ((what & Lens::SelectionChange) && m_lens.selection().kind == Selection::Kind::RecipePart && !m_appearance.projector()) showPanel(QStringLiteral("recipe"));
    });
    connect(m_projector, &Projector::recipeWanted, m_recipes, &RecipePanel::showRecipe);
    connect(m_recipes, &RecipePanel::hinted, this, hint);
    connect(m_recipes, &RecipePanel::problem, this, &MainWindow::showProblem);
    connect(m_faults, &FaultActions::partitionModeRequested, m_stage, &StageView::setPartitionMode);
    connect(m_stage, &StageView::partitionModeChanged, m_faults->partition, &QAction::setChecked);
    connect(&m_feed, &TraceFeed::noticed, this, &MainWindow::onNotice);
    // What was said about the end of the lesson, or of the run, is no longer so after a step back.
    connect(&m_feed, &TraceFeed::eventsUndone, m_problem, [this] { m_problem->clear(); });
    connect(&m_feed, &TraceFeed::eventsUndone, statusBar(), &QStatusBar::clearMessage);
    connect(&m_feed, &TraceFeed::traceCleared, this, [this] {
        m_lens.select({});
        statusBar()->clearMessage();
        m_problem->clear();
    });
    connect(m_documents, &Documents::opened, this, &MainWindow::showTitle);
    connect(m_documents, &Documents::opened, m_messages, &MessageBar::clear);
    connect(m_documents, &Documents::opened, this, [this] {
        m_recipesSeen = false;
        if (m_client.scenario().eureka.on && !m_appearance.projector()) m_docks.bringForward(m_capDock);
        else if (DockLayout::isInFront(m_capDock) && !m_appearance.projector()) m_timelineDock->raise();   // the bench of the lesson before
    });
    connect(&m_feed, &TraceFeed::viewChanged, this, &MainWindow::showFirstRecipe);
    connect(m_documents, &Documents::opened, m_stage, &StageView::closeClients);   // those of another run
    connect(m_documents, &Documents::opened, m_stage, [this] { m_stage->setFocus(); });   // whatever list was clicked before: the keys step
    for (const auto signal : {&Documents::failed, &Documents::warned})
        connect(m_documents, signal, this, [this](const QString& sentence) {
            m_messages->clear();   // one file at a time
            m_messages->say(sentence);
            m_announcer->say(sentence);
        });
    connect(m_documents, &Documents::saved, this, [this](const QString& path) { statusBar()->showMessage(tr("Saved as %1").arg(QDir::toNativeSeparators(path)), 6000); });
}

void MainWindow::connectMenu() {
    connect(m_menu->quit, &QAction::triggered, this, &QWidget::close);
    connect(m_menu, &MainMenu::fileWanted, this, &MainWindow::openFile);
    connect(m_menu, &MainMenu::exhibitWanted, this, [this](const QString& path) {
        if (m_documents->open(path) && m_menu->atViolation->isChecked()) toExpectedViolation();
    });
    connect(m_inspector, &InspectorPanel::exhibitWanted, this, [this](const QString& path) {
        if (m_documents->open(path)) toExpectedViolation();
    });
    connect(m_menu->hunt, &QAction::triggered, this, &MainWindow::openHunt);
    connect(m_menu->startRecipe, &QAction::triggered, this, [this] {
        if (!m_appearance.projector()) showPanel(QStringLiteral("recipe"));
        m_recipes->openContest();
    });
    connect(m_menu->breakSeals, &QAction::triggered, this, &MainWindow::breakSeals);
    connect(m_cap, &CapPanel::scenarioWanted, this, &MainWindow::openFile);
    connect(m_cap, &CapPanel::benchWanted, this, [this](const Script& script) {
        m_documents->open(script);
        m_client.nextBeat();   // there: both registries know all
    });
    connect(m_menu->projector, &QAction::toggled, this, &MainWindow::setProjector);
    connect(m_menu->blank, &QAction::toggled, m_cover, &BlankCover::setCovering);
    connect(m_cover, &BlankCover::lifted, m_menu->blank, [this] { m_menu->blank->setChecked(false); });
    connect(m_menu->toRecipe, &QAction::triggered, this, &MainWindow::showPart);
    connect(m_menu->resetLayout, &QAction::triggered, this, [this] {
        m_docks.place();
        m_docks.fit();
    });
    connect(m_menu->resetStage, &QAction::triggered, m_stage, &StageView::resetLayout);
    connect(m_menu->pings, &QAction::toggled, m_stage, &StageView::setPingsVisible);
    connect(m_menu->keys, &QAction::triggered, this, &MainWindow::showKeys);
    connect(m_menu->legend, &QAction::triggered, this, [this] { (new LegendDialog(m_appearance.theme(), this))->open(); });
    connect(m_menu->about, &QAction::triggered, this, &MainWindow::showAbout);
    connect(m_menu->reference, &QAction::triggered, this, [this] { openReference({}); });
    connect(m_inspector, &InspectorPanel::sectionWanted, this, &MainWindow::openReference);
}

void MainWindow::retranslate() {
    nameDocks();
    m_menu->retranslate();
    m_stageController->retranslate();
    showTitle();
}

void MainWindow::onNotice(const Notice& notice) {
    const QString text = placedSentence(notice.text);
    switch (notice.kind) {
        case Notice::Kind::Done: m_problem->clear(); break;
        case Notice::Kind::Refused:
        case Notice::Kind::Stopped: showProblem(text); break;
        case Notice::Kind::LessonEnded: statusBar()->showMessage(tr("The lesson ends here. Play goes on freely; try a fault."), 15000); break;
        case Notice::Kind::BrokenPromise:
            showProblem(tr("The lab has found an error in itself and stopped this run: %1. Please save the document (Ctrl+S); the file reproduces it.").arg(text));
            break;
        case Notice::Kind::Outcome: statusBar()->showMessage(text, 8000); break;
        case Notice::Kind::BrokenLesson:
            if (!m_appearance.projector()) m_messages->say(text);
            break;
        case Notice::Kind::OtherWay: m_messages->say(text); break;
        case Notice::Kind::Branch: m_documents->show(m_feed.progress().branches.back()); break;
        case Notice::Kind::Document: break;
    }
}

void MainWindow::showProblem(const QString& sentence) {
    m_problem->setText(sentence);
    m_announcer->say(sentence);
}

void MainWindow::openFile(const QString& path) { m_documents->open(path); }

/// What the document is there to show; another property may fall before.
void MainWindow::toExpectedViolation() {
    const std::vector<Property> expected = expectedViolations(m_client.script());
    if (!expected.empty()) m_client.toViolation(expected.front());
}

void MainWindow::setProjector(bool on) {
    if (on == m_appearance.projector()) return;   // the tick in the menu follows, in the middle of the change
    m_stage->setFocus();   // first: a control that is hidden would pass the focus on as Tab does
    m_savedDocks.clear();   // the full screen may have the size that they wait for
    m_projector->setOn(on);
    fitRoom();
}

bool MainWindow::showPanel(const QString& name) {
    auto* dock = findChild<QDockWidget*>(name + QStringLiteral("Dock"));
    if (!dock) return false;
    dock->show();
    dock->raise();
    return true;
}

void MainWindow::showPart() {
    // With nothing selected the newest decision is explained, and it is what the key is about.
    const bool none = m_lens.selection().kind == Selection::Kind::None;
    const Selection shown = none ? Selection::ofEvent(m_inspector->inspection().event) : m_lens.selection();
    const std::vector<Selection> parts = partsBehind(shown, m_feed.trace(), *m_feed.view());
    if (parts.empty()) return statusBar()->showMessage(tr("This takes no part in a recipe."), 6000);
    m_lens.select(parts.front());   // which brings its panel to the front
    if (m_appearance.projector()) return;
    showPanel(QStringLiteral("recipe"));
    m_recipes->canvas().setFocus();   // from here the arrow keys walk the chain
}

void MainWindow::restoreLayout() {
    QSettings settings;
    m_appearance.setTextPercent(settings.value(QStringLiteral("window/textPercent"), 100).toInt());
    connect(&m_appearance, &Appearance::themeChanged, this, [this] {   // who needs large letters needs them for the offer after a crash, too
        if (!m_appearance.projector()) QSettings().setValue(QStringLiteral("window/textPercent"), m_appearance.textPercent());
    });
    const QByteArray geometry = settings.value(QStringLiteral("window/geometry")).toByteArray();
    m_teaching->restoreSettings(geometry.isEmpty());
    if (geometry.isEmpty() || !restoreGeometry(geometry)) {
        resize(screen()->availableSize() * 0.92);              // the docks get their sizes before the window is maximized
        setWindowState(windowState() | Qt::WindowMaximized);   // the stage is for the back row: all the room there is
        return;
    }
    m_savedDocks = settings.value(QStringLiteral("window/docks")).toByteArray();
    m_savedSize = settings.value(QStringLiteral("window/size")).toSize();
    m_layoutDone = restoreState(m_savedDocks, kLayoutVersion);
}

/// A maximized window gets its size only after it is shown, and until then the docks have been stretched along: once more.
void MainWindow::resizeEvent(QResizeEvent* event) {
    QMainWindow::resizeEvent(event);
    for (QToolBar* bar : {static_cast<QToolBar*>(m_runBar), static_cast<QToolBar*>(m_faultBar)}) {
        if (bar->property("small").toBool() == m_docks.isSmall()) continue;
        bar->setProperty("small", m_docks.isSmall());
        bar->style()->unpolish(bar);
        bar->style()->polish(bar);
        QEvent restyled(QEvent::StyleChange);   // its layout asks for the padding then only
        QCoreApplication::sendEvent(bar, &restyled);
    }
    if (m_savedDocks.isEmpty() || !isVisible() || size() != m_savedSize) return;
    QTimer::singleShot(0, this, [this, docks = std::exchange(m_savedDocks, {})] {
        m_room.setMade(false, nullptr);
        restoreState(docks, kLayoutVersion);
        fitRoom();
    });
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (!mayQuit()) return event->ignore();
    m_teaching->screens->on->setChecked(false);
    if (m_appearance.projector()) setProjector(false);
    m_room.setMade(false, nullptr);
    QSettings settings;
    settings.setValue(QStringLiteral("window/geometry"), saveGeometry());
    settings.setValue(QStringLiteral("window/size"), size());
    settings.setValue(QStringLiteral("window/docks"), saveState(kLayoutVersion));
    settings.setValue(QStringLiteral("window/theme"), static_cast<int>(m_appearance.mode()));
    settings.setValue(QStringLiteral("window/textPercent"), m_appearance.textPercent());
    settings.setValue(QStringLiteral("window/language"), m_appearance.language());
    QMainWindow::closeEvent(event);
}

void MainWindow::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    QMainWindow::changeEvent(event);
}

void MainWindow::showEvent(QShowEvent* event) {
    QMainWindow::showEvent(event);
    if (!m_layoutDone) {
        m_docks.fit();
        if (m_client.scenario().eureka.on) m_docks.bringForward(m_capDock);
    }
    m_layoutDone = true;
    fitRoom();
}

void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && m_appearance.projector()) return m_menu->projector->setChecked(false);
    if (event->key() == Qt::Key_Escape) {
        m_stage->setFocus();   // all keys are the lecturer's again
        return m_lens.select({});   // and the inspector follows the run
    }
    QMainWindow::keyPressEvent(event);
}

bool MainWindow::focusNextPrevChild(bool next) { return m_keyboard && m_keyboard->toNextControl(next); }

}  // namespace zab
