// SPDX-License-Identifier: GPL-3.0-or-later
// A detour is a newcomer's branch of a lesson: an action of their own, or Try it. It plays to its result in the quiet
// window, and Next then leads back to the lesson.
#pragma once

#include <QString>

namespace zab {

class Shell;

bool isOnDetour(Shell& shell);
/// Whether the run rests at the result of a detour.
bool isAtEndOfDetour(Shell& shell);
/// Undoes the last action, or goes back one caption. From the start of the detour, that leads to the lesson.
void stepBackOnDetour(Shell& shell);
/// Returns an empty string if the usual caption applies.
QString detourCaption(Shell& shell);
/// Plays each action to its result, and says where the lesson is.
void followDetours(Shell& shell);

}  // namespace zab
