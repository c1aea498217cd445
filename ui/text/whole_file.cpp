// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/text/whole_file.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSaveFile>

#include <cerrno>

namespace zab {

QString writeWholeFile(const QString& path, const QByteArray& bytes) {
    if (const QFileInfo there(path); there.exists() && !there.isFile() && !there.isDir()) return QCoreApplication::translate("File", "It is not a regular file");
    QSaveFile file(path);
    // Without a buffer: commit() would not notice that its last bytes found no room.
    const bool written = file.open(QIODevice::WriteOnly | QIODevice::Unbuffered) && file.write(bytes) == bytes.size() && file.flush();
    if (!written) return file.error() == QFile::NoError ? qt_error_string(errno != 0 ? errno : ENOSPC) : file.errorString();  // of a write that has found room for a part Qt says nothing
    return file.commit() ? QString() : file.errorString();
}

}  // namespace zab
