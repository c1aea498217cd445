// SPDX-License-Identifier: GPL-3.0-or-later
// What the statements of a lenient script, which are taken from another run, mean in this one.
#pragma once

#include "engine/script/language/script.h"

namespace zab::script {

struct FittedGoal {
    RunUntil run;
    bool isMissed = false;
};
/// The goal if it comes; else any leader for a certain one; else the time that it took in the other run. Plays a copy
/// ahead, 200,000 steps at most.
FittedGoal fittedGoal(const RunUntil& goal, const Lab& lab);
/// Of a command: it starts those of its servers that are down, and finds its packet under whatever number. Empty =
/// done; else why not.
Phrase carryOutFitted(const Statement& statement, Lab& lab);
/// The number by which a command names a packet; nullptr if it does not.
std::uint64_t* packetNumberOf(Command& command);

}  // namespace zab::script
