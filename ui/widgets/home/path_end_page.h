// SPDX-License-Identifier: GPL-3.0-or-later
// The end of the first hour: what each stop has taught, and the ways on.
#pragma once

#include <QScrollArea>

#include <vector>

class QBoxLayout;
class QGridLayout;
class QLabel;

namespace zab {

class FrameButton;
class Shell;

class PathEndPage : public QScrollArea {
    Q_OBJECT
public:
    explicit PathEndPage(Shell& shell);

private:
    struct Takeaway {
        QWidget* card;
        QLabel *title, *idea;
    };
    void addTakeaways();
    void refresh();
    void arrange();

    Shell& m_shell;
    QLabel* m_heading;
    QGridLayout* m_grid;
    QBoxLayout* m_ways;
    std::vector<Takeaway> m_takeaways;
    FrameButton *m_challenge, *m_lessons, *m_again;
    int m_columns = 0;
};

}  // namespace zab
