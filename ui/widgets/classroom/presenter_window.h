// SPDX-License-Identifier: GPL-3.0-or-later
// The lecturer's own screen: what the class sees, and all that it must not see yet. Unfolded it is no part of the
// class's window, not even its child.
#pragma once

#include "ui/widgets/shell/workbench.h"

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

class QGridLayout;
class QLabel;
class QToolButton;

namespace zab {

class Card;
class ClassCopy;
class PlanMenus;
class Poll;
class PresenterVotes;
class Actions;

class PresenterWindow : public QWidget {
    Q_OBJECT

public:
    /// It has all the keys of `classWindow`.
    PresenterWindow(const Workbench& bench, QWidget& classWindow, Actions& actions, Poll& poll, PlanMenus& plans);

    /// Folded, the window is a strip without the preview and the votes. The class may see that screen too, so the strip
    /// shows the right answer only while its button or the I key is held down.
    void setFolded(bool folded);
    bool isFolded() const { return m_folded; }
    void setPhones(int phones);

signals:
    void closed();
    /// For a screen reader.
    void said(const QString& words);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    /// A card with a heading and a text.
    struct Part {
        Card* card;
        QLabel *heading, *text;
    };
    static Part makePart(const char* name);
    QWidget* makeHead();
    QWidget* makeButtons(Actions& actions);
    void refresh();
    void showAnswer();
    void showClocks();
    void fitLetters();

    Workbench m_bench;
    Poll& m_poll;
    PlanMenus& m_plans;
    const QAction& m_nextLesson;
    QGridLayout* m_grid;
    ClassCopy* m_copy;
    PresenterVotes* m_votes;
    Part m_notes, m_answer, m_next;
    QLabel *m_title = nullptr, *m_questionClock = nullptr;
    QToolButton *m_clock = nullptr, *m_peek = nullptr;
    QToolButton *m_reset = nullptr, *m_back = nullptr, *m_on = nullptr, *m_blank = nullptr;
    QTimer m_letGo;
    QWidget *m_head, *m_buttons, *m_column;
    QElapsedTimer m_sinceQuestion;
    quint64 m_round = 0;
    int m_phones = 0;
    bool m_folded = false;
};

}  // namespace zab
