// SPDX-License-Identifier: GPL-3.0-or-later
// Write, Read, Watch, Lock, Race, Release and Add client: one click each, with no dialog.
#pragma once

#include "ui/features/plans/request_plan.h"

#include <QObject>

#include <functional>

namespace zab {

class RequestTarget;
class Requests;
class SecondTry;
class Shell;
struct ActionSpec;

class QuickActions : public QObject {
    Q_OBJECT
public:
    QuickActions(Shell& shell, Requests& requests, SecondTry& sender, RequestTarget& target);

private:
    using Plan = std::function<RequestPlan(RequestPlanner)>;
    /// The tooltip says who will act, and what the plan adds.
    void addPlanned(ActionSpec spec, const Plan& plan);
    void addLockActions();
    void run(const Plan& plan);
    void proceed();

    Shell& m_shell;
    Requests& m_requests;
    SecondTry& m_sender;
    RequestTarget& m_target;
    int m_skipsLeft = 0;         ///< This limits the skips while a click waits for its client to reconnect.
    Plan m_waiting;              ///< This plan waits until the engine has caught up with earlier clicks.
    std::uint64_t m_action = 0;  ///< Undo treats all commands of the waiting click as this one action.
};

}  // namespace zab
