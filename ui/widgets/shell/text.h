// SPDX-License-Identifier: GPL-3.0-or-later
// A text of a menu, a button or a panel that follows the language.
#pragma once

#include <QCoreApplication>

#include <concepts>
#include <functional>

namespace zab {

class Text {
public:
    Text() = default;
    /// An English text that is marked for translation in the context "Shell".
    Text(const char* source) : m_source(source) {}
    /// A text that depends on the state. It is asked again whenever that may have changed.
    template <std::invocable Make>
    Text(Make make) : m_make(std::move(make)) {}

    QString operator()() const {
        if (m_make) return m_make();
        return m_source ? QCoreApplication::translate("Shell", m_source) : QString();
    }
    explicit operator bool() const { return m_source != nullptr || m_make; }
    bool changes() const { return static_cast<bool>(m_make); }

private:
    const char* m_source = nullptr;
    std::function<QString()> m_make;
};

}  // namespace zab
