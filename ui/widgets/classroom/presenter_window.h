// SPDX-License-Identifier: GPL-3.0-or-later
// The presenter view shows what the class sees, and what the class must not see yet. When unfolded, it is a separate
// window with no parent.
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
    /// The shortcuts of `classWindow` also work in the presenter view.
    PresenterWindow(const Workbench& bench, QWidget& classWindow, Actions& actions, Poll& poll, PlanMenus& plans);

    /// Folded, the window is a strip without the preview and the votes. The class may see that screen too, so the strip
    /// shows the right answer only while its button or the I key is held down.
    void setFolded(bool folded);
    bool isFolded() const { return m_folded; }
    void setPhones(int phones);

signals:
    void closed();
    /// Carries text for a screen reader to announce.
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
