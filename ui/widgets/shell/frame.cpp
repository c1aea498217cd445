// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/frame.h"

#include "engine/core/base/find.h"
#include "engine/core/platform/browser.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/controls/elided_label.h"
#include "ui/widgets/controls/frame_button.h"
#include "ui/widgets/controls/room_font.h"
#include "ui/widgets/controls/row_folding.h"
#include "ui/widgets/controls/wayland.h"
#include "ui/widgets/shell/actions.h"
#include "ui/widgets/shell/message_overlay.h"
#include "ui/widgets/shell/view_switcher.h"
#include "ui/widgets/shell/window_mode.h"

#include <QBoxLayout>
#include <QMenuBar>
#include <QSplitter>
#include <QStackedWidget>

#include <algorithm>

namespace zab {
namespace {

constexpr int kFrameGap = 8, kLeastTitleWidth = 70, kWidthOfPhonePanel = 330;
// In a smaller window, the buttons would cover the caption. A page has to take whatever a phone's keyboard leaves.
constexpr QSize kSmallestWindow = platform::kIsBrowser ? QSize(300, 240) : QSize(320, 330);

/// F6 stops at each part.
template <class Widget>
Widget* framePart(const char* name) {
    auto* part = new Widget;
    part->setObjectName(QLatin1String(name));
    part->setProperty("keyboardPart", true);
    return part;
}

/// No panel may force the window to grow.
QStackedWidget* panelStack(const char* name) {
    auto* stack = framePart<QStackedWidget>(name);
    stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    stack->setMinimumSize(120, 60);
    return stack;
}

QSplitter* frameSplitter(Qt::Orientation orientation) {
    auto* splitter = new QSplitter(orientation);
    splitter->setHandleWidth(kFrameGap);
    splitter->setChildrenCollapsible(false);
    return splitter;
}

QHBoxLayout* frameRow(QWidget* bar) {
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins({});
    row->setSpacing(kFrameGap);
    return row;
}

}  // namespace

Frame::Frame(QMainWindow& window, Appearance& appearance, WindowMode& mode, Actions& actions, Messages& messages)
    : m_window(window),
      m_appearance(appearance),
      m_mode(mode),
      m_actions(actions),
      m_views(panelStack("viewArea")),
      m_sidePanels(panelStack("sideDrawer")),
      m_bottomPanels(panelStack("bottomPanels")),
      m_runPage(new QWidget),
      m_strip(framePart<QWidget>("actionStrip")),
      m_presenterSlot(framePart<QWidget>("presenterStrip")),
      m_notesSlot(framePart<QWidget>("presenterNotes")),
      m_across(frameSplitter(Qt::Horizontal)),
      m_down(frameSplitter(Qt::Vertical)),
      m_overlay(new MessageOverlay(messages, *this)) {
    setObjectName(QStringLiteral("frame"));
    // Whatever the frame holds, it cannot make the window larger than a phone's screen.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    window.setMinimumSize(kSmallestWindow);
    window.setCentralWidget(this);
    frameRow(this)->addWidget(m_runPage);
    m_column = new QVBoxLayout(m_runPage);
    m_column->addWidget(m_topBar = makeTopBar());
    // The strip spans the drawer too, so that no button moves to where the drawer's close button was.
    m_strip->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* stripRows = new QVBoxLayout(m_strip);
    stripRows->setContentsMargins({});
    stripRows->setSpacing(kFrameGap - 2);
    stripRows->addLayout(m_firstStripButtons = new QHBoxLayout);
    stripRows->addLayout(m_stripButtons = new QHBoxLayout);
    m_column->addWidget(m_strip);
    QHBoxLayout* middle = frameRow(nullptr);
    middle->addWidget(m_across, 1);
    middle->addWidget(m_notesSlot);
    frameRow(m_notesSlot);
    m_viewAndCaption = new QVBoxLayout;
    m_viewAndCaption->addLayout(middle, 1);
    m_column->addLayout(m_viewAndCaption, 1);
    m_column->addWidget(m_presenterSlot);
    frameRow(m_presenterSlot);
    m_down->addWidget(makeViewCard());
    m_down->addWidget(m_bottomDrawer = makeBottomDrawer());
    m_across->addWidget(m_down);
    m_across->addWidget(m_sidePanels);
    for (QSplitter* splitter : {m_across, m_down}) splitter->setStretchFactor(0, 1);
    m_presentingControls = makePresentingControls();
}

PanelTabs* Frame::makeTabs(PanelSpec::Area area) {
    PanelTabs* tabs = m_tabs.emplace_back(new PanelTabs(m_panels, area));
    const auto field = area == PanelSpec::Area::View ? &WindowState::chosenView : &WindowState::bottomDrawer;
    connect(tabs, &PanelTabs::chosen, this, [this, field](const std::string& id) { m_mode.set(field, id); });
    return tabs;
}

// Buttons that come and go take their room from the title, so the view switcher keeps its place.
QWidget* Frame::makeTopBar() {
    auto* bar = framePart<QWidget>("topBar");
    bar->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_title = new ElidedLabel;
    m_title->setObjectName(QStringLiteral("title"));
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_title->setMinimumWidth(kLeastTitleWidth);
    m_topButtons = frameRow(bar);
    m_topButtons->addWidget(new FrameButton(m_actions.action("home")));
    m_topButtons->addWidget(m_title, 1);
    m_topButtons->addWidget(m_place = new QLabel);
    m_place->setObjectName(QStringLiteral("soft"));
    m_place->hide();
    m_topButtons->addLayout(m_waysOut = frameRow(nullptr));
    m_topButtons->addWidget(m_viewSwitcher =
                                new ViewSwitcher(makeTabs(PanelSpec::Area::View), m_actions.action("view.auto")));
    return bar;
}

QWidget* Frame::makePresentingControls() {
    auto* bar = new QWidget(this);
    bar->setObjectName(QStringLiteral("presentingControls"));
    QHBoxLayout* row = frameRow(bar);
    row->setSpacing(kFrameGap / 2);
    row->addWidget(m_viewControls = new QWidget);
    QHBoxLayout* views = frameRow(m_viewControls);
    views->setSpacing(row->spacing());
    views->addWidget(new ViewSwitcher(makeTabs(PanelSpec::Area::View), m_actions.action("view.auto")));
    views->addWidget(new FrameButton(m_actions.action("view.auto")));
    auto* split = new FrameButton(*m_actions.menu("view.split").menuAction());
    split->setObjectName(QStringLiteral("view.split"));
    split->setPopupMode(QToolButton::InstantPopup);
    views->addWidget(split);
    row->addWidget(new FrameButton(m_actions.action("present")));
    return bar;
}

QWidget* Frame::makeViewCard() {
    auto* card = new QFrame;
    card->setObjectName(QStringLiteral("surface"));
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(1, 1, 1, 1);
    column->setSpacing(0);
    column->addWidget(m_views, 1);
    return card;
}

QWidget* Frame::makeBottomDrawer() {
    auto* drawer = framePart<QFrame>("surface");
    m_bottomPanels->setProperty("keyboardPart", {});
    auto* head = new QHBoxLayout;
    head->setContentsMargins(kFrameGap, 0, 0, 0);
    head->addWidget(makeTabs(PanelSpec::Area::Bottom), 1);
    FrameButton* close = FrameButton::closer();
    head->addWidget(close);
    connect(close, &QToolButton::clicked, this, [this] { m_mode.set(&WindowState::bottomDrawer, {}); });
    auto* column = new QVBoxLayout(drawer);
    column->setContentsMargins(2, 2, 2, 2);
    column->setSpacing(0);
    column->addLayout(head);
    column->addWidget(m_bottomPanels, 1);
    return drawer;
}

QStackedWidget& Frame::stackOf(PanelSpec::Area area) const {
    if (area == PanelSpec::Area::View) return *m_views;
    return area == PanelSpec::Area::Side ? *m_sidePanels : *m_bottomPanels;
}

QWidget& Frame::viewArea() const { return *m_views; }

QWidget& Frame::sidePanels() const { return *m_sidePanels; }

QWidget& Frame::bottomPanels() const { return *m_bottomPanels; }

int Frame::widthOfSideDrawer() const { return m_across->width() - m_down->width(); }

void Frame::addPanel(PanelSpec spec) {
    if (stackOf(spec.area).indexOf(spec.widget) < 0) stackOf(spec.area).addWidget(spec.widget);
    m_panels.push_back(std::move(spec));
}

const PanelSpec* Frame::panel(const std::string& id) const { return findBy(m_panels, id, &PanelSpec::id); }

void Frame::setHome(QWidget* home) { layout()->addWidget(m_home = home); }

void Frame::setGuide(QWidget* guide) { layout()->addWidget(m_guide = guide); }

void Frame::setPathEnd(QWidget* page) { layout()->addWidget(m_pathEnd = page); }

void Frame::setCaptionBar(QWidget* bar) {
    bar->setProperty("keyboardPart", true);
    m_viewAndCaption->addWidget(m_captionBar = bar);
}

void Frame::setGoalBar(QWidget* bar) {
    bar->setProperty("keyboardPart", true);
    m_column->insertWidget(m_column->indexOf(m_strip), bar);
}

void Frame::setPresenterView(QWidget* strip, QWidget* notes) {
    m_presenterSlot->layout()->addWidget(strip);
    m_notesSlot->layout()->addWidget(notes);
}

void Frame::setTitle(const QString& title) { m_title->setText(title); }

void Frame::setPlace(const QString& place) {
    m_place->setText(place);
    m_place->setVisible(!place.isEmpty());
}

void Frame::addButtons() {
    for (const ActionSpec& spec : m_actions.specs())
        if (spec.button.bar != ButtonPlace::Bar::None) m_buttons.push_back({&spec, nullptr});
    std::ranges::stable_sort(m_buttons, {}, [](const Button& button) { return button.spec->button.rank; });
    m_stripButtons->addStretch();
    int beforeStretch = 0;
    for (Button& button : m_buttons) {
        const ButtonPlace& place = button.spec->button;
        button.widget = (new FrameButton(m_actions.action(button.spec->id)))->withLook(place.look);
        if (!place.menu.empty()) button.widget->setMenu(&m_actions.menu(place.menu));
        if (place.bar == ButtonPlace::Bar::Top) (place.leadsAway ? m_waysOut : m_topButtons)->addWidget(button.widget);
        else m_stripButtons->insertWidget(place.rank < ButtonPlace::kFarEnd ? beforeStretch++ : -1, button.widget);
    }
    for (const ActionSpec& spec : m_actions.specs()) {
        // The presenting controls have their own button that ends the presentation.
        if (!(spec.button.leadsAway || spec.button.isEssential) || spec.id.starts_with("present")) continue;
        m_buttons.push_back({&spec, new FrameButton(m_actions.action(spec.id))});
        static_cast<QBoxLayout*>(m_presentingControls->layout())->insertWidget(0, m_buttons.back().widget);
    }
}

// Where one row is too short for all the labels, as on a phone, the requests get a row of their own.
void Frame::wrapStrip() {
    constexpr int kButtonsOfFirstRow = 4;
    const WindowLayout& layout = m_mode.layout();
    int needed = 0;
    for (const auto& [spec, widget] : m_buttons)
        if (layout.isSmall && widget->parent() == m_strip && !widget->isHidden())
            needed += widget->minimumSizeHint().width() + kFrameGap;
    const bool hasTwoRows = needed > m_mode.state().size.width();
    const int rowHeight = (layout.isSmall ? layout.stripTextPixels : layout.controlTextPixels) * 17 / 7;
    m_strip->setFixedHeight(hasTwoRows ? 2 * rowHeight + kFrameGap - 2 : rowHeight);
    while (hasTwoRows && m_firstStripButtons->count() < kButtonsOfFirstRow && m_stripButtons->count() > 0)
        m_firstStripButtons->addItem(m_stripButtons->takeAt(0));
    while (!hasTwoRows && m_firstStripButtons->count() > 0)
        m_stripButtons->insertItem(0, m_firstStripButtons->takeAt(m_firstStripButtons->count() - 1));
}

void Frame::focusView() {
    QWidget* shown = m_mode.layout().home ? m_home : m_views->currentWidget();
    if (!m_mode.layout().hasRun) shown = m_sidePanels->currentWidget();
    if (m_mode.layout().guide) shown = m_guide;
    if (m_mode.layout().pathEnd) shown = m_pathEnd;
    if (shown) shown->setFocus();
}

void Frame::refresh() {
    if (m_applied != m_mode.layout()) apply(m_mode.layout());
    const WindowLayout& layout = m_mode.layout();
    for (PanelTabs* tabs : m_tabs)
        tabs->refresh(m_bottomDrawer->isAncestorOf(tabs) ? layout.bottomDrawer : layout.view);
    for (const auto& [spec, widget] : m_buttons) {
        const ButtonPlace& place = spec->button;
        const bool hasRoom =
            (!layout.isSmall || spec->id != "present" || layout.fullScreen) && (layout.hasRun || place.leadsAway);
        const bool isWanted =
            (!layout.isQuiet || place.isEssential || place.leadsAway) && !m_unneeded.contains(spec->id);
        const bool isFixed =
            layout.hasWideStrip && place.bar == ButtonPlace::Bar::Strip && place.rank <= ButtonPlace::kLastFixed;
        widget->setSizePolicy(isFixed ? QSizePolicy::Fixed : QSizePolicy::Maximum, QSizePolicy::Fixed);
        widget->setVisible(hasRoom && isWanted && !m_actions.isOff(*spec) && (!place.isShown || place.isShown()));
        // On a phone, the title gets the padding of the buttons beside it.
        if (widget->parent() == m_topBar)
            widget->setMaximumWidth(layout.isPhone ? widget->minimumSizeHint().width() : QWIDGETSIZE_MAX);
    }
    wrapStrip();
}

void Frame::apply(const WindowLayout& layout) {
    const std::optional<WindowLayout> before = std::exchange(m_applied, layout);
    const QWidget* focus = m_window.focusWidget();
    if (m_home) m_home->setVisible(layout.home && !layout.guide && !layout.pathEnd);
    if (m_pathEnd) m_pathEnd->setVisible(layout.pathEnd);
    if (m_guide) m_guide->setVisible(layout.guide);
    m_runPage->setVisible(!layout.home);
    m_window.menuBar()->setVisible(layout.menuBar);
    m_topBar->setVisible(layout.topBar);
    m_presentingControls->setVisible(layout.fullScreen);
    const int gap = layout.isSmall ? kFrameGap / 2 : kFrameGap, side = layout.isPhone ? 0 : gap;
    m_column->setContentsMargins(side, gap * 3 / 4, side, gap);
    m_column->setSpacing(gap * 3 / 4);
    for (QWidget* bar : {m_topBar, m_strip}) bar->layout()->setContentsMargins(gap - side, 0, gap - side, 0);
    m_topButtons->setSpacing(gap);
    m_viewAndCaption->setDirection(layout.isSideways ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_title->setMinimumWidth(layout.isPhone ? 0 : kLeastTitleWidth);
    m_across->setOrientation(layout.isUpright ? Qt::Vertical : Qt::Horizontal);
    m_strip->setVisible(layout.actionStrip);
    if (m_captionBar) m_captionBar->setVisible(layout.hasRun);
    m_down->setVisible(layout.hasRun && (layout.hasPicture || layout.sideDrawer.empty()));
    m_views->parentWidget()->setVisible(layout.hasPicture);
    m_viewSwitcher->setVisible(layout.hasRun && !layout.isQuiet);
    m_viewSwitcher->setFolded(!layout.hasViewTabs);
    m_viewControls->setVisible(!layout.isQuiet);
    m_presenterSlot->setVisible(layout.presenterStrip);
    m_notesSlot->setVisible(layout.presenterNotes);
    setTextPixels(*m_topBar, layout.textPixels);
    setTextPixels(*m_strip, layout.stripTextPixels);
    for (QWidget* drawer : {m_sidePanels, m_bottomPanels})
        setTextPixels(*drawer, layout.isPresenting() ? layout.panelTextPixels : 0);
    setTextPixels(*m_bottomDrawer, layout.fullScreen ? layout.textPixels : 0);
    applyPanels(before.value_or(WindowLayout()));
    QWidget* anchor = m_views;
    if (!layout.hasPicture) anchor = layout.sideDrawer.empty() ? m_bottomPanels : m_sidePanels;
    m_overlay->setAnchor(layout.home ? *this : *anchor, layout);
    if (!focus || !focus->isVisibleTo(&m_window)) focusView();
    // Presenting is applied last, because a new theme and a new window size change the state again.
    if (!before || before->fullScreen != layout.fullScreen) applyFullScreen(layout.fullScreen);
    if (!before || before->isPresenting() != m_mode.layout().isPresenting())
        m_appearance.setProjector(m_mode.layout().isPresenting());
}

void Frame::applyPanels(const WindowLayout& before) {
    const WindowLayout& layout = m_mode.layout();
    for (const std::string& id : {layout.view, layout.sideDrawer, layout.bottomDrawer})
        if (const PanelSpec* shown = panel(id)) stackOf(shown->area).setCurrentWidget(shown->widget);
    if (layout.isSmall || before.isSmall)
        stackWideRows(*m_bottomPanels, layout.isSmall ? kWidthOfPhonePanel : QWIDGETSIZE_MAX);
    m_sidePanels->setVisible(!layout.sideDrawer.empty());
    m_bottomDrawer->setVisible(!layout.bottomDrawer.empty());
    // A panel is no wider than its room in the class window, which would otherwise have to shrink the text.
    const int widest = layout.hasClassWindow ? layout.classRoom.width() : QWIDGETSIZE_MAX;
    const bool sharesRoom = layout.hasClassWindow && !layout.sideDrawer.empty();
    m_bottomPanels->setMaximumWidth(sharesRoom ? widest - layout.sideWidth : widest);
    m_sidePanels->setMaximumWidth(widest);
    if (m_pathEnd) m_pathEnd->setMaximumWidth(widest);
    // A drawer keeps the size that the user drags it to for as long as it is open.
    if (before.sideDrawer.empty() || before.sideWidth != layout.sideWidth) m_across->setSizes({1, layout.sideWidth});
    if (before.bottomDrawer.empty() || before.bottomHeight != layout.bottomHeight)
        m_down->setSizes({1, layout.bottomHeight});
}

void Frame::applyFullScreen(bool isOn) {
    if (isOn) {
        m_statesBeforePresenting = m_window.windowState() & ~Qt::WindowFullScreen;
        m_window.showFullScreen();
    } else if (m_window.isFullScreen()) {
        leaveFullScreen(m_window, m_statesBeforePresenting);
    }
}

}  // namespace zab
