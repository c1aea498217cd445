// SPDX-License-Identifier: GPL-3.0-or-later
// Holds off the screen saver, the screen lock and the display's power saving.
#pragma once

#include <QString>

#include <memory>

namespace zab::platform {

/// The screen stays awake while this object exists. Neither making nor destroying it waits for the system, and a
/// system that refuses is not an error.
class ScreenAwake {
public:
    /// The system may show `reason` to the user. `qtPlatform` is QGuiApplication::platformName().
    ScreenAwake(const QString& reason, const QString& qtPlatform);
    ~ScreenAwake();

private:
    struct Request;
    std::unique_ptr<Request> m_request;
};

}  // namespace zab::platform
