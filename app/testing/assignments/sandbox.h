// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a program under bubblewrap. It sees the system's programs and the paths that it is given, and has no network
// but its own loopback.
#pragma once

#include <QCoreApplication>
#include <QProcessEnvironment>
#include <QStringList>

#include <chrono>

namespace zab {

class Sandbox {
    Q_DECLARE_TR_FUNCTIONS(Assignment)
public:
    struct Result {
        QByteArray output;
        QString error;  ///< why the program did not end well, or an empty string
    };

    /// Lets zab and this Python run inside. Returns why they cannot, as one sentence, or an empty string.
    QString prepare(const QString& python, const QProcessEnvironment& environment);
    void showForReading(const QStringList& paths) { m_readable << paths; }
    /// These stay hidden even inside a readable folder.
    void hide(const QStringList& paths) { m_hidden << paths; }

    /// The first `writable` folder is the current one. Of the environment, only the settings of languages and tools get
    /// in. Ctrl+C ends the program.
    Result run(const QStringList& command, const QStringList& writable, const QProcessEnvironment& environment,
               std::chrono::milliseconds patience) const;

private:
    QStringList arguments(const QStringList& writable) const;

    QString m_program;
    QStringList m_readable, m_hidden;
};

}  // namespace zab
