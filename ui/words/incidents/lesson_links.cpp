// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/incidents/lesson_links.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QUrl>

namespace zab::real {

QString lessonPath(const QString& name) { return ":/" + name + ".lab"; }

QString lessonTitle(const QString& name) {
    QFile file(lessonPath(name));
    if (!file.open(QIODevice::ReadOnly)) return {};
    while (!file.atEnd()) {
        const QByteArray line = file.readLine().trimmed();
        if (line.startsWith("title \"")) return QCoreApplication::translate("Lesson", line.chopped(1).mid(7).data());
    }
    return {};
}

QString lessonUrl(const QString& name) {
    // A clone, Windows, a Linux package, a portable folder, and macOS; see app/package/install.cmake.
    for (const char* folder :
         {"../resources", "resources", "../share/zablab", "share/zablab", "../Resources/resources"}) {
        const QFileInfo file(QCoreApplication::applicationDirPath() + '/' + folder + '/' + name + ".lab");
        if (file.isFile()) return QUrl::fromLocalFile(file.canonicalFilePath()).toString(QUrl::FullyEncoded);
    }
    return {};
}

}  // namespace zab::real
