// SPDX-License-Identifier: GPL-3.0-or-later
// What a feature installs itself into. Each feature folder has one function install…(Shell&).
#pragma once

#include "engine/core/base/check.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/models/lens/lens.h"
#include "ui/models/lens/view_state.h"
#include "ui/widgets/controls/appearance.h"
#include "ui/widgets/shell/actions.h"
#include "ui/widgets/shell/documents.h"
#include "ui/widgets/shell/frame.h"
#include "ui/widgets/shell/messages.h"
#include "ui/widgets/shell/window_mode.h"
#include "ui/widgets/shell/workbench.h"

namespace zab {

class Shell : public QObject {
    Q_OBJECT
public:
    Shell(const Workbench& workbench, QMainWindow& mainWindow);

    const Workbench bench;
    QMainWindow& window;
    WindowMode mode;
    Messages messages;
    Actions actions;
    Documents documents;
    Frame& frame;
    /// The run is at a step before its picture gets there. Whatever tells of the step waits for the refresh after that.
    struct Picture {
        std::function<bool()> isBehind = [] { return false; };
        std::function<bool()> isAnimated = [] { return false; };
        std::function<void()> settle = [] {};
    } picture;

    /// Call once, after all features are installed.
    void finish();
    /// Deletes all features: the shell's children and the window's widgets.
    void uninstall();

    const Progress& progress() const { return bench.feed.progress(); }
    /// The shown run belongs to a sandbox, and so to no lesson or challenge.
    bool isSandbox() const { return progress().start != RunPlace() && !progress().attempt; }
    /// Another run has been asked for, so progress() still describes the last one.
    bool isOpening() const { return m_isOpening; }

    /// The views show a real ensemble, from its logs or live.
    [[nodiscard]] bool showsReal() const { return bench.feed.view()->isReal(); }
    /// The actions, menus and panels that `add` adds are off while a real ensemble is shown.
    void addForSimulator(const std::function<void()>& add);

    /// Also adds the action "show.ID" to the View menu, with the panel's keys.
    void addPanel(PanelSpec spec);
    /// A view or a panel of a drawer. False for an unknown id.
    bool show(const std::string& id);
    /// Works like show(), but also overrides the stored view of the document that is being opened.
    void showInstead(const std::string& id);
    /// Closes the drawer that shows this panel.
    void hide(const std::string& id);
    bool isShown(const std::string& id) const;

    /// The one object of this class that an earlier feature has installed: a child of the shell, or a widget.
    template <class Part>
    Part& part() const {
        auto* found = findChild<Part*>();
        if (!found) found = window.findChild<Part*>();
        ZAB_CHECK(found != nullptr);
        return *found;
    }

    /// What a feature adds to the ViewState of documents and share codes, and how it shows that again.
    void addViewState(std::function<void(ViewState&)> save, std::function<void(const ViewState&)> restore);
    ViewState viewState() const;

    /// `mayQuit` returns true, or asks the user and calls its argument if the user agrees.
    using QuitGuard = std::function<bool(const std::function<void()>& agreed)>;
    void addQuitGuard(QuitGuard mayQuit);
    bool mayQuit();

    /// Updates the state, the actions and the frame. Called after each batch and each change of selection or mode.
    void refresh();

signals:
    /// A feature that derives something from the state needs no other signal.
    void refreshed();
    /// The user has gone to this panel by key, so it should get the focus.
    void panelEntered(QWidget* panel);
    /// The program restores and saves settings; tests do not.
    void restoringSettings();
    void savingSettings();

private:
    void connectRun();
    void connectDocuments();
    void followRun();
    void onNotice(const Notice& notice);
    void showViewState(const ViewState& view);

    std::vector<std::pair<std::function<void(ViewState&)>, std::function<void(const ViewState&)>>> m_viewStates;
    std::vector<QuitGuard> m_quitGuards;
    std::size_t m_agreedGuards = 0;           ///< while the window closes again after a guard's question
    std::optional<std::string> m_wantedView;  ///< until the opened document has been played
    std::vector<std::string> m_shownInstead;
    QString m_openedName;
    bool m_isOpening = false, m_isReady = false;
};

}  // namespace zab
