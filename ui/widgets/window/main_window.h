// SPDX-License-Identifier: GPL-3.0-or-later
// The window: puts the parts together and owns nothing of their work.
#pragma once

#include "engine/host/engine_thread.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/lens/lens.h"
#include "ui/widgets/shell/dock_layout.h"
#include "ui/widgets/shell/stage_room.h"
#include "ui/widgets/shell/workbench.h"

#include <QMainWindow>

#include <functional>

class QDockWidget;

namespace zab {

class Announcer;
class Appearance;
class BlankCover;
class ConsolePanel;
class DocumentActions;
class Documents;
class ElidedLabel;
class EventPanel;
class ExportAction;
class FaultActions;
class FaultBar;
class HuntDialog;
class InspectorPanel;
class Keyboard;
class LampStrip;
class MainMenu;
class MessageBar;
class NarrationStrip;
class PlotPanel;
class Projector;
class PropertyPanel;
class RecipePanel;
class ReferenceWindow;
class CapPanel;
class RunActions;
class RunBar;
class StageController;
class StageView;
class TeachingTools;
class TreePanel;
class TwinActions;
class TwinStages;
class WhatIf;
struct ViewState;

class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    explicit MainWindow(Appearance& appearance);
    ~MainWindow() override;

    Documents& documents() { return *m_documents; }
    DocumentActions& files() { return *m_files; }
    ExportAction& exports() { return *m_export; }
    StageView& stage() { return *m_stage; }
    RunActions& runActions() { return *m_run; }
    FaultActions& faultActions() { return *m_faults; }
    ConsolePanel& console() { return *m_console; }
    EventPanel& events() { return *m_events; }
    InspectorPanel& inspector() { return *m_inspector; }
    RecipePanel& recipes() { return *m_recipes; }
    PropertyPanel& properties() { return *m_properties; }
    LampStrip& lamps() { return *m_lamps; }
    NarrationStrip& narration() { return *m_narration; }
    MessageBar& messages() { return *m_messages; }
    TeachingTools& teaching() { return *m_teaching; }
    LabClient& client() { return m_client; }
    TraceFeed& feed() { return m_feed; }
    const Workbench& bench() const { return m_bench; }
    Lens& lens() { return m_lens; }

    /// Window size, text size and docks of the last time; the program asks for it, tests do not.
    void restoreLayout();
    void showFirstRecipe();
    void setProjector(bool on);
    /// Brings a panel to the front by the name of its dock without "Dock": "recipes". False if there is none.
    bool showPanel(const QString& name);
    /// From what is selected to the part in a recipe that it belongs to.
    void showPart();
    /// Shows the copied moment that is in this text. False, and Documents::failed() was emitted, if there is none.
    bool openMoment(const QString& text);
    ViewState viewState() const;

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    void makeCentre();
    void makeBars();
    void makeDocks();
    void nameDocks();
    void addOwnTools();
    void addTeachingTools();
    void addFileTools();
    void showViewState(const ViewState& view);
    void copyMoment();
    /// In the status line, and to a screen reader.
    void tell(const QString& sentence);
    void connectTwins();
    /// The panels go while the stage needs their room, and come back. The projector has its own way.
    void fitRoom();
    void connectParts();
    void connectMenu();
    void connectKeys();
    void retranslate();
    void showTitle();
    void onNotice(const Notice& notice);
    void showProblem(const QString& sentence);
    void toExpectedViolation();
    /// False while a person is asked what shall become of the document, or of a lesson in the making.
    bool mayQuit();
    void askAboutLesson();
    void openFile(const QString& path);
    void breakSeals();
    void openHunt();
    void showKeys();
    void showAbout();
    void openReference(const QString& section);
    void showText(const QString& title, const QString& html);

    Appearance& m_appearance;
    EngineThread m_engine;
    LabClient m_client;
    TraceFeed m_feed;
    Lens m_lens;
    Workbench m_bench;

    Documents* m_documents;
    RunActions* m_run;
    FaultActions* m_faults;
    TwinActions* m_twinActions;
    TwinStages* m_stages;
    StageView* m_stage;
    StageController* m_stageController;
    WhatIf* m_whatIf;
    NarrationStrip* m_narration;
    MessageBar* m_messages;
    RunBar* m_runBar;
    FaultBar* m_faultBar;
    TreePanel* m_tree;
    InspectorPanel* m_inspector;
    EventPanel* m_events;
    ConsolePanel* m_console;
    PlotPanel* m_plots;
    RecipePanel* m_recipes;
    CapPanel* m_cap;
    PropertyPanel* m_properties;
    LampStrip* m_lamps;
    HuntDialog* m_hunt = nullptr;   ///< made when it is first asked for
    ReferenceWindow* m_reference = nullptr;   ///< so is this
    MainMenu* m_menu;
    BlankCover* m_cover;
    Projector* m_projector;
    Announcer* m_announcer;
    TeachingTools* m_teaching = nullptr;
    DocumentActions* m_files = nullptr;
    ExportAction* m_export = nullptr;
    Keyboard* m_keyboard = nullptr;
    DockLayout m_docks{*this};
    StageRoom m_room{*this, m_docks};
    QDockWidget *m_treeDock, *m_inspectorDock, *m_eventDock, *m_consoleDock, *m_plotDock, *m_recipeDock, *m_capDock, *m_propertyDock;
    QDockWidget *m_timelineDock = nullptr, *m_futureDock = nullptr;
    ElidedLabel* m_problem;
    QString m_hint;   ///< the last one in the status line
    std::optional<std::string> m_wantedView;   ///< until what was opened has been played
    bool m_discardsDocument = false, m_discardsLesson = false;
    bool m_recipesSeen = false;  ///< the run has had a recipe
    QByteArray m_savedDocks;     ///< of the last time, until the window has the size of the last time
    QSize m_savedSize;
    bool m_layoutDone = false;   ///< docks have got their sizes: restored, or by default when first shown
};

}  // namespace zab
