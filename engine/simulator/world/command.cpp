// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/world/command.h"

#include "engine/core/base/split.h"

namespace zab {

std::string toString(const SessionName& name) {
    return name.client ? toString(name.client) : hexLiteral(name.session.value);
}

Command::Command() = default;
ZAB_DEFINE_OUT_OF_LINE(Command);

bool operator==(const Command& a, const Command& b) {
    return static_cast<const AnyCommand&>(a) == static_cast<const AnyCommand&>(b);
}

}  // namespace zab
