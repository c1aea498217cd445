// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/desktop.h"

#include <QString>
#include <QTextStream>

namespace zab::platform {

void drawWithoutDisplay() {
#ifndef __APPLE__
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qunsetenv("QT_QPA_PLATFORMTHEME");
    // Without a desktop, Qt warns about a missing folder that we do not need.
    qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString& text) {
        if (!text.contains(QLatin1String("XDG_RUNTIME_DIR"))) QTextStream(stderr) << text << '\n';
    });
#endif
}

void keepSettingsInFile() {}

}  // namespace zab::platform
