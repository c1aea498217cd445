// SPDX-License-Identifier: GPL-3.0-or-later
// Sends what the user asks of a client, and plays it to its verdict, unless the user holds requests.
#pragma once

#include "engine/simulator/world/command.h"

#include <QObject>

#include <optional>

namespace zab {

class Shell;
struct Statement;
struct Verdict;

/// Returns the statement that runs for so long.
Statement letPass(SimTime duration);

class Requests : public QObject {
    Q_OBJECT
public:
    explicit Requests(Shell& shell);

    /// Sends the commands and skips to where they are done, so that only the request that follows is played.
    void prepare(const std::vector<Command>& commands);
    /// Sends the commands and follows the last one.
    void send(const std::vector<Command>& commands);
    /// Follows a command that has just been sent, if it is a request.
    void adopt(const Command& command);
    /// Requests wait for Next or Play, as faults do.
    bool areHeld() const;

private:
    void begin(const Command& request, bool keepsPlaying);
    /// Whether Play is on for a load or a real client, which a request must not stop.
    bool playsForOthers() const;
    void follow();
    void offerRepair(const Verdict& verdict);
    void dismiss();

    Shell& m_shell;
    std::optional<Command> m_request;
    EventId m_action = kNoEvent;  ///< its Command event, once the engine has carried it out
    bool m_plays = false;         ///< play is for this request alone, and the user has not taken over
};

}  // namespace zab
