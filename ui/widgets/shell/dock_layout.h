// SPDX-License-Identifier: GPL-3.0-or-later
// Where the panels of the window stand when nobody has moved them: the trees of znodes and futures left, the inspector right, all others as tabs below the stage.
#pragma once

#include "ui/widgets/controls/dock_tabs.h"

#include <QMainWindow>

#include <vector>

class QDockWidget;

namespace zab {

class DockLayout {
public:
    explicit DockLayout(QMainWindow& window);

    /// `name`: of the dock, by which a layout is saved. In one place they stand in the order in which they are added.
    QDockWidget* add(const char* name, QWidget* panel, Qt::DockWidgetArea area);
    const std::vector<QDockWidget*>& all() const { return m_docks; }
    /// Everything to its place, and open.
    void place();
    /// The sizes of the panels that the window has room for. In a small one the panels fold away, for the stage is for the back row:
    /// the tree shares the place of the inspector, and those below come when they are asked for. The first of them stays in a window that is only narrow.
    void fit();
    /// Larger letters need wider panels, and make the window a small one sooner.
    void setTextScale(double scale);
    double textScale() const { return m_textScale; }
    /// The panels as a person had them, while something else needs their room.
    struct Desk {
        QByteArray state;
        bool small = false;
        double textScale = 1;
        QSize size{};                  ///< of the window
        QList<QDockWidget*> sides{};   ///< the panels that were seen left and right,
        QList<int> widths{};           ///< and how wide each was
    };
    Desk desk() const;
    /// What has been squeezed while the window changed does not grow again by itself.
    void restoreWidths(const Desk& desk);
    /// Where it has no room any more, the panels come as the window has room for them.
    void restore(const Desk& desk);
    /// A tab to the front. Opens it only if all are folded away: otherwise a person has closed it.
    void bringForward(QDockWidget* dock);
    /// That one without its title, and no other; null: none.
    void showAlone(const QDockWidget* dock);
    /// It is seen, not only its tab.
    static bool isInFront(const QDockWidget* dock);
    /// The window is too small for everything at once.
    bool isSmall() const;
    /// It is, and no panel that it folds away is open.
    bool isFolded() const;

private:
    std::vector<QDockWidget*> at(Qt::DockWidgetArea area) const;
    /// The size of a window that has as much room for letters of the normal size.
    QSize room() const { return m_window.size() / m_textScale; }
    bool foldsAway(const QDockWidget* dock) const;
    void fold();
    void onChange();
    void setGaps();

    QMainWindow& m_window;
    DockTabs m_tabs;
    std::vector<QDockWidget*> m_docks;
    std::vector<Qt::DockWidgetArea> m_areas;   ///< theirs, one by one
    double m_textScale = 1;
    bool m_folded = false;                     ///< when last looked at
};

}  // namespace zab
