// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/window/projector.h"

#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/shell/dock_layout.h"

#include <QDockWidget>
#include <QEvent>
#include <QMenuBar>
#include <QScreen>
#include <QStatusBar>
#include <QTimer>
#include <QToolBar>

#include <algorithm>
#include <utility>

namespace zab {
namespace {

constexpr int kPicturePercent = 36;  ///< of the height: the stage stays the largest thing

const StartRecipe* recipeStartedBy(const Statement& statement) { return std::get_if<StartRecipe>(std::get_if<Command>(&statement.what)); }

}  // namespace

Projector::Projector(const Workbench& bench, QMainWindow& window, DockLayout& docks, QDockWidget* recipes, QDockWidget* cap)
    : QObject(&window), m_bench(bench), m_window(window), m_docks(docks), m_recipes(recipes), m_cap(cap) {
    connect(&bench.client, &LabClient::runOpened, this, &Projector::onOpened);
    connect(&bench.feed, &TraceFeed::viewChanged, this, &Projector::onView);
    window.installEventFilter(this);
}

void Projector::setOn(bool on) {
    if (on == m_bench.appearance.projector()) return;
    on ? begin() : end();
}

bool Projector::toggle(QDockWidget* guest) {
    setGuest(m_guest == guest ? nullptr : guest);
    showPicture();
    return m_guest != nullptr;
}

void Projector::setGuest(QDockWidget* guest) {
    if (m_guest) m_guest->widget()->setStyleSheet({});
    m_guest = guest;
    if (m_guest) setRoomFont(*m_guest->widget(), m_bench.appearance.theme(), m_window);
    emit crowdedChanged(m_guest && m_window.dockWidgetArea(m_guest) == Qt::BottomDockWidgetArea && isLow());
}

void Projector::begin() {
    m_desk = m_docks.desk();
    m_deskStates = m_window.windowState() & ~Qt::WindowFullScreen;
    m_pictureAtDesk = m_picture;
    for (QToolBar* bar : m_window.findChildren<QToolBar*>()) bar->hide();
    m_window.menuBar()->hide();
    m_window.statusBar()->hide();
    m_docks.place();  // wherever a picture was dragged to, the class finds it below the stage
    showPicture();
    m_window.showFullScreen();
    m_bench.appearance.setProjector(true);
    sizePicture();
    showNewestRecipe();
}

void Projector::end() {
    setGuest(nullptr);
    m_docks.showAlone(nullptr);
    m_window.menuBar()->show();
    m_window.statusBar()->show();
    m_bench.appearance.setProjector(false);
    m_window.setWindowState(m_deskStates);  // a maximized window is maximized again
    for (QToolBar* bar : m_window.findChildren<QToolBar*>()) bar->show();
    if (m_desk.textScale == m_docks.textScale()) m_desk.small = m_docks.isSmall();  // the window gets its old size a moment later
    m_docks.restore(m_desk);
    if (m_picture && m_picture != m_pictureAtDesk) m_docks.bringForward(m_picture);
    m_returns = true;
    QTimer::singleShot(0, this, &Projector::settleDesk);
}

void Projector::settleDesk() {
    if (m_bench.appearance.projector() || m_window.size() != m_desk.size || !std::exchange(m_returns, false)) return;
    m_docks.restoreWidths(m_desk);
}

/// By the whole script, not by the moment: a picture that came in mid-lesson would make the stage jump.
void Projector::onOpened() {
    const Script& script = m_bench.client.script();
    m_picture = nullptr;
    if (std::any_of(script.statements.begin(), script.statements.end(), recipeStartedBy)) m_picture = m_recipes;
    if (script.scenario.eureka.on) m_picture = m_cap;
    m_recipeCount = 0;
    if (m_bench.appearance.projector()) showPicture();
}

void Projector::onView() {
    const std::size_t count = m_bench.feed.view()->recipes.size();
    if (std::exchange(m_recipeCount, count) == count) return;
    const bool unforeseen = !m_picture;  // a person has started it
    if (unforeseen) m_picture = m_recipes;
    if (!m_bench.appearance.projector()) return;
    if (unforeseen) showPicture();
    showNewestRecipe();
}

void Projector::setAsking(bool asking) {
    if (std::exchange(m_asking, asking) != asking && m_bench.appearance.projector()) showPicture();
}

bool Projector::isLow() const {
    constexpr int kHeightForAll = 1000;
    return m_window.screen()->geometry().height() < kHeightForAll;
}

QDockWidget* Projector::shown() const {
    if (m_guest) return m_guest;
    return m_asking && m_picture == m_cap && isLow() ? nullptr : m_picture;
}

void Projector::showPicture() {
    m_docks.showAlone(shown());
    sizePicture();
}

void Projector::sizePicture() {
    QDockWidget* panel = shown();
    if (!panel || !m_bench.appearance.projector()) return;
    const bool below = m_window.dockWidgetArea(panel) == Qt::BottomDockWidgetArea;
    m_window.resizeDocks({panel}, {(below ? m_window.height() : m_window.width()) * kPicturePercent / 100}, below ? Qt::Vertical : Qt::Horizontal);
}

/// One that the script does not know is a person's, and newer than all that it knows.
void Projector::showNewestRecipe() {
    const std::vector<Statement>& lines = m_bench.client.script().statements;
    const auto startOf = [&](const RecipeView& recipe) {
        return std::find_if(lines.begin(), lines.end(), [&](const Statement& line) {
            const StartRecipe* start = recipeStartedBy(line);
            return start && start->options.path == recipe.path;
        });
    };
    const std::vector<RecipeView>& all = m_bench.feed.view()->recipes;
    const auto newest = std::max_element(all.begin(), all.end(), [&](const RecipeView& a, const RecipeView& b) { return startOf(a) < startOf(b); });
    if (newest != all.end()) emit recipeWanted(newest->path);
}

bool Projector::eventFilter(QObject* watched, QEvent* event) {
    // Full screen comes a moment after it was asked for.
    if (event->type() == QEvent::Resize) QTimer::singleShot(0, this, [this] { sizePicture(), settleDesk(); });
    return QObject::eventFilter(watched, event);
}

}  // namespace zab
