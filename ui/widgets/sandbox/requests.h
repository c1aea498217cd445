// SPDX-License-Identifier: GPL-3.0-or-later
// Sends what the user asks of a client, and plays it to its verdict.
#pragma once

#include "engine/simulator/world/command.h"

#include <QObject>

#include <optional>

namespace zab {

class Shell;
struct Verdict;

class Requests : public QObject {
    Q_OBJECT
public:
    explicit Requests(Shell& shell);

    /// Sends the commands and skips to where they are done, so that only the request that follows is played.
    void prepare(const std::vector<Command>& commands);
    /// Sends the commands and follows the last one.
    void send(const std::vector<Command>& commands);

private:
    void follow();
    void offerRemedy(const Verdict& verdict);
    void dismiss();

    Shell& m_shell;
    std::optional<Command> m_request;
    EventId m_action = kNoEvent;  ///< its Command event, once the engine has carried it out
    bool m_plays = false;         ///< play is for this request alone, and the user has not taken over
};

}  // namespace zab
