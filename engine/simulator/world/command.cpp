// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/command.h"

#include <charconv>

namespace zab {

std::string toString(const SessionName& name) {
    if (name.client) return toString(name.client);
    char digits[16];
    char* end =
        std::to_chars(std::begin(digits), std::end(digits), static_cast<std::uint64_t>(name.session.value), 16).ptr;
    return "0x" + std::string(digits, end);
}

Command::Command() = default;
ZAB_DEFINE_OUT_OF_LINE(Command);

bool operator==(const Command& a, const Command& b) {
    return static_cast<const AnyCommand&>(a) == static_cast<const AnyCommand&>(b);
}

}  // namespace zab
