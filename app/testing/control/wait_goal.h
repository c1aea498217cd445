// SPDX-License-Identifier: GPL-3.0-or-later
// What a line "wait CONDITION [within TIME]" waits for.
#pragma once

#include "engine/script/language/script.h"

#include <QCoreApplication>

namespace zab {

class Serving;

class WaitGoal {
    Q_DECLARE_TR_FUNCTIONS(zab)
public:
    /// Parses the whole line. Returns the error, or an empty string on success.
    QString read(const QString& text, const Scenario& scenario);
    /// Returns an empty string if the goal is reached, and otherwise the actual state, such as "S2 is LOOKING".
    QString missing(const Serving& serving) const;
    SimTime limit() const { return m_limit; }

private:
    enum class Kind : std::uint8_t { Serving, Fault, State };

    Kind m_kind = Kind::State;
    Expect m_state;
    SimTime m_limit = sec(30);
};

}  // namespace zab
