// SPDX-License-Identifier: GPL-3.0-or-later
// Reaches a screen reader on a system where Qt 6.4 passes no announcement on.
#pragma once

#include <cstdint>
#include <string_view>

namespace zab::platform {

/// Asks a screen reader to speak these words after what it is saying. `window` is the native id of the window that they
/// come from. Only Windows needs this, and elsewhere it does nothing.
void announce(std::uintptr_t window, std::u16string_view words);

}  // namespace zab::platform
