// SPDX-License-Identifier: GPL-3.0-or-later
// Gives the views what the lesson asks of them: its details, highlights and invitations. It also adds Show everything.
#pragma once

namespace zab {

class Shell;
class TwinStages;

void followLessonDetails(Shell& shell, TwinStages& stages);

}  // namespace zab
