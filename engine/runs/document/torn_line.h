// SPDX-License-Identifier: GPL-3.0-or-later
// The last line of a record, where a full disk, a kill or a copy has cut it short.
#pragma once

#include <string_view>

namespace zab {

/// The first line of every record that `zab serve --record` writes.
constexpr std::string_view kRecordHeading = "# Recorded by zab serve.";

/// The unfinished line at the end of a record; empty if there is none. `isReadable`: the whole text parses.
/// An expectation that a person has added is never taken for one, with or without a line end.
std::string_view tornLineOf(std::string_view text, bool isReadable);

}  // namespace zab
