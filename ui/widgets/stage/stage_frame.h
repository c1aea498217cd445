// SPDX-License-Identifier: GPL-3.0-or-later
// A stage in its frame. Beside another one it has a head that says whose future it shows, and a sentence of its own.
#pragma once

#include "ui/widgets/controls/card.h"

class QLabel;
class QToolButton;

namespace zab {

class StageView;
class Theme;
class TraceFeed;
class Actions;

class StageFrame : public Card {
    Q_OBJECT

public:
    /// `isShown`: `feed` is that of the future which takes the commands.
    StageFrame(const TraceFeed& feed, Actions& actions, bool isShown);

    StageView& stage() const { return *m_stage; }
    QString sentence() const;
    /// In which the longest text of its lesson can be read, if the frame has that width.
    int heightForWords(const Theme& theme, int width) const;
    /// `asked`: either future is at a question, whose answer the other one must not give away.
    void refresh(const Theme& theme, int wordsHeight, bool asked);

private:
    QAction& onlyAction() const;
    QFont wordsFont(const Theme& theme) const;
    void showWords(const Theme& theme, int height);

    const TraceFeed& m_feed;
    Actions& m_actions;
    bool m_isShown;
    StageView* m_stage;
    QWidget* m_head;
    QLabel *m_letter, *m_name, *m_origin, *m_words;
    QToolButton *m_act, *m_only;
};

}  // namespace zab
