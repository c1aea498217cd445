// SPDX-License-Identifier: GPL-3.0-or-later
// Sends what the user asks of a client, plays it at the user's speed, and says what came of it.
#pragma once

#include "ui/plans/pending_request.h"

#include <QObject>

namespace zab {

class Shell;

class Requests : public QObject {
    Q_OBJECT
public:
    explicit Requests(Shell& shell);

    /// Sends the commands and skips to where they are done, so that only the request that follows is played.
    void prepare(const std::vector<Command>& commands);
    /// Sends the commands and reports on the last one (see PendingRequest).
    void send(const std::vector<Command>& commands);

private:
    void follow();
    void report();
    void dismiss();
    void skipToReply();

    Shell& m_shell;
    std::optional<PendingRequest> m_pendingRequest;
    bool m_isSent = false;       ///< the engine has the commands
    bool m_isTakenOver = false;  ///< the user has paused or stepped since
    bool m_pausesAfter = false;  ///< play ends when the request is done
    bool m_startedPlay = false, m_skips = false;
    SimTime m_sentAt, m_unansweredAt;
};

}  // namespace zab
