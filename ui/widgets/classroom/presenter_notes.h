// SPDX-License-Identifier: GPL-3.0-or-later
// The presenter view beside the picture, on a screen that the class does not see.
#pragma once

#include <QScrollArea>
#include <QTimer>

class QLabel;
class QToolButton;

namespace zab {

class Card;
class Poll;
class PresenterVotes;
class PresenterWords;
class Shell;

class PresenterNotes : public QScrollArea {
    Q_OBJECT

public:
    PresenterNotes(Shell& shell, const PresenterWords& words);

private:
    /// A box is hidden while it has no text.
    struct Box {
        Card* card;
        QLabel *heading, *text;
        void show(const QString& title, const QString& words) const;
    };
    static Box makeBox(const char* name);
    void refresh();
    void showClocks();

    Shell& m_shell;
    const PresenterWords& m_words;
    const Poll& m_poll;
    QToolButton* m_clock;
    QLabel* m_place;
    Box m_answer, m_notes, m_next;
    PresenterVotes* m_votes;
    QTimer m_tick;
};

}  // namespace zab
