// SPDX-License-Identifier: GPL-3.0-or-later
// The recorded incidents of tests/incidents, as files and as lines.
#pragma once

#include "engine/real_ensemble/incident/load_incident.h"

#include <QDir>
#include <QFile>

namespace zab::tests {

inline QString recordingPath(const QString& path = {}) { return ZAB_SOURCE_DIR "/tests/incidents/" + path; }

inline QStringList foldersIn(const QString& path) { return QDir(path).entryList(QDir::Dirs | QDir::NoDotAndDotDot); }

inline QByteArray contentOf(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline real::Incident incidentIn(const QStringList& paths) {
    std::vector<std::string> given;
    for (const QString& path : paths) given.push_back(path.toStdString());
    return real::loadIncident(given).incident;
}

}  // namespace zab::tests
