// SPDX-License-Identifier: GPL-3.0-or-later
// The panels of the main window: where they are, their names and their keys.
#include "ui/widgets/branches/futures_panel.h"
#include "ui/widgets/branches/what_if.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/keyboard.h"
#include "ui/widgets/inspect/console_panel.h"
#include "ui/widgets/inspect/event_panel.h"
#include "ui/widgets/inspect/inspector_panel.h"
#include "ui/widgets/inspect/plot_panel.h"
#include "ui/widgets/inspect/property_panel.h"
#include "ui/widgets/inspect/tree_panel.h"
#include "ui/widgets/playback/announcer.h"
#include "ui/widgets/playback/run_actions.h"
#include "ui/widgets/recipes/cap_panel.h"
#include "ui/widgets/recipes/recipe_panel.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/timeline/timeline_panel.h"
#include "ui/widgets/timeline/timeline_view.h"
#include "ui/widgets/window/main_menu.h"
#include "ui/widgets/window/main_window.h"
#include "ui/widgets/window/projector.h"

#include <QDockWidget>

namespace zab {

void MainWindow::makeDocks() {
    m_tree = new TreePanel(m_bench);
    m_inspector = new InspectorPanel(m_bench);
    m_events = new EventPanel(m_bench);
    m_properties = new PropertyPanel(m_bench);
    m_properties->addAction(m_run->toViolation);
    m_console = new ConsolePanel(m_bench);
    m_plots = new PlotPanel(m_bench);
    m_recipes = new RecipePanel(m_bench);
    m_cap = new CapPanel(m_bench);
    auto* timeline = new TimelinePanel(m_bench);
    connect(&timeline->view(), &TimelineView::said, this, [this](const QString& sentence) { m_announcer->say(sentence); });
    m_treeDock = m_docks.add("treeDock", m_tree, Qt::LeftDockWidgetArea);
    m_futureDock = m_docks.add("futureDock", new FuturesPanel(m_bench, *m_whatIf), Qt::LeftDockWidgetArea);
    m_inspectorDock = m_docks.add("inspectorDock", m_inspector, Qt::RightDockWidgetArea);
    m_timelineDock = m_docks.add("timelineDock", timeline, Qt::BottomDockWidgetArea);
    m_eventDock = m_docks.add("eventDock", m_events, Qt::BottomDockWidgetArea);
    m_propertyDock = m_docks.add("propertyDock", m_properties, Qt::BottomDockWidgetArea);
    m_consoleDock = m_docks.add("consoleDock", m_console, Qt::BottomDockWidgetArea);
    m_plotDock = m_docks.add("plotDock", m_plots, Qt::BottomDockWidgetArea);
    m_recipeDock = m_docks.add("recipeDock", m_recipes, Qt::BottomDockWidgetArea);
    m_capDock = m_docks.add("capDock", m_cap, Qt::BottomDockWidgetArea);
    m_docks.place();
    connect(m_whatIf, &WhatIf::kept, this, [this] {
        if (!m_appearance.projector()) m_futureDock->raise();
    });
    connect(&m_appearance, &Appearance::themeChanged, this, [this] {
        if (!m_appearance.projector()) m_docks.setTextScale(m_appearance.theme().textScale());
        if (m_feed.progress().comparison && !isFullScreen()) fitRoom();
    });
}

void MainWindow::connectKeys() {
    const std::pair<QDockWidget*, Qt::Key> panels[] = {{m_treeDock, Qt::Key_T}, {m_inspectorDock, Qt::Key_W}, {m_timelineDock, Qt::Key_M}, {m_eventDock, Qt::Key_E}, {m_propertyDock, Qt::Key_P}, {m_consoleDock, Qt::Key_C}, {m_plotDock, Qt::Key_O}, {m_recipeDock, Qt::Key_I}, {m_capDock, Qt::Key_B}, {m_futureDock, Qt::Key_K}};
    for (const auto& panel : panels) {
        QDockWidget* dock = panel.first;
        QAction* go = m_menu->addPanel(*dock, QKeySequence(Qt::ALT | panel.second));
        if (dock == m_timelineDock) addAction(go);  // the projector has no menu bar
        connect(go, &QAction::triggered, this, [this, dock] {
            if (m_appearance.projector() && !m_projector->toggle(dock)) return;
            dock->show();
            dock->raise();
            m_keyboard->enter(dock);
        });
        connect(dock, &QDockWidget::visibilityChanged, m_keyboard, [this, dock](bool seen) {
            if (!seen && dock->isAncestorOf(focusWidget())) m_stage->setFocus();  // nobody types into what is not seen
        });
    }
    connect(m_menu->nextPart, &QAction::triggered, this, [this] { m_keyboard->toNextPart(true); });
    connect(m_menu->previousPart, &QAction::triggered, this, [this] { m_keyboard->toNextPart(false); });
}

void MainWindow::nameDocks() {
    m_treeDock->setWindowTitle(tr("Znode tree"));
    m_futureDock->setWindowTitle(tr("Futures"));
    m_inspectorDock->setWindowTitle(tr("Why did this happen?"));
    m_timelineDock->setWindowTitle(tr("Time line"));
    m_eventDock->setWindowTitle(tr("Events"));
    m_consoleDock->setWindowTitle(tr("Console"));
    m_plotDock->setWindowTitle(tr("Live plots"));
    m_recipeDock->setWindowTitle(tr("Recipes"));
    m_capDock->setWindowTitle(tr("CAP bench"));
    m_propertyDock->setWindowTitle(tr("Properties"));
}

/// The first recipe of a run brings its picture to the front, unless the person looks at something of their own choice.
void MainWindow::showFirstRecipe() {
    if (m_recipesSeen || m_feed.view()->recipes.empty()) return;
    m_recipesSeen = true;
    if (m_appearance.projector()) return;
    if (!m_client.scenario().eureka.on && (m_docks.isFolded() || DockLayout::isInFront(m_timelineDock) || DockLayout::isInFront(m_capDock))) m_docks.bringForward(m_recipeDock);
}

}  // namespace zab
