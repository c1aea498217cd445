// SPDX-License-Identifier: GPL-3.0-or-later
// Sends what the user asks of a client, and plays it to its verdict, or lets it wait for others to race with.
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
    /// Call it before a write of a client that the user has chosen. If the run is paused and another client could race
    /// with that one, requests wait until the user lets the run go on.
    void waitForRivalsOf(ClientId client);

private:
    void connectControls();
    void stopWaiting();
    void follow();
    void offerRemedy(const Verdict& verdict);
    void dismiss();

    Shell& m_shell;
    std::optional<Command> m_request;
    EventId m_action = kNoEvent;  ///< its Command event, once the engine has carried it out
    bool m_plays = false;         ///< play is for this request alone, and the user has not taken over
    bool m_waits = false;         ///< requests are not played, so that they leave together
    bool m_hasWaiting = false;    ///< one has been made since then
};

}  // namespace zab
