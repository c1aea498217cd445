// SPDX-License-Identifier: GPL-3.0-or-later
// The end of a path: what each stop has taught, and the ways on.
#pragma once

#include <QScrollArea>

#include <vector>

class QBoxLayout;
class QGridLayout;
class QLabel;

namespace zab {

class FrameButton;
class HomeCard;
class Shell;
class StudyPath;

class PathEndPage : public QScrollArea {
    Q_OBJECT
public:
    explicit PathEndPage(Shell& shell);

private:
    FrameButton* addWay(const char* name);
    void addTakeaways();
    void refresh();
    void showWays(std::size_t missed);
    void arrange(int stops);

    Shell& m_shell;
    StudyPath& m_paths;
    QLabel* m_heading;
    QGridLayout* m_grid;
    QBoxLayout* m_ways;
    std::vector<HomeCard*> m_takeaways;
    FrameButton *m_onward, *m_retry, *m_challenge, *m_real, *m_home, *m_again;
    QSize m_cells;  ///< The grid has this many columns and rows.
};

}  // namespace zab
