// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runs/document/torn_line.h"

namespace zab {

std::string_view tornLineOf(std::string_view text, bool isReadable) {
    const std::string_view last = text.substr(text.find_last_of("\r\n") + 1);
    constexpr std::string_view kStart = "at ";
    if (!last.starts_with(kStart) && !kStart.starts_with(last)) return {};
    // Only a record is written bit by bit, and it holds no expectations of its own.
    const bool isExpectation = last.substr(0, last.find('"')).find("expect") != std::string_view::npos;
    if (!text.starts_with(kRecordHeading) || isExpectation) return {};
    // Half a command may read as another one: "crash S1" of "crash S12". The closing line is whole even if an editor
    // has dropped its line end.
    return isReadable && last.ends_with(" run 0s") ? std::string_view() : last;
}

}  // namespace zab
