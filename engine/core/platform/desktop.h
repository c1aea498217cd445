// SPDX-License-Identifier: GPL-3.0-or-later
// Choices that must be made before a Qt application exists.
#pragma once

namespace zab::platform {

/// Lets a QGuiApplication draw images where there may be no display. Windows and macOS always have one, and only
/// their own Qt plugins know the installed fonts.
void drawWithoutDisplay();

/// Keeps QSettings out of the Windows registry, so that users can copy or delete their settings and study progress.
void keepSettingsInFile();

}  // namespace zab::platform
