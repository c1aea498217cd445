// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/files/files_beside.h"

#include "engine/core/files/text_encoding.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace zab {

FileReader filesBeside(const QString& zooCfg) {
    return [folder = QFileInfo(zooCfg).dir()](const std::string& written) -> std::optional<std::string> {
        constexpr qint64 kMostBytes = qint64{1} << 20;
        const QString path = QString::fromStdString(written);
        const QString name = QString::fromStdString(written.substr(written.find_last_of("/\\") + 1));
        for (const QString& place : {path, folder.filePath(path), folder.filePath(name)}) {
            QFile file(place);
            if (!QFileInfo(place).isFile() || file.size() > kMostBytes || !file.open(QIODevice::ReadOnly)) continue;
            const QByteArray content = file.read(kMostBytes);
            if (file.error() == QFile::NoError) return files::decodedText(content.toStdString(), {});
        }
        return std::nullopt;
    };
}

}  // namespace zab
