// SPDX-License-Identifier: GPL-3.0-or-later
// zab incident: what happened in a real ensemble, from its logs and data directories.
#pragma once

#include <QStringList>

namespace zab {

class Language;

QString incidentHelp();
/// Takes the words after the command's name, and returns the exit code.
int explainIncident(const QStringList& words, Language& texts);

}  // namespace zab
