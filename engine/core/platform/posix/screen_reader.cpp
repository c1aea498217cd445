// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/screen_reader.h"

namespace zab::platform {

void announce(std::uintptr_t, std::u16string_view) {}

}  // namespace zab::platform
