// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions/hand_count.h"

#include "ui/features/course/poll.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QSpinBox>

namespace zab {

HandCount::HandCount(Poll& poll, QWidget& window, std::function<void()> focusView, std::vector<QSpinBox*> fields)
    : m_poll(poll), m_window(window), m_focusView(std::move(focusView)), m_fields(std::move(fields)) {
    window.installEventFilter(this);
    for (std::size_t i = 0; i < m_fields.size(); ++i) {
        m_fields[i]->installEventFilter(this);
        // An input method would use the digits to choose among its candidate words.
        m_fields[i]->setAttribute(Qt::WA_InputMethodEnabled, false);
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
    if (std::ranges::count(m_fields, m_window.focusWidget()) > 0) m_focusView();
    if (std::exchange(m_counting, false)) emit countingChanged();
}

/// Tab stays among the fields: anywhere else a digit would be a vote.
bool HandCount::onKeyIn(std::size_t option, const QKeyEvent& key) {
    switch (key.key()) {
        case Qt::Key_Return:
        case Qt::Key_Enter:
        case Qt::Key_Tab: goTo(option + 1); return true;
        case Qt::Key_Backtab: option > 0 ? goTo(option - 1) : end(); return true;
        case Qt::Key_Escape: end(); return true;
        default: break;
    }
    const QString narrow =
        key.text().normalized(QString::NormalizationForm_KC);  // a Chinese keyboard may give wide digits
    if (narrow == key.text()) return false;
    QKeyEvent plain(QEvent::KeyPress, narrow.front().unicode(), {}, narrow);
    return QCoreApplication::sendEvent(m_fields[option], &plain);
}

bool HandCount::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return false;
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool enter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
    if (const auto field = std::ranges::find(m_fields, watched); field != m_fields.end())
        return onKeyIn(static_cast<std::size_t>(field - m_fields.begin()), *key);
    const QWidget* focus = m_window.focusWidget();
    const bool passedOn = focus && (focus->inherits("QLineEdit") || focus->inherits("QAbstractScrollArea") ||
                                    focus->inherits("QAbstractSpinBox"));  // after they have acted on it
    if (!enter || passedOn || !m_allowed || !m_poll.takesVotes()) return false;
    goTo(0);
    return true;
}

}  // namespace zab
