// SPDX-License-Identifier: GPL-3.0-or-later
// The entry point of each feature. The install.cpp in its folder defines it, and MainWindow calls it.
#pragma once

#include "ui/widgets/shell/shell.h"

namespace zab {

void installAttach(Shell& shell);
void installAuthoring(Shell& shell);
void installBranches(Shell& shell);
void installChallenges(Shell& shell);
void installClassroom(Shell& shell);
void installElectionControls(Shell& shell);
void installFiles(Shell& shell);
void installGuide(Shell& shell);
void installHelp(Shell& shell);
void installHome(Shell& shell);
void installHunt(Shell& shell);
void installIncidents(Shell& shell);
void installInspect(Shell& shell);
void installKeepAwake(Shell& shell);
void installPlayback(Shell& shell);
void installQuestions(Shell& shell);
void installRecipes(Shell& shell);
void installResults(Shell& shell);
void installSandbox(Shell& shell);
void installStage(Shell& shell);
void installTimeline(Shell& shell);

}  // namespace zab
