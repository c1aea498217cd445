// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulator/verdicts/referee.h"

#include "engine/simulator/world/world.h"

namespace zab {

void Referee::observe(const World& world, const SafetyChecker&, Trace&, EventId, const Command* command) {
    if (command && !command->isOfRealClient() && !std::holds_alternative<Say>(*command)) m_lastAction = world.now();
}

}  // namespace zab
