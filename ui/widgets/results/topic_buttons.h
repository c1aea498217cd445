// SPDX-License-Identifier: GPL-3.0-or-later
// The small buttons beside a result's caption: one for each topic that has an answer, and Edit.
#pragma once

#include <QWidget>

#include <vector>

class QMenu;

namespace zab {

class CaptionBar;
class FrameButton;
class ResultChooser;
class Shell;

class TopicButtons : public QWidget {
    Q_OBJECT
public:
    TopicButtons(Shell& shell, ResultChooser& chooser, const CaptionBar& bar);

private:
    QAction* addButton(const QString& name);
    void refresh();
    void arrange();
    /// Returns the size that the buttons take.
    QSize placeInRows(const std::vector<FrameButton*>& buttons);

    Shell& m_shell;
    ResultChooser& m_chooser;
    const CaptionBar& m_bar;
    QMenu* m_menu;
    FrameButton* m_folded;                ///< Where the buttons would crowd the caption, this one opens them as a menu.
    std::vector<FrameButton*> m_buttons;  ///< The lecturer's own answer is first, so that it moves no other button.
    QAction *m_ownAnswer = nullptr, *m_edit = nullptr;
};

}  // namespace zab
