// SPDX-License-Identifier: GPL-3.0-or-later
// The presenter view as a strip below the caption. The class may see that screen too, so the strip shows the right
// answer only while its button or the I key is held down.
#pragma once

#include <QTimer>
#include <QWidget>

class QLabel;
class QToolButton;

namespace zab {

class Card;
class Poll;
class PresenterWords;
class Shell;

class PresenterStrip : public QWidget {
    Q_OBJECT

public:
    PresenterStrip(Shell& shell, const PresenterWords& words);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    /// A card with a heading and a text.
    struct Part {
        Card* card;
        QLabel *heading, *text;
    };
    static Part makePart(const char* name);
    QWidget* makeHead();
    QWidget* makeButtons();
    void refresh();
    void showClocks();
    void fitHeight();

    Shell& m_shell;
    const PresenterWords& m_words;
    const Poll& m_poll;
    Part m_notes, m_answer, m_next;
    QLabel *m_title = nullptr, *m_questionClock = nullptr;
    QToolButton *m_clock = nullptr, *m_peek = nullptr;
    QToolButton *m_reset = nullptr, *m_back = nullptr, *m_on = nullptr, *m_blank = nullptr;
    QTimer m_tick, m_letGo;
    QWidget *m_head, *m_buttons, *m_cards;
};

}  // namespace zab
