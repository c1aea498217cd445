// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the X server where its monitors are. Qt 6.4 often misses that one has moved, as it does when a projector begins
// to mirror the laptop, and then keeps reporting the old place.
#pragma once

#include <QHash>
#include <QRect>
#include <QString>

#include <functional>

class QObject;

namespace zab::platform {

/// Test this with `if constexpr`, because other systems lack the function below.
#if defined(__unix__) && !defined(__EMSCRIPTEN__)
constexpr bool kMayHaveX11 = true;
#else
constexpr bool kMayHaveX11 = false;
#endif

/// Holds each monitor's place in device pixels, by its name.
using X11Monitors = QHash<QString, QRect>;

/// Calls `tell` now, and after each change for as long as `owner` lives. It does nothing without RandR 1.5.
void watchX11Monitors(QObject& owner, const std::function<void(const X11Monitors&)>& tell);

}  // namespace zab::platform
