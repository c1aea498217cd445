// SPDX-License-Identifier: GPL-3.0-or-later
// Write, Read, Watch, Lock, Release and Add client: one click each, with no dialog.
#pragma once

#include "ui/features/plans/request_plan.h"

#include <QObject>

#include <functional>

namespace zab {

class CallActions;
class SecondTry;
class Shell;

class QuickActions : public QObject {
    Q_OBJECT
public:
    QuickActions(Shell& shell, SecondTry& sender, CallActions& calls);

private:
    using Plan = std::function<RequestPlan(RequestPlanner)>;
    QString withClient(const QString& verb) const;
    void addLockActions();
    void run(const Plan& plan);
    void start(const Plan& plan);

    Shell& m_shell;
    SecondTry& m_sender;
    CallActions& m_calls;
    Plan m_waiting;              ///< until the engine has caught up with earlier clicks
    std::uint64_t m_action = 0;  ///< of that click, for Undo
};

}  // namespace zab
