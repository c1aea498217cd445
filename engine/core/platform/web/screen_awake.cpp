// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/screen_awake.h"

#include "engine/core/platform/browser.h"

namespace zab::platform {

/// The page holds the lock, because it must take it again whenever the tab becomes visible.
struct ScreenAwake::Request {};

ScreenAwake::ScreenAwake(const QString&, const QString&) { page::call("keepScreenAwake", {true}); }

ScreenAwake::~ScreenAwake() { page::call("keepScreenAwake", {false}); }

}  // namespace zab::platform
