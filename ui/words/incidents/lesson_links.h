// SPDX-License-Identifier: GPL-3.0-or-later
// Where to find a lesson that a summary names. A name is a shipped script without .lab: "scenarios/frozen-leader".
#pragma once

#include <QString>

namespace zab::real {

/// The copy inside the program, which both zablab and zab open on any machine.
QString lessonPath(const QString& name);
/// In the current language; empty if there is no such lesson.
QString lessonTitle(const QString& name);
/// The file that is installed with this program, as a URL; empty if there is none.
QString lessonUrl(const QString& name);

}  // namespace zab::real
