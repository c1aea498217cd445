// SPDX-License-Identifier: GPL-3.0-or-later
// The menu bar and the actions that belong to the window itself.
#pragma once

#include "ui/widgets/shell/documents.h"
#include "ui/widgets/shell/workbench.h"

#include <QAction>
#include <QActionGroup>
#include <QObject>

#include <vector>

class QDockWidget;
class QMainWindow;
class QMenu;

namespace zab {

class DocumentActions;
class FaultActions;
class LessonMenu;
class OwnTools;
class RunActions;
class WhatIf;

class MainMenu : public QObject {
    Q_OBJECT

public:
    MainMenu(const Workbench& bench, QMainWindow& window, Documents& documents, RunActions& run, FaultActions& faults, WhatIf& whatIf);

    QAction *copyMoment, *pasteMoment, *quit, *projector, *blank, *toRecipe, *resetLayout, *resetStage, *pings, *keys, *legend, *reference, *about;
    QAction *breakSeals, *hunt, *startRecipe, *nextPart, *previousPart, *largerText, *smallerText, *normalText;
    QAction* atViolation;   ///< ticked: an exhibit opens where its property falls
    QActionGroup *themes, *languages;

    /// Lists a panel in the View menu, to be shown and hidden. Returns the action that asks to go there.
    QAction* addPanel(QDockWidget& dock, const QKeySequence& key);
    void addOwnTools(const OwnTools& own);
    void addFileTools(const DocumentActions& files, QAction* exports, QMenu* marks);
    /// Behind the lessons.
    void addMenu(QMenu* menu);
    LessonMenu& lessons() const { return *m_lessonMenu; }
    void retranslate();
    /// Ticks what is so: theme, language, projector.
    void showState();

signals:
    void fileWanted(const QString& path);
    void exhibitWanted(const QString& path);

private:
    void makeActions();
    void makeTextSizes();
    void makeMenus();
    void fillRecent();
    void fillScenarios();
    static QString defectOf(const QString& path);
    void fillExhibits(QMenu& menu, const std::vector<Documents::Lesson>& exhibits);

    Workbench m_bench;
    QMainWindow& m_window;
    Documents& m_documents;
    RunActions& m_run;
    FaultActions& m_faults;
    WhatIf& m_whatIf;
    QMenu *m_fileMenu, *m_recentMenu, *m_runMenu, *m_stepMenu, *m_faultMenu, *m_scenarioMenu, *m_ruleMenu, *m_museumMenu, *m_viewMenu, *m_themeMenu, *m_languageMenu, *m_helpMenu;
    QMenu *m_goMenu, *m_panelMenu, *m_textMenu;
    LessonMenu* m_lessonMenu;
    std::vector<QMenu*> m_topicMenus;
};

}  // namespace zab
