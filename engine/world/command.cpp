// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/world/command.h"

namespace zab {

Command::Command() = default;
ZAB_DEFINE_OUT_OF_LINE(Command);

bool operator==(const Command& a, const Command& b) {
    return static_cast<const AnyCommand&>(a) == static_cast<const AnyCommand&>(b);
}

}  // namespace zab
