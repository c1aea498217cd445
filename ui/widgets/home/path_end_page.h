// SPDX-License-Identifier: GPL-3.0-or-later
// The end of a path or of a round: what each stop has taught or what the round has changed, and the ways on.
#pragma once

#include <QScrollArea>

#include <functional>
#include <vector>

class QBoxLayout;
class QGridLayout;
class QLabel;

namespace zab {

class FrameButton;
class HomeCard;
class Shell;
class StudyPath;
struct Course;
struct Plan;

class PathEndPage : public QScrollArea {
    Q_OBJECT
public:
    explicit PathEndPage(Shell& shell);

private:
    struct Card {
        QString title, line;
        std::function<void()> open;
    };

    FrameButton* addWay(const char* name);
    void refresh();
    void listStops(const Plan& path);
    void listRound(const Course& round);
    void showWays();
    void arrange(int stops);

    Shell& m_shell;
    StudyPath& m_paths;
    QLabel* m_heading;
    QGridLayout* m_grid;
    QBoxLayout* m_ways;
    std::vector<Card> m_cards;
    std::vector<HomeCard*> m_takeaways;
    FrameButton *m_onward, *m_interview, *m_practice, *m_challenge, *m_real, *m_home, *m_again;
    QSize m_cells;  ///< The grid has this many columns, and this many cards.
};

}  // namespace zab
