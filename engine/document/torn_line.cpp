// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/document/torn_line.h"

namespace zab {

std::string_view tornLineOf(std::string_view text, bool isReadable) {
    const std::string_view last = text.substr(text.find_last_of("\r\n") + 1);
    constexpr std::string_view kStart = "at ";
    if (!last.starts_with(kStart) && !kStart.starts_with(last)) return {};
    // Half a command may read as another one: "crash S1" of "crash S12". Only a record is written bit by bit, and its
    // closing line is whole even if an editor has dropped the line end.
    const bool mayBeHalf = text.starts_with(kRecordHeading) && !last.ends_with(" run 0s");
    return !isReadable || mayBeHalf ? last : std::string_view();
}

}  // namespace zab
