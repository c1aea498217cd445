// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/player/saved_run.h"

#include "engine/core/base/phrases.h"
#include "engine/script/language/words.h"
#include "engine/script/player/lenient.h"
#include "engine/simulator/lab/lab.h"
#include "engine/simulator/lab/mark.h"

#include <algorithm>

namespace zab::script {

RunUntil SavedRun::wayTo(RunUntil run) const {
    if (!m_same && run.what == RunUntil::What::Time) run.count = 0;
    return run;
}

RunUntil SavedRun::wayTo(const RunUntil& run, const Lab& lab) {
    if (!m_lenient || run.goal.empty()) return wayTo(run);
    const FittedGoal fitted = fittedGoal(run, lab);
    if (fitted.isMissed && !std::exchange(m_missedGoal, true)) m_notes.push_back(say::goalIsLeftOut("'" + run.goal + "'"));
    return fitted.run;
}

bool SavedRun::partsAt(const RunUntil& moment, const Lab& lab) {
    if (!m_same) return false;
    const bool there = lab.step() == std::max<std::int64_t>(moment.count, 0) && lab.world().now() == moment.time;
    if (there && (moment.mark == 0 || moment.mark == markOf(lab.world()))) return false;
    m_same = false;
    if (!m_detour) m_notes.push_back(say::goesAnotherWay(secondsText(moment.time)));
    return true;
}

void SavedRun::disappoints() {
    if (m_version == 1 && m_same) m_notes.emplace_back(say::savedWithoutMarks);
}

bool SavedRun::leavesOut(const Statement& statement, const Phrase& why, const Lab& lab) {
    if (m_version == 0 && !m_lenient) return false;
    if (++m_leftOut == 1) m_notes.push_back(say::isLeftOut("'" + statement.source + "'", secondsText(lab.world().now()), why));
    return true;
}

}  // namespace zab::script
