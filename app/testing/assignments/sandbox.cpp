// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/assignments/sandbox.h"

#include "app/testing/sweep/diagnosis.h"
#include "engine/core/platform/child_process.h"
#include "engine/core/platform/signals.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>

namespace zab {
namespace {

/// The rest of /etc may have secrets, above all for a lecturer who grades as root.
QStringList systemPaths() {
    QStringList paths{"/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/nix/store"};
    const QStringList harmless{"alternatives", "ld.so.*", "hosts",     "host.conf", "nsswitch.conf",  "passwd",
                               "group",        "java*",   "localtime", "python3*",  "crypto-policies"};
    for (const QFileInfo& entry : QDir(QStringLiteral("/etc")).entryInfoList(harmless)) paths << entry.filePath();
    return paths;
}

/// A portable zab has its libraries in a folder of its own.
QStringList pathsOfThisProgram() {
    QFile maps(QStringLiteral("/proc/self/maps"));
    QStringList paths{QCoreApplication::applicationFilePath()};
    static const QRegularExpression library(QStringLiteral(R"((?m) (/.*)/[^/]*\.so[.\d]*$)"));
    const QString text = maps.open(QIODevice::ReadOnly) ? QString::fromUtf8(maps.readAll()) : QString();
    for (const QRegularExpressionMatch& match : library.globalMatch(text)) paths << match.captured(1);
    return paths;
}

/// A virtual environment may be the course's own folder, so only its parts are listed.
QStringList pathsOfPython(const QString& python, const QProcessEnvironment& environment) {
    const QString list = QStringLiteral(
        "import os, sys; print(*sys.path[1:], os.path.realpath(sys.executable), sep='\\n'); "
        "[print(os.path.join(top, part)) for top in (sys.prefix, sys.base_prefix) "
        "for part in ('bin', 'lib', 'lib64', 'pyvenv.cfg')]");
    QProcess process;
    process.setProcessEnvironment(environment);
    process.start(python, {QStringLiteral("-c"), list});
    process.waitForFinished();
    return QString::fromUtf8(process.readAllStandardOutput()).split(u'\n', Qt::SkipEmptyParts);
}

/// Other variables may hold the lecturer's tokens and passwords.
QProcessEnvironment harmlessPartOf(const QProcessEnvironment& environment) {
    static const QRegularExpression harmless(QStringLiteral(
        R"(\A(PATH|HOME|TZ|LANG|LANGUAGE|LC_\w+|LD_LIBRARY_PATH|PYTHON\w+|JAVA_TOOL_OPTIONS|ZAB_\w+|\w+SAN_OPTIONS)\z)"));
    QProcessEnvironment part;
    for (const QString& name : environment.keys().filter(harmless)) part.insert(name, environment.value(name));
    return part;
}

bool isAtOrBelow(const QString& path, const QString& folder) {
    return path == folder || path.startsWith(folder + u'/');
}

}  // namespace

QString Sandbox::prepare(const QString& python, const QProcessEnvironment& environment) {
    m_program = QStandardPaths::findExecutable(QStringLiteral("bwrap"));
    if (m_program.isEmpty())
        return tr(
            "Grading a class needs a sandbox for the students' code: install bubblewrap on Linux, or add "
            "--no-sandbox to run that code with your own rights.");
    m_readable << systemPaths() << pathsOfThisProgram() << pathsOfPython(python, environment);
    const QString check = QStringLiteral("import kazoo.client, os, sys; os.execv(sys.argv[1], sys.argv[1:])");
    const QStringList command{python, "-c", check, QCoreApplication::applicationFilePath(), "--version"};
    const QString error = run(command, {}, environment, std::chrono::minutes(1)).error;
    if (error.isEmpty()) return {};
    return tr("The sandbox for the students' code does not work on this computer (%1), so grade elsewhere, or add "
              "--no-sandbox to run that code with your own rights.")
        .arg(error);
}

QStringList Sandbox::arguments(const QStringList& writable) const {
    constexpr qint64 kTemporaryBytes = qint64{1} << 30;
    QStringList words{"--unshare-all", "--die-with-parent", "--cap-drop", "ALL", "--proc", "/proc", "--dev", "/dev"};
    words << "--size" << QString::number(kTemporaryBytes) << "--tmpfs" << "/tmp";
    words << "--dir" << QDir::homePath();  // It is empty, but a solution may keep a log there.
    QStringList readable = m_readable, bound;
    readable.sort();
    for (const QString& path : readable) {
        const auto covers = [&path](const QString& folder) { return isAtOrBelow(path, folder); };
        if (!QDir::isAbsolutePath(path) || !QFileInfo::exists(path) || std::ranges::any_of(bound, covers)) continue;
        words << "--ro-bind" << path << path;
        bound << path;
    }
    // A link may lead to a readable folder, so a hidden path is looked for by its real name.
    for (const QString& folder : bound) {
        const QString real = QFileInfo(folder).canonicalFilePath();
        for (const QString& path : m_hidden) {
            const QFileInfo hidden(QFileInfo(path).canonicalFilePath());
            if (!hidden.exists() || !isAtOrBelow(hidden.filePath(), real)) continue;
            const QString place = folder + hidden.filePath().mid(real.size());
            words << (hidden.isDir() ? QStringList{"--tmpfs", place} : QStringList{"--ro-bind", "/dev/null", place});
        }
    }
    for (const QString& folder : writable) words << "--bind" << folder << folder;
    return words << "--chdir" << writable.value(0, QStringLiteral("/tmp"));
}

Sandbox::Result Sandbox::run(const QStringList& command, const QStringList& writable,
                             const QProcessEnvironment& environment, std::chrono::milliseconds patience) const {
    constexpr int kSignalLookMs = 100;
    constexpr qint64 kMostOutput = 16 << 20;
    platform::ProcessTree tree;
    QProcess& process = tree.process();
    process.setProcessEnvironment(harmlessPartOf(environment));
    process.setStandardInputFile(QProcess::nullDevice());
    tree.start(m_program, arguments(writable) + QStringList{"--"} + command);
    QString errors;
    for (const QDeadlineTimer end(patience); process.state() != QProcess::NotRunning;) {
        if (end.hasExpired() || platform::isInterrupted() || process.bytesAvailable() > kMostOutput)
            return {{}, tr("The grader did not finish in time.")};
        process.waitForFinished(kSignalLookMs);
        errors = (errors + QString::fromUtf8(process.readAllStandardError())).right(4096);
    }
    const bool isWell = process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0 &&
                        process.error() != QProcess::FailedToStart;
    if (isWell) return {process.readAllStandardOutput(), {}};
    const QString error = lastWordsOf(errors);
    return {{}, error.isEmpty() ? tr("The grader stopped without a message.") : error};
}

}  // namespace zab
