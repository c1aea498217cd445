// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/platform/desktop.h"

#include <QSettings>

namespace zab::platform {

void drawWithoutDisplay() {}

void keepSettingsInFile() { QSettings::setDefaultFormat(QSettings::IniFormat); }

}  // namespace zab::platform
