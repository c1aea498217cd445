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
    /// Counting starts on an Enter that nothing else in `window` handles. `fields` has one spin box per option, kept in
    /// sync with the poll. `focusView` returns the focus to the view afterward.
    HandCount(Poll& poll, QWidget& window, std::function<void()> focusView, std::vector<QSpinBox*> fields);

    bool isCounting() const { return m_counting; }
    void setAllowed(bool allowed) { m_allowed = allowed; }

signals:
    /// Is emitted before a field gets the focus, so that the receiver can show the field first.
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
