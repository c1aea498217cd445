// SPDX-License-Identifier: GPL-3.0-or-later
// An empty folder for a test of engine/core/files.
#pragma once

#include "engine/core/files/files.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

namespace zab::tests {

class EmptyFolder {
public:
    std::string path(const std::string& name) const { return m_folder.path().toStdString() + "/" + name; }
    QStringList names() const {
        return QDir(m_folder.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot);
    }
    QByteArray content(const std::string& name) const {
        QFile file(QString::fromStdString(path(name)));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("unreadable");
    }

private:
    QTemporaryDir m_folder;
};

}  // namespace zab::tests
