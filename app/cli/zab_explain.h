// SPDX-License-Identifier: GPL-3.0-or-later
// zab explain: the answers of the details drawer, as text or as JSON.
#pragma once

#include <QStringList>

namespace zab {

class Language;

QString explainHelp();
int explainFile(const QStringList& words, Language& texts);

}  // namespace zab
