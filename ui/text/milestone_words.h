// SPDX-License-Identifier: GPL-3.0-or-later
// A key moment in the words of a first lecture, for large type.
#pragma once

#include "engine/trace/trace.h"

#include <QString>

namespace zab {

/// It tells what has happened, not what is, so it stays true while the run goes on. Where there is no shorter sentence, that of narrate().
QString milestoneSentence(const Event& event, const Trace& trace);

}  // namespace zab
