// SPDX-License-Identifier: GPL-3.0-or-later
// Projector mode: the stage, the narration and the one picture that the run needs. The desk comes back as it was left.
#pragma once

#include "ui/widgets/shell/dock_layout.h"
#include "ui/widgets/shell/workbench.h"

#include <QByteArray>
#include <QObject>

#include <cstddef>
#include <string>

class QDockWidget;
class QMainWindow;

namespace zab {

class Projector : public QObject {
    Q_OBJECT

public:
    /// `recipes` and `cap` are the pictures that a run may need.
    Projector(const Workbench& bench, QMainWindow& window, DockLayout& docks, QDockWidget* recipes, QDockWidget* cap);

    void setOn(bool on);
    /// In projector mode: that panel comes in the place of the picture, or goes again. False if it has gone.
    bool toggle(QDockWidget* guest);
    /// Options stand below the stage. On a low screen the CAP bench then makes way.
    void setAsking(bool asking);
    /// The panel that the run is about; null: the stage tells all.
    QDockWidget* picture() const { return m_picture; }

signals:
    /// The class is to see this one: the projector has no list to choose from.
    void recipeWanted(const std::string& path);
    /// The lecturer has asked for a panel below the stage, and the screen is too low for options as well.
    void crowdedChanged(bool crowded);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void setGuest(QDockWidget* guest);
    void begin();
    void end();
    void onOpened();
    void onView();
    bool isLow() const;
    QDockWidget* shown() const;
    void showPicture();
    void sizePicture();
    void settleDesk();
    void showNewestRecipe();

    Workbench m_bench;
    QMainWindow& m_window;
    DockLayout& m_docks;
    QDockWidget *m_recipes, *m_cap;
    QDockWidget* m_picture = nullptr;        ///< what the run needs; null: the stage tells all
    QDockWidget* m_guest = nullptr;          ///< what the lecturer has asked for instead
    QDockWidget* m_pictureAtDesk = nullptr;  ///< the same when the desk was left
    std::size_t m_recipeCount = 0;
    bool m_asking = false;
    bool m_returns = false;  ///< to the desk, whose size the window does not have yet
    DockLayout::Desk m_desk;
    Qt::WindowStates m_deskStates;
};

}  // namespace zab
