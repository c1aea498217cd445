// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/desktop.h"

#include <QLoggingCategory>
#include <QSettings>

namespace zab::platform {

// Warnings about the screen mean nothing to a program without a window.
void drawWithoutDisplay() { QLoggingCategory::setFilterRules(QStringLiteral("qt.qpa.*=false")); }

void keepSettingsInFile() { QSettings::setDefaultFormat(QSettings::IniFormat); }

}  // namespace zab::platform
