// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/serve/served_scenario.h"

#include "engine/script/language/script.h"

namespace zab {

Scenario servedScenario(int voters, int observers) {
    std::string lines = "servers " + std::to_string(voters + observers) +
                        "\nlatency 0s jitter 0s\npacket-time 0s\nfsync 0s jitter 0s\nset snapRetainCount 3\n";
    if (observers > 0) lines += "observers";
    for (int i = 1; i <= observers; ++i) lines.append(" S").append(std::to_string(voters + i));
    return std::get<Script>(parseScript(lines, {})).scenario;
}

}  // namespace zab
