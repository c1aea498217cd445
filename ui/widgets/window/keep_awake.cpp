// SPDX-License-Identifier: GPL-3.0-or-later
// A class can discuss one question for longer than a laptop waits before it turns its screens off.
#include "engine/core/platform/screen_awake.h"
#include "ui/widgets/shell/features.h"

#include <QGuiApplication>

#include <optional>

namespace zab {

void installKeepAwake(Shell& shell) {
    const auto awake = std::make_shared<std::optional<platform::ScreenAwake>>();
    QObject::connect(&shell.mode, &WindowMode::changed, &shell, [&shell, awake] {
        if (!shell.mode.state().isPresenting()) awake->reset();
        else if (!*awake)
            awake->emplace(QCoreApplication::translate("Shell", "Presenting a lecture"),
                           QGuiApplication::platformName());
    });
}

}  // namespace zab
