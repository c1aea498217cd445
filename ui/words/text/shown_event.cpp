// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/shown_event.h"

#include "engine/zookeeper/zab/rules.h"

namespace zab {

Event shownEvent(Event event, const Trace& trace) {
    const bool isLoss = event.kind == EventKind::QuorumLost;
    if (!isLoss && event.rule != RuleId::QuorumLostStepsDown) return event;
    const Event* term = trace.newest({{EventKind::LeaderEstablished}, event.actor, event.id});
    const auto handsOver = [](const Event& e) { return e.rule == RuleId::LeaderHandsOver; };
    if (trace.newest({{EventKind::Decided}, event.actor, event.id, term ? term->id : 0}, handsOver))
        --event.args[isLoss ? 1 : 0];
    return event;
}

}  // namespace zab
