// SPDX-License-Identifier: GPL-3.0-or-later
// The options of a question, in one row of the caption bar. Nothing in it knows more than the class may see.
#pragma once

#include <QWidget>

#include <tuple>
#include <vector>

namespace zab {

class FrameButton;
class HandCount;
class OptionTile;
class Poll;
class QuestionActions;
class Shell;
class StudyMode;

class OptionRow : public QWidget {
    Q_OBJECT
public:
    OptionRow(Shell& shell, Poll& poll, QuestionActions& actions, StudyMode& study);

    /// A tile without an option has no text.
    const std::vector<OptionTile*>& tiles() const { return m_tiles; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void arrange();
    void showTile(std::size_t option);
    void fitTexts();
    int phoneVotes() const;
    void announce();

    Shell& m_shell;
    Poll& m_poll;
    QuestionActions& m_actions;
    StudyMode& m_study;
    std::vector<OptionTile*> m_tiles;
    HandCount* m_count = nullptr;
    FrameButton* m_help;
    QString m_announced;
    std::tuple<bool, int, int> m_arrangement{false, 0,
                                             0};  ///< whether the tiles are stacked, their columns and their number
};

}  // namespace zab
