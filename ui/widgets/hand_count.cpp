// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/hand_count.h"

#include "ui/models/poll.h"

#include <QKeyEvent>
#include <QSpinBox>

namespace zab {

HandCount::HandCount(Poll& poll, QWidget& window, QWidget& rest, std::vector<QSpinBox*> fields) : QObject(&window), m_poll(poll), m_window(window), m_rest(rest), m_fields(std::move(fields)) {
    window.installEventFilter(this);
    for (std::size_t i = 0; i < m_fields.size(); ++i) {
        m_fields[i]->installEventFilter(this);
        connect(m_fields[i], &QSpinBox::valueChanged, this, [this, i](int count) { m_poll.setHands(i, count); });
    }
    connect(&poll, &Poll::changed, this, &HandCount::showPoll);
    showPoll();
}

void HandCount::showPoll() {
    if (!m_poll.takesVotes()) end();
    for (std::size_t i = 0; i < m_fields.size(); ++i) {
        const QSignalBlocker quiet(m_fields[i]);
        if (m_fields[i]->value() != m_poll.hands(i)) m_fields[i]->setValue(m_poll.hands(i));
        m_fields[i]->setEnabled(m_poll.takesVotes());
    }
}

void HandCount::goTo(std::size_t option) {
    if (!m_poll.takesVotes() || option >= m_poll.question()->choices.size()) return end();
    if (!std::exchange(m_counting, true)) emit countingChanged();
    m_fields[option]->setFocus();
    m_fields[option]->selectAll();
}

void HandCount::end() {
    if (std::ranges::count(m_fields, m_window.focusWidget()) > 0) m_rest.setFocus();
    if (std::exchange(m_counting, false)) emit countingChanged();
}

bool HandCount::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return false;
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool enter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
    if (const auto field = std::ranges::find(m_fields, watched); field != m_fields.end()) {
        if (enter) goTo(static_cast<std::size_t>(field - m_fields.begin()) + 1);
        else if (key->key() == Qt::Key_Escape) end();
        return enter || key->key() == Qt::Key_Escape;
    }
    const QWidget* focus = m_window.focusWidget();
    const bool passedOn = focus && (focus->inherits("QLineEdit") || focus->inherits("QAbstractScrollArea") || focus->inherits("QAbstractSpinBox"));  // after they have acted on it
    if (!enter || passedOn || !m_allowed || !m_poll.takesVotes()) return false;
    goTo(0);
    return true;
}

}  // namespace zab
