// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/files/whole_file.h"

#include "engine/core/files/files.h"
#include "engine/core/platform/browser.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

namespace zab {

bool canWriteOver([[maybe_unused]] const QString& path) {
    if constexpr (platform::kIsBrowser) return platform::page::call("canWriteOver", {path}).toBool();
    return true;
}

QString shownPath(const QString& path) {
    if (!platform::kIsBrowser) return QDir::toNativeSeparators(path);
    const QString name = QFileInfo(path).fileName();
    return canWriteOver(path) ? name
                              : QCoreApplication::translate("File", "%1 (the newest copy in your downloads)").arg(name);
}

QString writeWholeFile(const QString& path, const QByteArray& bytes, bool isPrivate) {
    if (const QFileInfo there(path); there.exists() && !there.isFile() && !there.isDir())
        return QCoreApplication::translate("File", "It is not a regular file");
    const std::string_view content(bytes.constData(), static_cast<std::size_t>(bytes.size()));
    const std::error_code error = files::writeFile(path.toStdString(), content, {.isPrivate = isPrivate});
    return error ? QString::fromStdString(error.message()) : QString();
}

}  // namespace zab
