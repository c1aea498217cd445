// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/stage/view_chooser.h"

#include "ui/views/kit/canvas.h"
#include "ui/views/views.h"
#include "ui/widgets/shell/message_overlay.h"
#include "ui/widgets/shell/shell.h"
#include "ui/widgets/stage/stage_view.h"
#include "ui/widgets/stage/twin_stages.h"

namespace zab {
namespace {

bool isOffered(ViewKind kind, const Shell& shell) {
    return canShow(kind, shell.bench.feed.view()->source) && (kind != ViewKind::All || !shell.mode.layout().isSmall);
}

}  // namespace

ViewChooser::ViewChooser(Shell& shell, TwinStages& stages) : QObject(&shell), m_shell(shell), m_stages(stages) {
    for (const ViewKind kind : viewsInOrder()) {
        PanelSpec panel{.id = std::string(viewName(kind)),
                        .title = [kind] { return viewTitle(kind); },
                        .area = PanelSpec::Area::View,
                        .rank = 1,
                        .keys = viewKeys(kind),
                        .isAvailable = [&shell, kind] { return isOffered(kind, shell); },
                        .widget = &stages};
        if (kind == ViewKind::History) {
            panel.formOf = viewName(ViewKind::Sequence);
            panel.tip =
                QT_TRANSLATE_NOOP("Shell", "Draws the history of the calls, and says whether it is linearizable");
        }
        shell.addPanel(std::move(panel));
    }
    const auto isAuto = [&shell] { return shell.mode.state().chosenView.empty(); };
    const auto hasButton = [&shell] { return shell.progress().can.hasScript && shell.mode.layout().hasViewTabs; };
    shell.actions.add(
        {.id = "view.auto",
         .label = QT_TRANSLATE_NOOP("Shell", "Auto-switch"),
         .tip = QT_TRANSLATE_NOOP(
             "Shell",
             "Switches views automatically to match the lesson or your actions, until you choose a view yourself"),
         .keys = "Alt+Shift+A",
         .menu = unlisted("view", 1),
         .button = {ButtonPlace::Bar::Top, 0, {}, hasButton},
         .isChecked = isAuto},
        [&shell, isAuto] { shell.mode.set(&WindowState::chosenView, isAuto() ? shell.mode.layout().view : ""); });
    addSplitActions();
    stages.stage().installEventFilter(this);
    connect(&shell.bench.feed, &TraceFeed::batchArrived, this, &ViewChooser::followLesson);
    connect(&shell, &Shell::refreshed, this, &ViewChooser::showViews);
}

bool ViewChooser::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && !m_shell.mode.layout().hasClassWindow)
        m_stages.setLostWidth(m_shell.frame.widthOfSideDrawer());
    return QObject::eventFilter(watched, event);
}

void ViewChooser::addSplitActions() {
    m_shell.actions.addMenu({"view.split", QT_TRANSLATE_NOOP("Shell", "Split"), unlisted("view", 19)});
    const auto add = [this](std::size_t panes, Text label) {
        m_shell.actions.add({.id = "view.split." + std::to_string(panes),
                             .label = std::move(label),
                             .menu = {"view.split"},
                             .isEnabled = [this, panes] { return hasRoomFor(panes); },
                             .isChecked = [this, panes] { return m_stages.stage().kinds().size() == panes; }},
                            [this, panes] {
                                m_panes = panes;
                                showViews();
                            });
    };
    add(1, QT_TRANSLATE_NOOP("Shell", "One view"));
    add(2, QT_TRANSLATE_NOOP("Shell", "Two views"));
    add(4, QT_TRANSLATE_NOOP("Shell", "Four views"));
}

bool ViewChooser::hasRoomFor(std::size_t panes) const {
    const WindowState& state = m_shell.mode.state();
    const QSize window = state.hasClassWindow() ? state.classSize : state.size;
    const QSizeF pane = splitPane(0, panes, window - QSize(0, 200)).size();
    const QSizeF least = Canvas::kSmallestArea * Canvas::kSmallestPixels;
    return panes == 1 || (!m_shell.progress().comparison && pane.expandedTo(least) == pane);
}

// The user's choice holds until the lesson asks for another view, because its next caption is about that one.
void ViewChooser::followLesson() {
    const Progress& progress = m_shell.progress();
    const std::optional<ViewKind> wanted = progress.choosesView ? std::optional(progress.view) : std::nullopt;
    const std::optional<ViewKind> before = std::exchange(m_ofLesson, wanted);
    if (before && wanted && before != wanted) m_shell.mode.set(&WindowState::chosenView, {});
}

// A view that has a pane keeps it. Any other takes the first pane.
void ViewChooser::showViews() {
    constexpr std::array kCompanions{ViewKind::Overview, ViewKind::Writes, ViewKind::Tree, ViewKind::Logs};
    const std::optional<ViewKind> first = viewNamed(m_shell.mode.layout().view);
    if (!first) return;
    if (*first != ViewKind::Sequence)
        for (StageView* stage : m_stages.findChildren<StageView*>())
            stage->set(&StageOptions::isUnfolded, *first == ViewKind::History);
    std::vector<ViewKind> kinds = m_stages.stage().kinds();
    const std::size_t panes = hasRoomFor(m_panes) ? m_panes : 1;
    kinds.resize(std::min(kinds.size(), panes));
    if (std::ranges::count(kinds, *first) == 0) kinds.front() = *first;
    for (const ViewKind kind : kCompanions)
        if (std::ranges::count(kinds, kind) == 0) kinds.push_back(kind);
    kinds.resize(panes);
    if (kinds == m_stages.stage().kinds()) return;
    m_stages.setKinds(kinds);
    m_shell.actions.refresh();  // The Split menu marks the number of panes.
    m_shell.frame.overlay().chooseCorner();
}

}  // namespace zab
