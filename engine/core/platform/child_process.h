// SPDX-License-Identifier: GPL-3.0-or-later
// A child process together with all the processes that it starts.
#pragma once

#include <QProcess>

namespace zab::platform {

/// Destroying it ends them all. On Windows they form a job object, and elsewhere a session.
class ProcessTree {
public:
    ProcessTree() = default;
    ProcessTree(const ProcessTree&) = delete;
    ProcessTree& operator=(const ProcessTree&) = delete;
    ~ProcessTree() { kill(); }

    /// In place of QProcess::start(). Set the whole environment first.
    void start(const QString& program, const QStringList& arguments);
    /// Ends whatever still runs, and waits for the child itself. That may emit QProcess::finished().
    void kill();
    QProcess& process() { return m_process; }

private:
    QProcess m_process;
    qintptr m_group = 0;
    QByteArray m_mark;
};

}  // namespace zab::platform
