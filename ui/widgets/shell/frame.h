// SPDX-License-Identifier: GPL-3.0-or-later
// The frame around the view: top bar, action strip, drawers and the places of the caption bar and of Home.
#pragma once

#include "ui/widgets/shell/panel_tabs.h"
#include "ui/widgets/shell/window_state.h"

#include <QMainWindow>
#include <set>

class QBoxLayout;
class QLabel;
class QSplitter;
class QStackedWidget;

namespace zab {

class Actions;
class Appearance;
class FrameButton;
class MessageOverlay;
class Messages;
class ViewSwitcher;
class WindowMode;

/// The only class that applies a WindowLayout. It decides nothing on its own.
class Frame : public QWidget {
    Q_OBJECT
public:
    /// Becomes the central widget of `window`.
    Frame(QMainWindow& window, Appearance& appearance, WindowMode& mode, Actions& actions, Messages& messages);

    void addPanel(PanelSpec spec);
    const Panels& panels() const { return m_panels; }
    /// nullptr for an unknown id.
    const PanelSpec* panel(const std::string& id) const;
    void setHome(QWidget* home);
    void setGuide(QWidget* guide);
    void setPathEnd(QWidget* page);
    void setCaptionBar(QWidget* bar);
    /// Places the bar above the view. The bar controls its own visibility.
    void setGoalBar(QWidget* bar);
    /// Places the two forms of the presenter view: below the caption bar, and beside the view.
    void setPresenterView(QWidget* strip, QWidget* notes);
    void setTitle(const QString& title);
    /// Shows a position such as "3 of 10" after the title. An empty string removes it.
    void setPlace(const QString& place);
    /// Adds the buttons that actions have declared. Call once, after all features are installed.
    void addButtons();
    /// These actions have no button, but stay in the menus.
    void setUnneededButtons(std::set<std::string> ids) { m_unneeded = std::move(ids); }

    /// Holds the view and nothing else.
    QWidget& viewArea() const;
    /// These hold the open panel of each drawer, without tabs.
    QWidget& sidePanels() const;
    QWidget& bottomPanels() const;
    /// What the side drawer takes from the view; 0 if it is closed.
    int widthOfSideDrawer() const;
    /// What is left of the top bar while presenting. The caption bar gives it a place.
    QWidget& presentingControls() const { return *m_presentingControls; }
    MessageOverlay& overlay() const { return *m_overlay; }
    /// Focuses the view, so that the keys control the run again.
    void focusView();
    /// Follows the layout, the available panels and the buttons' conditions.
    void refresh();

private:
    struct Button {
        const ActionSpec* spec;
        FrameButton* widget;
    };
    QWidget* makeTopBar();
    QWidget* makePresentingControls();
    QWidget* makeViewCard();
    QWidget* makeBottomDrawer();
    PanelTabs* makeTabs(PanelSpec::Area area);
    QStackedWidget& stackOf(PanelSpec::Area area) const;
    void apply(const WindowLayout& layout);
    void applyFullScreen(bool isOn);
    void wrapStrip();
    void applyPanels(const WindowLayout& before);

    QMainWindow& m_window;
    Appearance& m_appearance;
    WindowMode& m_mode;
    Actions& m_actions;
    Panels m_panels;
    std::vector<Button> m_buttons;
    std::set<std::string> m_unneeded;
    std::vector<PanelTabs*> m_tabs;
    std::optional<WindowLayout> m_applied;
    Qt::WindowStates m_statesBeforePresenting;

    QStackedWidget *m_views, *m_sidePanels, *m_bottomPanels;
    QLabel *m_title = nullptr, *m_place = nullptr;
    QBoxLayout *m_waysOut = nullptr, *m_topButtons = nullptr, *m_stripButtons = nullptr, *m_column = nullptr;
    QBoxLayout* m_viewAndCaption = nullptr;
    QBoxLayout* m_firstStripButtons = nullptr;  ///< It is empty except on a phone.
    QWidget *m_runPage, *m_strip, *m_presenterSlot, *m_notesSlot;
    ViewSwitcher* m_viewSwitcher = nullptr;
    QWidget* m_captionBar = nullptr;
    QWidget *m_topBar = nullptr, *m_presentingControls = nullptr, *m_bottomDrawer = nullptr;
    QWidget *m_home = nullptr, *m_guide = nullptr, *m_pathEnd = nullptr;
    QWidget* m_viewControls = nullptr;  ///< the part of the presenting controls that the quiet window leaves out
    QSplitter *m_across, *m_down;
    MessageOverlay* m_overlay;
};

}  // namespace zab
