// SPDX-License-Identifier: GPL-3.0-or-later
// The owner of the one WindowState.
#pragma once

#include "ui/widgets/shell/window_state.h"

#include <QObject>

#include <type_traits>

namespace zab {

class WindowMode : public QObject {
    Q_OBJECT
public:
    const WindowState& state() const { return m_state; }
    const WindowLayout& layout() const { return m_layout; }

    /// For example: set(&WindowState::presents, true).
    template <class Field>
    void set(Field WindowState::* field, std::type_identity_t<Field> value) {
        if (m_state.*field == value) return;
        m_state.*field = std::move(value);
        m_layout = layoutFor(m_state);
        emit changed();
    }

signals:
    void changed();

private:
    WindowState m_state;
    WindowLayout m_layout = layoutFor(m_state);
};

}  // namespace zab
