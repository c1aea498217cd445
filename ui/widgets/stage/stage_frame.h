// SPDX-License-Identifier: GPL-3.0-or-later
// This frame holds a cluster view. In a comparison, it adds a header that names the branch, and its own caption.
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
    /// `isShown` means that `feed` belongs to the branch that receives the user's commands.
    StageFrame(const TraceFeed& feed, Actions& actions, bool isShown);

    StageView& stage() const { return *m_stage; }
    /// In a comparison, these two return the branch's header as one line, and its caption.
    QString heading() const;
    QString sentence() const;
    /// Returns the height that the lesson's longest caption needs in a frame of this width.
    int heightForWords(const Theme& theme, int width) const;
    /// `asked` means that one branch is at a question, whose answer the other branch must not give away.
    void refresh(const Theme& theme, int wordsHeight, bool asked);

private:
    QAction& onlyAction() const;
    bool isWide() const;
    void refreshButtons();
    QFont wordsFont(const Theme& theme) const;
    void showWords(const Theme& theme, int height);

    const TraceFeed& m_feed;
    Actions& m_actions;
    bool m_isShown;
    StageView* m_stage;
    QWidget* m_head;
    QLabel *m_letter, *m_name, *m_origin, *m_words;
    QString m_sentence;
    QToolButton *m_act, *m_only;
};

}  // namespace zab
