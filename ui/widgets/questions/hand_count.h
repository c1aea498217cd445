// SPDX-License-Identifier: GPL-3.0-or-later
// Counting hands by keys alone: Enter begins, digits are the number, Enter goes on.
#pragma once

#include <QObject>

#include <functional>
#include <vector>

class QKeyEvent;
class QSpinBox;

namespace zab {

class Poll;

class HandCount : public QObject {
    Q_OBJECT

public:
    /// It begins at an Enter that nothing else in `window` has taken. `fields`: one for each option, which it keeps
    /// equal to the poll. `focusView` gives the keys back afterward.
    HandCount(Poll& poll, QWidget& window, std::function<void()> focusView, std::vector<QSpinBox*> fields);

    bool isCounting() const { return m_counting; }
    void setAllowed(bool allowed) { m_allowed = allowed; }

signals:
    /// Before a field gets the keys, which has to be seen by then.
    void countingChanged();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void goTo(std::size_t option);
    void end();
    bool onKeyIn(std::size_t option, const QKeyEvent& key);
    void showPoll();

    Poll& m_poll;
    QWidget& m_window;
    std::function<void()> m_focusView;
    std::vector<QSpinBox*> m_fields;
    bool m_counting = false, m_allowed = true;
};

}  // namespace zab
