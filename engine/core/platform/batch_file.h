// SPDX-License-Identifier: GPL-3.0-or-later
// Commands such as mvn and npm are batch files on Windows, which only cmd.exe finds and runs. These functions make no
// call to Windows, so that every system can test them.
#pragma once

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

namespace zab::platform {

/// The batch file that cmd.exe would run for `command`; empty if it would run a program or find nothing.
/// `folders` is the current folder, followed by those of PATH.
inline QString batchFileFor(const QString& command, const QStringList& folders) {
    const QStringList batch{".bat", ".cmd"}, runnable = QStringList{".com", ".exe"} + batch;
    const bool hasSuffix = runnable.contains(command.right(4), Qt::CaseInsensitive);
    const bool hasFolder = QDir::fromNativeSeparators(command).contains(u'/');
    for (const QString& folder : hasFolder ? folders.mid(0, 1) : folders)
        for (const QString& suffix : hasSuffix ? QStringList{QString()} : runnable)
            if (const QString path = QDir(folder).absoluteFilePath(command + suffix); QFileInfo(path).isFile())
                return batch.contains(path.right(4), Qt::CaseInsensitive) ? QDir::cleanPath(path) : QString();
    return {};
}

/// The arguments with which cmd.exe runs a batch file, and takes no word for an operator or a variable.
inline QString cmdArgumentsFor(const QString& batchFile, const QStringList& arguments) {
    static const QRegularExpression plain(QStringLiteral(R"(\A[\w+:./\\-]+\z)"));
    static const QRegularExpression backslashesBeforeQuote(QStringLiteral(R"((\\+)(?=\x22|\z))"));
    QStringList words = QStringList{batchFile} + arguments;
    for (QString& word : words) {
        if (word.contains(plain)) continue;
        word.replace(backslashesBeforeQuote, QStringLiteral(R"(\1\1)")).replace(u'"', QLatin1String(R"("")"));
        word.replace(u'%', QLatin1String("%%cd:~,%"));  // % has no escape, but an empty expansion breaks up %NAME%
        word.replace(u'\n', u' ');                      // a line break would end the command
        word.prepend(u'"').append(u'"');
    }
    return QStringLiteral(R"(/d /e:on /v:off /s /c "%1")").arg(words.join(u' '));
}

}  // namespace zab::platform
