// SPDX-License-Identifier: GPL-3.0-or-later
// The control port: the commands of standard input over HTTP, for tests. docs/real-clients.md describes the protocol.
#pragma once

#include <QString>

#include <functional>
#include <memory>

namespace zab {

class Serving;

/// Lives in the thread of its Serving, which outlives it and has started before the event loop runs again.
class ControlPort {
public:
    explicit ControlPort(Serving& serving);
    /// Closes all connections, including those that still wait for an answer.
    ~ControlPort();

    /// Listens on 127.0.0.1, where port 0 picks any free port. Returns the error, or an empty string on success.
    QString open(int port);
    /// "http://127.0.0.1:PORT"
    QString url() const;
    /// `quit` is called after the answer to that command has been sent. Without it, the command is refused.
    void allowQuit(std::function<void()> quit);

private:
    class Private;
    std::unique_ptr<Private> d;
};

}  // namespace zab
