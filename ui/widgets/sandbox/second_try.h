// SPDX-License-Identifier: GPL-3.0-or-later
// Sends a planned request. If a cut link dooms it only because of its timing, tries it at a better time.
#pragma once

#include "ui/features/plans/request_plan.h"

#include <QObject>

namespace zab {

class Requests;
class Shell;

class SecondTry : public QObject {
    Q_OBJECT
public:
    SecondTry(Shell& shell, Requests& requests);

    void send(const RequestPlan& plan);

private:
    void offerRetry(const RequestPlan& plan);
    /// A server that is cut off cannot open a session. If the plan needs one there, this plays the user's actions again
    /// in a new branch, with the client connected before the cut, and returns true.
    bool connectBeforeCut(const RequestPlan& plan);
    void replayFrom(EventId cut, ConnectClient connect);
    void skipToLeader();

    Shell& m_shell;
    Requests& m_requests;
    std::optional<ClientCall> m_retry;  ///< waits for a leader on its client's side
    SimTime m_retryDeadline;
    std::uint64_t m_action = 0;  ///< Undo treats the retry and the original click as this one action.
};

}  // namespace zab
