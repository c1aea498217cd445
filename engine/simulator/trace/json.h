// SPDX-License-Identifier: GPL-3.0-or-later
// Strings in JSON. toJson() in trace.h writes whole events.
#pragma once

#include <string>
#include <string_view>

namespace zab {

/// Appends `s` in quotes. A byte that is not valid UTF-8 becomes U+FFFD, because JSON cannot hold it.
void appendJsonString(std::string& out, std::string_view s);

}  // namespace zab
